package io.convoy.kubernetes.model;

import io.convoy.base.ByteSize;
import java.util.List;
import java.util.Optional;

/**
 * A datacenter of a K8ssandraCluster. What it does not say itself, it has from the cluster.
 *
 * @param own what stands at the datacenter
 * @param common what stands at the cluster
 * @param clusterNamespace where its resource is, unless it says otherwise
 */
public record K8ssandraDatacenter(Resource own, Resource common, String clusterNamespace) {

    /** That of its CassandraDatacenter. */
    public String resourceName() {
        return own.name();
    }

    public String namespace() {
        return own.text("metadata", "namespace").orElse(clusterNamespace);
    }

    /** As Cassandra itself calls it. */
    public String cassandraName() {
        return own.text("datacenterName").orElse(resourceName());
    }

    /** The other Kubernetes cluster that it stands in, where it does, as its operator calls it. */
    public Optional<String> context() {
        return own.text("k8sContext");
    }

    public int size() {
        return own.number("size").orElse(0);
    }

    public boolean isStopped() {
        return own.is("stopped");
    }

    /** Its own option, or the cluster's. */
    public Optional<Object> option(String name) {
        return own.value(name).or(() -> common.value(name));
    }

    public Optional<String> version() {
        return option("serverVersion").map(String::valueOf);
    }

    /** The operator calls the one rack so that nobody has named. */
    public List<String> racks() {
        List<Resource> racks = own.has("racks") ? own.list("racks") : common.list("racks");
        return racks.isEmpty()
                ? List.of("default")
                : racks.stream()
                        .map(rack -> rack.text("name").orElse("default"))
                        .toList();
    }

    /** Where its pods show metrics to Prometheus: by the Management API, or by the older collector; empty where they show none. */
    public Optional<String> metricsPort() {
        boolean collector =
                text("telemetry", "mcac", "enabled").map(Boolean::valueOf).orElse(false);
        return text("telemetry", "prometheus", "enabled")
                .filter(Boolean::valueOf)
                .map(enabled -> collector
                        ? "9103"
                        : text("telemetry", "cassandra", "endpoint", "port").orElse("9000"));
    }

    /** The storage class of its data volumes. */
    public Optional<String> storageClass() {
        return text("storageConfig", "cassandraDataVolumeClaimSpec", "storageClassName");
    }

    /** The size of all its data volumes together; empty where it is not written as in {@code 500Gi} or {@code 2T}. */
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

    /** What it says there itself, or the cluster does. */
    public Optional<String> text(String... path) {
        return own.text(path).or(() -> common.text(path));
    }
}
