package io.convoy.engine.k8ssandra.model;

import io.convoy.common.base.ByteSize;
import io.convoy.inventory.model.KubernetesAccess;
import io.convoy.inventory.model.OperatorNames;
import io.convoy.migration.plan.model.KubernetesStep.DatacenterLocation;
import io.convoy.migration.plan.model.KubernetesStep.Place;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One datacenter of a K8ssandraCluster. It inherits the options that it does not set from the cluster.
 *
 * @param datacenterSpec the datacenter's entry in {@code spec.cassandra.datacenters}
 * @param clusterSpec the cluster's {@code spec.cassandra}
 * @param clusterNamespace the namespace that applies unless the datacenter sets its own
 * @param clusterName the cluster's name in Cassandra
 */
public record K8ssandraDatacenter(
        Resource datacenterSpec, Resource clusterSpec, String clusterNamespace, String clusterName) {

    /** Returns the name of its CassandraDatacenter resource. */
    public String resourceName() {
        return datacenterSpec.name();
    }

    public String namespace() {
        return datacenterSpec.textAt("metadata", "namespace").orElse(clusterNamespace);
    }

    /** Returns the datacenter's name in Cassandra, which may differ from the resource's name. */
    public String cassandraName() {
        return datacenterSpec.textAt("datacenterName").orElse(resourceName());
    }

    /**
     * Returns the datacenter's {@code k8sContext}, which names the Kubernetes cluster that hosts it; empty if it runs
     * in the same cluster as k8ssandra-operator.
     */
    public Optional<String> context() {
        return datacenterSpec.textAt("k8sContext");
    }

    /** Returns where the datacenter runs; empty if the inventory does not map its {@code k8sContext}. */
    public Optional<DatacenterLocation> findLocation(KubernetesAccess access) {
        Optional<String> kubeconfigContext = context().map(access.contexts()::get);
        if (context().isPresent() && kubeconfigContext.isEmpty()) {
            return Optional.empty();
        }
        // The datacenter label on pods and volume claims holds the datacenter's name in Cassandra up to cass-operator
        // 1.22, and the resource's name in later versions.
        List<String> labels = Stream.of(resourceName(), cassandraName())
                .map(OperatorNames::toLabelValue)
                .distinct()
                .toList();
        Place place =
                new Place(kubeconfigContext.filter(name -> !access.context().equals(Optional.of(name))), namespace());
        return Optional.of(
                new DatacenterLocation(place, resourceName(), OperatorNames.toLabelValue(clusterName), labels));
    }

    /**
     * Returns whether both datacenters refer to the same CassandraDatacenter resource. Their K8ssandraClusters must be
     * in the same control plane.
     */
    public boolean hasSameResource(K8ssandraDatacenter other) {
        return context().equals(other.context())
                && namespace().equals(other.namespace())
                && resourceName().equals(other.resourceName());
    }

    /** Returns whether the nodes are reached through NodePorts, and are known by the addresses of their hosts. */
    public boolean usesNodePorts() {
        return datacenterSpec.hasValueAt("networking", "nodePort") || clusterSpec.hasValueAt("networking", "nodePort");
    }

    /** Returns the port on which the nodes accept CQL. */
    public int nativePort() {
        return findText("networking", "nodePort", "native")
                .or(() -> findText("networking", "nodePort", "nativeSSL"))
                .or(() -> findText("config", "cassandraYaml", "native_transport_port"))
                .filter(port -> port.matches("[1-9]\\d{0,4}"))
                .map(Integer::parseInt)
                .orElse(9042);
    }

    public int size() {
        return datacenterSpec.intAt("size").orElse(0);
    }

    /** Returns the cluster's racks and the datacenter's own, which k8ssandra-operator merges by name. */
    public List<Rack> racks() {
        Map<String, Map<String, Object>> racks = new LinkedHashMap<>();
        Stream.of(clusterSpec, datacenterSpec)
                .flatMap(spec -> spec.listAt("racks").stream())
                .forEach(rack -> racks.merge(new Rack(rack).name(), rack.tree(), MergePatch::apply));
        return racks.values().stream().map(Resource::new).map(Rack::new).toList();
    }

    /** Returns the number of pods that cass-operator gives each rack. The first racks get the remainder. */
    public Map<String, Integer> podsPerRack() {
        List<Rack> racks = racks().isEmpty() ? List.of(new Rack(Resource.EMPTY)) : racks();
        Map<String, Integer> pods = new LinkedHashMap<>();
        for (int index = 0; index < racks.size(); index++) {
            pods.put(racks.get(index).name(), (size() + racks.size() - 1 - index) / racks.size());
        }
        return pods;
    }

    /** Returns the DNS name of the Service for clients, as cass-operator names it from version 1.23. */
    public String serviceName() {
        return OperatorNames.toResourceName(clusterName) + "-" + OperatorNames.toResourceName(resourceName())
                + "-service." + namespace() + ".svc";
    }

    public boolean isStopped() {
        return datacenterSpec.isTrueAt("stopped");
    }

    /** Returns the datacenter's value for an option, or else the cluster's. */
    public Optional<Object> findOption(String name) {
        return datacenterSpec.valueAt(name).or(() -> clusterSpec.valueAt(name));
    }

    public Optional<String> version() {
        return findOption("serverVersion").map(String::valueOf);
    }

    /**
     * Returns the port on which the pods expose Prometheus metrics, through the Management API or the older MCAC
     * collector; empty if metrics are disabled.
     */
    public Optional<String> metricsPort() {
        boolean usesMcac =
                findText("telemetry", "mcac", "enabled").map(Boolean::valueOf).orElse(false);
        return findText("telemetry", "prometheus", "enabled")
                .filter(Boolean::valueOf)
                .map(enabled -> usesMcac
                        ? "9103"
                        : findText("telemetry", "cassandra", "endpoint", "port").orElse("9000"));
    }

    /** Returns the storage class of its data volumes. */
    public Optional<String> storageClass() {
        return findText("storageConfig", "cassandraDataVolumeClaimSpec", "storageClassName");
    }

    /**
     * Returns the total size of its data volumes; empty unless the size is written like {@code 500Gi} or {@code 2T}.
     */
    public Optional<ByteSize> totalStorage() {
        return findText("storageConfig", "cassandraDataVolumeClaimSpec", "resources", "requests", "storage")
                .filter(quantity -> quantity.matches("\\d{1,6}(\\.\\d+)?[MGT]i?"))
                .map(quantity -> new ByteSize((long) (parseQuantity(quantity) * size())));
    }

    private static double parseQuantity(String quantity) {
        String unit = quantity.replaceFirst("[\\d.]+", "");
        return Double.parseDouble(quantity.replace(unit, ""))
                * Math.pow(unit.endsWith("i") ? 1024 : 1000, "KMGT".indexOf(unit.charAt(0)) + 1);
    }

    /**
     * Returns the string at this path in the datacenter's specification, or else at the same path in the cluster-wide
     * {@code spec.cassandra}.
     */
    public Optional<String> findText(String... path) {
        return datacenterSpec.textAt(path).or(() -> clusterSpec.textAt(path));
    }
}
