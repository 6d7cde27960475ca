package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.base.ClusterName;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.servers.TestClusterSettings;
import io.convoy.provision.NodeOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The parts of a CassandraDatacenter's spec that the lab supports. Each pod is backed by one real Cassandra node.
 *
 * @param context the name of the Kubernetes cluster, which distinguishes pods of the same name
 */
record CassandraDatacenterSpec(String context, KubernetesObject resource) {

    /** The {@code cassandra.yaml} keys that the lab sets itself and therefore ignores in the resource. */
    private static final Set<String> LAB_MANAGED_SETTINGS = Set.of(
            "listen_address",
            "rpc_address",
            "broadcast_address",
            "broadcast_rpc_address",
            "storage_port",
            "native_transport_port",
            "data_file_directories",
            "commitlog_directory",
            "hints_directory",
            "saved_caches_directory",
            "cdc_raw_directory",
            "endpoint_snitch",
            "seed_provider");

    /** Returns the cluster's name in Cassandra. */
    String clusterName() {
        return resource.spec().path("clusterName").asText();
    }

    /**
     * Returns the name under which the local test servers of this Cassandra cluster are grouped: its Cassandra name,
     * reduced to the characters that Kubernetes accepts.
     */
    ClusterName ringName() {
        return new ClusterName(K8ssandraNames.toKubernetesName(clusterName()));
    }

    /** Returns the datacenter's name in Cassandra, which may differ from the resource name. */
    String datacenterName() {
        String configuredName = resource.spec().path("datacenterName").asText();
        return configuredName.isEmpty() ? resource.name() : configuredName;
    }

    int size() {
        return resource.spec().path("size").asInt();
    }

    boolean isStopped() {
        return resource.spec().path("stopped").asBoolean();
    }

    List<String> additionalSeeds() {
        List<String> seeds = new ArrayList<>();
        resource.spec().path("additionalSeeds").forEach(seed -> seeds.add(seed.asText()));
        return seeds;
    }

    /**
     * Returns the pods in the order in which the operator starts them, alternating between racks.
     *
     * @param seeds the seed addresses, or an empty list to make each node its own seed
     */
    List<CassandraPod> listPods(List<String> seeds) {
        List<String> racks = new ArrayList<>();
        resource.spec()
                .path("racks")
                .forEach(rack -> racks.add(rack.path("name").asText()));
        if (racks.isEmpty()) {
            racks.add("default");
        }
        List<CassandraPod> pods = new ArrayList<>();
        for (int index = 0; index < size(); index++) {
            String rack = racks.get(index % racks.size());
            String name = "%s-%s-%s-sts-%d"
                    .formatted(
                            ringName(),
                            K8ssandraNames.toKubernetesName(resource.name()),
                            K8ssandraNames.toKubernetesName(rack),
                            index / racks.size());
            pods.add(new CassandraPod(name, rack, buildNodeOrder(name, rack, seeds)));
        }
        return pods;
    }

    /** Builds the specification of the local Cassandra process that stands in for a pod. */
    private NodeOrder buildNodeOrder(String pod, String rack, List<String> seeds) {
        Map<String, String> settings =
                TestClusterSettings.of(clusterName(), seeds.isEmpty() ? List.of(NodeOrder.ADDRESS_PLACEHOLDER) : seeds);
        settings.putAll(settings());
        return new NodeOrder(
                ringName(),
                context + "-" + pod,
                new NodeOrder.Placement(datacenterName(), rack, Optional.empty()),
                Optional.empty(),
                "cassandra",
                resource.spec().path("serverVersion").asText(),
                settings);
    }

    private Map<String, String> settings() {
        Map<String, String> settings = new TreeMap<>();
        // This is the operator's default if the resource sets no value.
        settings.put("num_tokens", "16");
        resource.spec().at("/config/cassandra-yaml").properties().forEach(entry -> {
            if (!LAB_MANAGED_SETTINGS.contains(entry.getKey())) {
                settings.put(entry.getKey(), toSettingValue(entry.getValue()));
            }
        });
        for (JsonNode option : resource.spec().at("/config/cassandra-env-sh/additional-jvm-opts")) {
            String[] property = option.asText().split("=", 2);
            if (property.length == 2 && property[0].startsWith("-Dcassandra.")) {
                settings.put(property[0], property[1]);
            }
        }
        return settings;
    }

    private static String toSettingValue(JsonNode value) {
        return value.isValueNode() ? value.asText() : value.toString();
    }
}
