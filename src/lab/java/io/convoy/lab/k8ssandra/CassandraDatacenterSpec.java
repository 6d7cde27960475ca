package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.common.base.ClusterName;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesClient;
import io.convoy.lab.kubernetes.LabResourceKind;
import java.util.List;

/** The parts of a CassandraDatacenter that the lab supports, and the StatefulSets that cass-operator derives from them. */
record CassandraDatacenterSpec(KubernetesObject resource) {

    static final String READY_TO_START = "Ready-to-Start";

    private String clusterName() {
        return resource.spec().path("clusterName").asText();
    }

    /** Returns the name under which the lab groups the nodes of this Cassandra cluster. */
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

    /** Returns the prefix of the names of the datacenter's objects. */
    String namePrefix() {
        return ringName() + "-" + resource.name();
    }

    SeedEndpoints additionalSeeds(LabKubernetesClient api) {
        return new SeedEndpoints(api, resource.namespace(), additionalSeedService());
    }

    private String additionalSeedService() {
        return namePrefix() + "-additional-seed-service";
    }

    /** Returns whether a pod or claim belongs to this datacenter, which takes both the cluster and the datacenter label. */
    boolean owns(KubernetesObject object) {
        return object.namespace().equals(resource.namespace())
                && object.hasLabel(K8ssandraNames.POD_CLUSTER, clusterLabel())
                && object.hasLabel(K8ssandraNames.POD_DATACENTER, resource.name());
    }

    private String clusterLabel() {
        return clusterName().replaceAll("[^-\\w.]", "");
    }

    List<KubernetesObject> listPods(LabKubernetesClient api) {
        return api.listCached(LabResourceKind.POD).stream().filter(this::owns).toList();
    }

    /** Creates or updates one StatefulSet for each rack, and spreads the given number of pods over them. */
    void applyStatefulSets(LabKubernetesClient api, int podCount) {
        List<String> racks = resource.spec().path("racks").isEmpty()
                ? List.of("default")
                : resource.spec().path("racks").findValuesAsText("name");
        for (int index = 0; index < racks.size(); index++) {
            ObjectNode set = buildStatefulSet(racks.get(index), (podCount + racks.size() - 1 - index) / racks.size());
            api.apply(
                    LabResourceKind.STATEFUL_SET.objectPath(resource.namespace(), new KubernetesObject(set).name()),
                    OperatorKind.CASS.program(),
                    set);
        }
    }

    private ObjectNode buildStatefulSet(String rack, int replicas) {
        String version = resource.spec().path("serverVersion").asText();
        // The real operator restarts pods after a change of their template. The simulation leaves running pods alone.
        ObjectNode set = KubernetesObject.parse(
                """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: %s-%s-sts}
                spec:
                  replicas: %d
                  podManagementPolicy: Parallel
                  updateStrategy: {type: OnDelete}
                  template: {spec: {containers: [{name: cassandra, image: "k8ssandra/cass-management-api:%s"}]}}
                  volumeClaimTemplates: [{metadata: {name: server-data}}]
                """.formatted(namePrefix(), K8ssandraNames.toKubernetesName(rack), replicas, version));
        set.withArray("/metadata/ownerReferences").add(resource.toOwnerReference());
        ObjectNode selector = set.withObject("/spec/selector/matchLabels")
                .put(K8ssandraNames.POD_CLUSTER, clusterLabel())
                .put(K8ssandraNames.POD_DATACENTER, resource.name())
                .put(K8ssandraNames.POD_RACK, rack);
        set.withObject("/spec/template/metadata/labels")
                .put(K8ssandraNames.POD_STATE, READY_TO_START)
                .put(K8ssandraNames.CREATED_BY_LABEL, OperatorKind.CASS.program())
                .setAll(selector);
        set.withObject("/spec/volumeClaimTemplates/0")
                .set("spec", resource.spec().at("/storageConfig/cassandraDataVolumeClaimSpec"));
        resource.spec()
                .path("racks")
                .valueStream()
                .filter(entry -> entry.path("name").asText().equals(rack) && entry.has("nodeAffinityLabels"))
                .forEach(entry ->
                        set.withObject("/spec/template/spec").set("nodeSelector", entry.get("nodeAffinityLabels")));
        ArrayNode variables = set.withArray("/spec/template/spec/containers/0/env");
        variables
                .addObject()
                .put("name", CassandraPodSpec.CONFIG_VARIABLE)
                .put("value", buildConfig().toString());
        variables.addObject().put("name", CassandraPodSpec.RACK_VARIABLE).put("value", rack);
        variables.addObject().put("name", CassandraPodSpec.VERSION_VARIABLE).put("value", version);
        return set;
    }

    private ObjectNode buildConfig() {
        ObjectNode config = resource.spec().deepCopy().withObject("/config");
        config.putObject("cluster-info").put("name", clusterName()).put("seeds", additionalSeedService());
        config.putObject("datacenter-info").put("name", datacenterName());
        return config;
    }
}
