package io.convoy.engine.k8ssandra.simulation;

import io.convoy.engine.k8ssandra.client.KubernetesApi;
import io.convoy.engine.k8ssandra.client.KubernetesException;
import io.convoy.engine.k8ssandra.client.RbacPermission;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.simulation.ConvoyLink;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Convoy's client of a simulated Kubernetes cluster. It has every permission. */
record SimulatedKubernetesApi(KubernetesCluster cluster, ConvoyLink link) implements KubernetesApi {
    @Override
    public String version() {
        connect();
        return "v1.34.0";
    }

    @Override
    public boolean supportsKind(ResourceKind kind) {
        connect();
        return true;
    }

    @Override
    public boolean isAllowed(RbacPermission permission) {
        connect();
        return true;
    }

    @Override
    public Optional<Resource> find(ResourceKind kind, String namespace, String name) {
        return connect().find(kind, name).filter(resource -> resource.namespace()
                .equals(namespace));
    }

    @Override
    public List<Resource> list(ResourceKind kind, String namespace, Map<String, String> labels) {
        return connect().list(kind).stream()
                .filter(resource ->
                        namespace.equals(ALL_NAMESPACES) || resource.namespace().equals(namespace))
                .filter(resource -> labels.entrySet().stream()
                        .allMatch(label -> resource.findLabel(label.getKey()).equals(Optional.of(label.getValue()))))
                .toList();
    }

    @Override
    public void apply(ResourceKind kind, Resource manifest) {
        admit(kind).apply(kind, manifest.name(), manifest.tree());
        cluster.api.set(kind, manifest.name(), List.of(Map.of("manager", "convoy")), "metadata", "managedFields");
        acknowledge("applies", kind, manifest.name());
    }

    @Override
    public void dryRunApply(ResourceKind kind, Resource manifest) {
        admit(kind);
    }

    @Override
    public void patch(ResourceKind kind, String namespace, String name, Map<String, ?> patch) {
        if (find(kind, namespace, name).isEmpty()) {
            throw new KubernetesException(name + " was not found", true);
        }
        admit(kind).patch(kind, name, patch);
        acknowledge("patches", kind, name);
    }

    @Override
    public void delete(ResourceKind kind, String namespace, String name) {
        connect().delete(kind, name);
        acknowledge("deletes", kind, name);
    }

    /** Nothing else runs during a poll, so the resource cannot have changed. */
    @Override
    public void deleteIfUnchanged(ResourceKind kind, Resource resource) {
        delete(kind, resource.namespace(), resource.name());
    }

    @Override
    public Socket openPortForward(String namespace, String pod, int port) {
        throw new AssertionError("The simulation forwards no port");
    }

    private ApiServer connect() {
        if (!link.isOpen() || !cluster.api.outage.isOver()) {
            throw createTimeout();
        }
        return cluster.api;
    }

    private ApiServer admit(ResourceKind kind) {
        ApiServer api = connect();
        if (!cluster.canChange(kind)) {
            throw new KubernetesException("Internal error occurred: failed calling webhook", false);
        }
        return api;
    }

    private void acknowledge(String verb, ResourceKind kind, String name) {
        if (!link.acknowledge(verb + " " + kind.kindName() + " " + name + " in " + cluster.api.context)) {
            throw createTimeout();
        }
    }

    private KubernetesException createTimeout() {
        return new KubernetesException("The API server of " + cluster.api.context + " does not answer", false);
    }
}
