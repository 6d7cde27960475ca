package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.base.Digest;
import io.convoy.lab.kubernetes.KubernetesObject;
import java.util.List;

/**
 * Builds the CassandraDatacenter that k8ssandra-operator derives from one datacenter of a K8ssandraCluster. The
 * datacenter's own fields override the cluster-wide ones.
 */
final class DatacenterManifest {

    private static final List<String> SAME_IN_BOTH = List.of(
            "serverVersion",
            "serverImage",
            "storageConfig",
            "racks",
            "resources",
            "networking",
            "managementApiAuth",
            "tolerations",
            "datacenterName",
            "dseWorkloads",
            "serviceAccount");

    private final KubernetesObject cluster;
    private final JsonNode template;

    DatacenterManifest(KubernetesObject cluster, JsonNode template) {
        this.cluster = cluster;
        this.template = template;
    }

    String name() {
        return template.at("/metadata/name").asText();
    }

    String namespace() {
        return template.at("/metadata/namespace").asText(cluster.namespace());
    }

    /** Returns the datacenter's name in Cassandra, which may differ from the resource name. */
    String cassandraName() {
        return chosen("datacenterName").asText(name());
    }

    private JsonNode chosen(String field) {
        JsonNode own = template.path(field);
        return own.isMissingNode() ? cluster.spec().path("cassandra").path(field) : own;
    }

    static String clusterName(KubernetesObject cluster) {
        return cluster.spec().at("/cassandra/clusterName").asText(cluster.name());
    }

    static String superuserSecret(KubernetesObject cluster) {
        return cluster.spec()
                .at("/cassandra/superuserSecretRef/name")
                .asText(Names.cleaned(clusterName(cluster)) + "-superuser");
    }

    /**
     * Builds the complete CassandraDatacenter resource.
     *
     * @param isFirst whether this is the cluster's first datacenter, the only one in which the operator creates the
     *     superuser
     */
    ObjectNode object(boolean first, List<String> seeds) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        object.put("apiVersion", "cassandra.datastax.com/v1beta1").put("kind", "CassandraDatacenter");
        ObjectNode spec = spec(seeds);
        ObjectNode metadata = object.putObject("metadata").put("name", name()).put("namespace", namespace());
        metadata.putArray("finalizers").add(Names.CLUSTER_FINALIZER);
        metadata.putObject("labels")
                .put(Names.CLUSTER_LABEL, cluster.name())
                .put(Names.CLUSTER_NAMESPACE_LABEL, cluster.namespace())
                .put("app.kubernetes.io/managed-by", "k8ssandra-operator");
        ObjectNode annotations = metadata.putObject("annotations");
        if (template.at("/metadata/annotations") instanceof ObjectNode own) {
            annotations.setAll(own);
        }
        if (!first) {
            annotations.put(Names.SKIP_USER_CREATION, "true");
        }
        annotations.put(Names.RESOURCE_HASH, Digest.of(spec.toString()).brief());
        object.set("spec", spec);
        return object;
    }

    private ObjectNode spec(List<String> seeds) {
        ObjectNode spec = JsonNodeFactory.instance
                .objectNode()
                .put("clusterName", clusterName(cluster))
                .put("serverType", cluster.spec().at("/cassandra/serverType").asText("cassandra"))
                .put("size", template.path("size").asInt())
                .put("stopped", template.path("stopped").asBoolean())
                .put("superuserSecretName", superuserSecret(cluster));
        for (String field : SAME_IN_BOTH) {
            JsonNode value = chosen(field);
            if (!value.isMissingNode()) {
                spec.set(field, value);
            }
        }
        ObjectNode yaml = spec.putObject("config").putObject("cassandra-yaml");
        for (JsonNode given : List.of(cluster.spec().path("cassandra"), template)) {
            if (given.at("/config/cassandraYaml") instanceof ObjectNode keys) {
                yaml.setAll(keys);
            }
            if (given.at("/config/jvmOptions/additionalOptions") instanceof ArrayNode options) {
                spec.withObject("/config/cassandra-env-sh").set("additional-jvm-opts", options);
            }
        }
        seeds.forEach(spec.putArray("additionalSeeds")::add);
        return spec;
    }
}
