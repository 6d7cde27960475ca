package io.convoy.kubernetes.client;

import io.convoy.kubernetes.model.Resource;
import io.convoy.kubernetes.model.ResourceKind;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What Convoy asks of one Kubernetes cluster, and does to it. Everything throws {@link KubernetesTrouble} where nobody answers or allows it. */
public interface KubernetesApi {

    /** All namespaces, where a namespace is asked for. */
    String EVERYWHERE = "";

    /** Of the API server, as in {@code v1.31.2}. */
    String version();

    /** Whether it has such resources, in this version; they are there when an operator is installed. */
    boolean knows(ResourceKind kind);

    Optional<Resource> find(ResourceKind kind, String namespace, String name);

    /** Those that have all of these labels, in the order of their names. */
    List<Resource> list(ResourceKind kind, String namespace, Map<String, String> labels);

    default List<Resource> list(ResourceKind kind, String namespace) {
        return list(kind, namespace, Map.of());
    }

    /** Brings a resource about as the manifest has it, on the server's side; fields that the manifest lacks stay as they are. */
    void apply(ResourceKind kind, Resource manifest);

    /** Changes what the patch names; null removes a key. */
    void patch(ResourceKind kind, String namespace, String name, Map<String, ?> patch);

    /** Asks for a deletion, which ends when the resource's finalizers are gone; nothing where there is no such resource. */
    void delete(ResourceKind kind, String namespace, String name);

    /** Whether Convoy's user may do that. */
    boolean may(Permission permission);

    /** A connection to a port on a pod's loopback, as {@code kubectl port-forward} makes one. It ends at once where nothing listens there. */
    Socket forward(String namespace, String pod, int port);
}
