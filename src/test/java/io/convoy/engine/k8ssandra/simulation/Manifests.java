package io.convoy.engine.k8ssandra.simulation;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.convoy.engine.k8ssandra.model.CassandraDatacenter;
import io.convoy.engine.k8ssandra.model.MergePatch;
import io.convoy.inventory.model.Datacenter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The resources that the cluster's owners have written. */
final class Manifests {
    /** The name of the Cassandra cluster, and of the K8ssandraCluster on both sides. */
    static final String CLUSTER = "orders";

    static final List<String> LOGINS =
            List.of("orders-superuser", "orders-reaper", "orders-reaper-ui", "orders-medusa");

    static final String CONFIG_MAP = "logging";

    private static final YAMLMapper YAML = new YAMLMapper();

    private Manifests() {}

    static Map<String, Object> buildCluster(List<Datacenter> datacenters, boolean hasDataPlanes, boolean hasTools) {
        String entries = datacenters.stream()
                .map(datacenter -> "{metadata: {name: %s}, size: %d, racks: [{name: r1}, {name: r2}, {name: r3}]%s}"
                        .formatted(
                                datacenter.name(),
                                datacenter.nodeCount(),
                                hasDataPlanes ? ", k8sContext: plane" + (datacenters.indexOf(datacenter) + 1) : ""))
                .collect(Collectors.joining(", "));
        return parse("""
        spec:
          cassandra:
            serverVersion: 5.0.9
            config: {jvmOptions: {heapSize: 8Gi}}
            telemetry: {prometheus: {enabled: %s}}
            datacenters: [%s]
        """.formatted(hasTools, entries)
                + (hasTools
                        ? "  reaper: {httpManagement: {enabled: false}}\n  medusa: {storageProperties: {bucketName: backups}}"
                        : ""));
    }

    static Map<String, Object> addConfigMap(Map<String, Object> cluster) {
        return MergePatch.apply(cluster, parse("""
                spec: {cassandra: {extraVolumes: {volumes: [{name: logging, configMap: {name: %s}}]}}}
                """.formatted(CONFIG_MAP)));
    }

    static Map<String, Object> buildDeployment(String software, boolean isControlPlane) {
        return parse("""
        metadata: {annotations: {meta.helm.sh/release-name: k8ssandra}}
        spec:
          replicas: 1
          template:
            spec:
              containers:
                - {image: "k8ssandra/%s:v1.30.0", env: [{name: K8SSANDRA_CONTROL_PLANE, value: "%s"}]}
        """.formatted(software, isControlPlane));
    }

    static Map<String, Object> buildPodSpec(String claim) {
        return Map.of("volumes", List.of(Map.of("persistentVolumeClaim", Map.of("claimName", claim))));
    }

    static Map<String, Object> buildMemberMetadata(String cluster, String datacenter, String rack) {
        return Map.of(
                "labels",
                Map.of(
                        CassandraDatacenter.CLUSTER_LABEL,
                        cluster,
                        CassandraDatacenter.DATACENTER_LABEL,
                        datacenter,
                        "cassandra.datastax.com/rack",
                        rack));
    }

    private static Map<String, Object> parse(String text) {
        try {
            return YAML.readValue(text, new TypeReference<Map<String, Object>>() {});
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
