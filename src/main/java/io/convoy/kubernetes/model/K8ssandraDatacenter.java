package io.convoy.kubernetes.model;

import io.convoy.base.ByteSize;
import java.util.List;
import java.util.Optional;

/**
 * One datacenter of a K8ssandraCluster. It inherits the options that it does not set from the cluster.
 *
 * @param datacenterSpec the datacenter's entry in {@code spec.cassandra.datacenters}
 * @param clusterSpec the cluster's {@code spec.cassandra}
 * @param clusterNamespace the namespace that applies unless the datacenter sets its own
 */
public record K8ssandraDatacenter(Resource own, Resource common, String clusterNamespace) {

    /** Returns the name of its CassandraDatacenter resource. */
    public String resourceName() {
        return own.name();
    }

    public String namespace() {
        return own.text("metadata", "namespace").orElse(clusterNamespace);
    }

    /** Returns the datacenter's name in Cassandra, which may differ from the resource's name. */
    public String cassandraName() {
        return own.text("datacenterName").orElse(resourceName());
    }

    /**
     * Returns the operator's context name for the Kubernetes cluster that hosts the datacenter, if that is a remote
     * one.
     */
    public Optional<String> context() {
        return own.text("k8sContext");
    }

    public int size() {
        return own.number("size").orElse(0);
    }

    public boolean isStopped() {
        return own.is("stopped");
    }

    /** Returns the datacenter's value for an option, or else the cluster's. */
    public Optional<Object> option(String name) {
        return own.value(name).or(() -> common.value(name));
    }

    public Optional<String> version() {
        return option("serverVersion").map(String::valueOf);
    }

    /** Returns the rack names. Without configured racks, the operator creates one rack named {@code default}. */
    public List<String> racks() {
        List<Resource> racks = own.has("racks") ? own.list("racks") : common.list("racks");
        return racks.isEmpty()
                ? List.of("default")
                : racks.stream()
                        .map(rack -> rack.text("name").orElse("default"))
                        .toList();
    }

    /**
     * Returns the port on which the pods expose Prometheus metrics, through the Management API or the older MCAC
     * collector; empty if metrics are disabled.
     */
    public Optional<String> metricsPort() {
        boolean collector =
                text("telemetry", "mcac", "enabled").map(Boolean::valueOf).orElse(false);
        return text("telemetry", "prometheus", "enabled")
                .filter(Boolean::valueOf)
                .map(enabled -> collector
                        ? "9103"
                        : text("telemetry", "cassandra", "endpoint", "port").orElse("9000"));
    }

    /** Returns the storage class of its data volumes. */
    public Optional<String> storageClass() {
        return text("storageConfig", "cassandraDataVolumeClaimSpec", "storageClassName");
    }

    /**
     * Returns the total size of its data volumes; empty unless the size is written like {@code 500Gi} or {@code 2T}.
     */
    public Optional<ByteSize> storage() {
        return text("storageConfig", "cassandraDataVolumeClaimSpec", "resources", "requests", "storage")
                .filter(quantity -> quantity.matches("\\d{1,6}(\\.\\d+)?[MGT]i?"))
                .map(quantity -> new ByteSize((long) (bytes(quantity) * size())));
    }

    private static double bytes(String quantity) {
        String unit = quantity.replaceFirst("[\\d.]+", "");
        return Double.parseDouble(quantity.replace(unit, ""))
                * Math.pow(unit.endsWith("i") ? 1024 : 1000, "KMGT".indexOf(unit.charAt(0)) + 1);
    }

    /** Returns the datacenter's text at this path, or else the cluster's. */
    public Optional<String> text(String... path) {
        return own.text(path).or(() -> common.text(path));
    }
}
