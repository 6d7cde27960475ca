package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.common.base.Digest;
import io.convoy.lab.kubernetes.KubernetesObject;
import java.util.List;
import java.util.stream.StreamSupport;

/**
 * Builds the CassandraDatacenter that k8ssandra-operator derives from one datacenter of a K8ssandraCluster. The
 * datacenter's own fields override the cluster-wide ones.
 */
final class DatacenterManifest {

    private static final List<String> COPIED_FIELDS = List.of(
            "serverVersion",
            "serverImage",
            "storageConfig",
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

    static List<DatacenterManifest> listOf(KubernetesObject cluster) {
        return StreamSupport.stream(cluster.spec().at("/cassandra/datacenters").spliterator(), false)
                .map(template -> new DatacenterManifest(cluster, template))
                .toList();
    }

    /** Returns the {@code k8sContext}, which is empty for the control plane. */
    String context() {
        return template.path("k8sContext").asText();
    }

    boolean hasStargate() {
        return template.has("stargate") || cluster.spec().has("stargate");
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

    /**
     * Builds the complete CassandraDatacenter resource.
     *
     * @param isFirst whether this is the cluster's first datacenter, the only one in which the operator creates the
     *     superuser
     */
    ObjectNode buildResource(boolean isFirst, ClusterSecrets secrets) {
        ObjectNode resource = JsonNodeFactory.instance.objectNode();
        resource.put("apiVersion", "cassandra.datastax.com/v1beta1").put("kind", "CassandraDatacenter");
        ObjectNode spec = buildSpec(secrets);
        ObjectNode metadata = resource.putObject("metadata").put("name", name()).put("namespace", namespace());
        metadata.putArray("finalizers").add(K8ssandraNames.CLUSTER_FINALIZER);
        metadata.putObject("labels")
                .put(K8ssandraNames.CLUSTER_LABEL, cluster.name())
                .put(K8ssandraNames.CLUSTER_NAMESPACE_LABEL, cluster.namespace())
                .put("app.kubernetes.io/managed-by", "k8ssandra-operator");
        ObjectNode annotations = metadata.putObject("annotations");
        boolean hasExternalDatacenters =
                !cluster.spec().path("externalDatacenters").isEmpty();
        // With external datacenters, the real operator replaces the datacenter's own annotations.
        if (!hasExternalDatacenters && template.at("/metadata/annotations") instanceof ObjectNode templateAnnotations) {
            annotations.setAll(templateAnnotations);
        }
        if (!isFirst || hasExternalDatacenters) {
            annotations.put(K8ssandraNames.SKIP_USER_CREATION, "true");
        }
        annotations.put(
                K8ssandraNames.RESOURCE_HASH,
                Digest.of(spec.toString() + annotations).brief());
        resource.set("spec", spec);
        return resource;
    }

    private ObjectNode buildSpec(ClusterSecrets secrets) {
        ObjectNode spec = JsonNodeFactory.instance
                .objectNode()
                .put("clusterName", clusterNameOf(cluster))
                .put("serverType", cluster.spec().at("/cassandra/serverType").asText("cassandra"))
                .put("size", template.path("size").asInt())
                .put("stopped", template.path("stopped").asBoolean())
                .put("superuserSecretName", secrets.superuserName());
        for (String field : COPIED_FIELDS) {
            JsonNode value = resolveField(field);
            if (!value.isMissingNode()) {
                spec.set(field, value);
            }
        }
        ObjectNode yaml = spec.putObject("config").putObject("cassandra-yaml");
        ArrayNode options = spec.withArray("/config/cassandra-env-sh/additional-jvm-opts")
                .add("-Dcassandra.allow_alter_rf_during_range_movement=true");
        for (JsonNode section : List.of(cluster.spec().path("cassandra"), template)) {
            section.path("racks").forEach(rack -> mergeRack(spec.withArray("/racks"), rack));
            if (section.at("/config/cassandraYaml") instanceof ObjectNode keys) {
                yaml.setAll(keys);
            }
            section.at("/config/jvmOptions/additionalOptions").forEach(options::add);
        }
        // A Reaper that does not use the Management API gets remote JMX, which then asks for a CQL role.
        if (!cluster.spec().at("/reaper/httpManagement/enabled").asBoolean(true)) {
            options.add(CassandraPodSpec.JMX_LOGIN_OPTION);
        }
        secrets.listToolUserNames().forEach(name -> spec.withArray("/users")
                .addObject()
                .put("secretName", name)
                .put("superuser", true));
        return spec;
    }

    /** Merges racks by name. The real operator also merges their labels, whereas the lab replaces them. */
    private static void mergeRack(ArrayNode racks, JsonNode rack) {
        racks.valueStream()
                .filter(earlier -> earlier.path("name").equals(rack.path("name")))
                .map(ObjectNode.class::cast)
                .findFirst()
                .orElseGet(racks::addObject)
                .setAll((ObjectNode) rack);
    }
}
