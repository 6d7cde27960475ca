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

    private static final List<String> COPIED_FIELDS = List.of(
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
        return resolveField("datacenterName").asText(name());
    }

    private JsonNode resolveField(String field) {
        JsonNode datacenterValue = template.path(field);
        return datacenterValue.isMissingNode()
                ? cluster.spec().path("cassandra").path(field)
                : datacenterValue;
    }

    static String clusterNameOf(KubernetesObject cluster) {
        return cluster.spec().at("/cassandra/clusterName").asText(cluster.name());
    }

    static String superuserSecretNameOf(KubernetesObject cluster) {
        return cluster.spec()
                .at("/cassandra/superuserSecretRef/name")
                .asText(K8ssandraNames.toKubernetesName(clusterNameOf(cluster)) + "-superuser");
    }

    /**
     * Builds the complete CassandraDatacenter resource.
     *
     * @param isFirst whether this is the cluster's first datacenter, the only one in which the operator creates the
     *     superuser
     */
    ObjectNode buildResource(boolean isFirst, List<String> seeds) {
        ObjectNode resource = JsonNodeFactory.instance.objectNode();
        resource.put("apiVersion", "cassandra.datastax.com/v1beta1").put("kind", "CassandraDatacenter");
        ObjectNode spec = buildSpec(seeds);
        ObjectNode metadata = resource.putObject("metadata").put("name", name()).put("namespace", namespace());
        metadata.putArray("finalizers").add(K8ssandraNames.CLUSTER_FINALIZER);
        metadata.putObject("labels")
                .put(K8ssandraNames.CLUSTER_LABEL, cluster.name())
                .put(K8ssandraNames.CLUSTER_NAMESPACE_LABEL, cluster.namespace())
                .put("app.kubernetes.io/managed-by", "k8ssandra-operator");
        ObjectNode annotations = metadata.putObject("annotations");
        if (template.at("/metadata/annotations") instanceof ObjectNode templateAnnotations) {
            annotations.setAll(templateAnnotations);
        }
        if (!isFirst) {
            annotations.put(K8ssandraNames.SKIP_USER_CREATION, "true");
        }
        annotations.put(K8ssandraNames.RESOURCE_HASH, Digest.of(spec.toString()).brief());
        resource.set("spec", spec);
        return resource;
    }

    private ObjectNode buildSpec(List<String> seeds) {
        ObjectNode spec = JsonNodeFactory.instance
                .objectNode()
                .put("clusterName", clusterNameOf(cluster))
                .put("serverType", cluster.spec().at("/cassandra/serverType").asText("cassandra"))
                .put("size", template.path("size").asInt())
                .put("stopped", template.path("stopped").asBoolean())
                .put("superuserSecretName", superuserSecretNameOf(cluster));
        for (String field : COPIED_FIELDS) {
            JsonNode value = resolveField(field);
            if (!value.isMissingNode()) {
                spec.set(field, value);
            }
        }
        ObjectNode yaml = spec.putObject("config").putObject("cassandra-yaml");
        for (JsonNode section : List.of(cluster.spec().path("cassandra"), template)) {
            if (section.at("/config/cassandraYaml") instanceof ObjectNode keys) {
                yaml.setAll(keys);
            }
            if (section.at("/config/jvmOptions/additionalOptions") instanceof ArrayNode options) {
                spec.withObject("/config/cassandra-env-sh").set("additional-jvm-opts", options);
            }
        }
        seeds.forEach(spec.putArray("additionalSeeds")::add);
        return spec;
    }
}
