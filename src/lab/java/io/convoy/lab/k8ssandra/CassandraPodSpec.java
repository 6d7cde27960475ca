package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.common.base.ClusterName;
import io.convoy.lab.files.LabException;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesClient;
import io.convoy.lab.kubernetes.LabResourceKind;
import io.convoy.lab.servers.TestClusterSettings;
import io.convoy.lab.software.LoopbackDaemon;
import io.convoy.migration.provision.NodeOrder;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Turns a Cassandra pod into the order for a lab node. Like the pod's init container, it reads the configuration from the
 * environment variables that cass-operator sets.
 *
 * @param context the name of the Kubernetes cluster, which distinguishes pods of the same name
 */
record CassandraPodSpec(String context, KubernetesObject pod) {

    static final String CONFIG_VARIABLE = "CONFIG_FILE_DATA";
    static final String RACK_VARIABLE = "RACK_NAME";
    static final String VERSION_VARIABLE = "PRODUCT_VERSION";
    static final String JMX_LOGIN_OPTION = "-Dcassandra.jmx.remote.login.config=CassandraLogin";

    /** The {@code cassandra.yaml} keys that the lab sets itself and therefore ignores in the pod. */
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

    static boolean isCassandraPod(KubernetesObject pod) {
        return pod.environmentVariable(CONFIG_VARIABLE).isPresent();
    }

    String claimPath() {
        return LabResourceKind.VOLUME_CLAIM.objectPath(pod.namespace(), "server-data-" + pod.name());
    }

    private String requireVariable(String name) {
        return pod.environmentVariable(name)
                .orElseThrow(() -> new LabException("The pod " + pod.name() + " has no " + name));
    }

    private JsonNode readConfig() {
        return KubernetesObject.parse(requireVariable(CONFIG_VARIABLE));
    }

    /** Resolves the two seed services: the cluster's seed pods in this namespace, and the additional seeds. */
    List<String> resolveSeeds(LabKubernetesClient api) {
        Set<String> seeds = new LinkedHashSet<>();
        for (String service : readConfig().at("/cluster-info/seeds").asText().split(",", -1)) {
            seeds.addAll(new SeedEndpoints(api, pod.namespace(), service).resolve());
        }
        api.list(LabResourceKind.POD.namespacePath(pod.namespace()) + "?labelSelector=" + K8ssandraNames.POD_SEED
                        + "%3Dtrue," + K8ssandraNames.POD_CLUSTER + "%3D"
                        + pod.label(K8ssandraNames.POD_CLUSTER).orElseThrow())
                .forEach(seed -> seeds.addAll(seed.path("status").findValuesAsText("podIP")));
        return List.copyOf(seeds);
    }

    NodeOrder buildOrder(List<String> seeds, Map<String, String> extraSettings) {
        JsonNode config = readConfig();
        String clusterName = config.at("/cluster-info/name").asText();
        Map<String, String> settings = TestClusterSettings.of(clusterName, seeds);
        // These are the defaults of the pod's image.
        settings.remove("auto_bootstrap");
        settings.put("num_tokens", "16");
        config.path("cassandra-yaml").properties().stream()
                .filter(entry -> !LAB_MANAGED_SETTINGS.contains(entry.getKey()))
                .forEach(entry -> settings.put(entry.getKey(), toSettingValue(entry.getValue())));
        for (JsonNode option : config.at("/cassandra-env-sh/additional-jvm-opts")) {
            String[] property = option.asText().split("=", 2);
            if (option.asText().equals(JMX_LOGIN_OPTION)) {
                settings.put("-D" + LoopbackDaemon.ROLE_LOGIN_PROPERTY, "true");
            } else if (property.length == 2 && property[0].startsWith("-Dcassandra.")) {
                settings.put(property[0], property[1]);
            }
        }
        settings.putAll(extraSettings);
        return new NodeOrder(
                new ClusterName(K8ssandraNames.toKubernetesName(clusterName)),
                context + "-" + pod.name(),
                new NodeOrder.Placement(
                        config.at("/datacenter-info/name").asText(), requireVariable(RACK_VARIABLE), Optional.empty()),
                Optional.empty(),
                "cassandra",
                requireVariable(VERSION_VARIABLE),
                settings);
    }

    private static String toSettingValue(JsonNode value) {
        return value.isValueNode() ? value.asText() : value.toString();
    }
}
