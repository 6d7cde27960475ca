package io.convoy.engine.k8ssandra.rebuild;

import io.convoy.common.base.Json;
import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.k8ssandra.client.KubernetesSide;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.model.K8ssandraDatacenter;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A request that k8ssandra-operator rebuild a datacenter. The request consists of annotations on the K8ssandraCluster,
 * to which the operator responds by creating one CassandraTask.
 */
record OperatorRebuildRequest(KubernetesSide side, K8ssandraDatacenter datacenter) {

    private static final String REPLICATION_ANNOTATION = "k8ssandra.io/dc-replication";

    /**
     * k8ssandra-operator before 1.31 reads the source datacenter from this annotation. Its CRD has no
     * {@code rebuild.sourceDc}, so the API server drops that field.
     */
    private static final String SOURCE_ANNOTATION = "k8ssandra.io/rebuild-src-dc";

    static OperatorRebuildRequest of(KubernetesSides sides, String datacenter) {
        return new OperatorRebuildRequest(sides.target(), sides.target().requireDatacenter(datacenter));
    }

    /**
     * Returns whether the K8ssandraCluster still has the annotation that requests this datacenter's rebuild.
     * k8ssandra-operator removes it when the rebuild task ends, whether or not the task succeeded.
     */
    boolean isActive() {
        return side.requireCluster().rebuildingDatacenter().equals(Optional.of(datacenter.resourceName()));
    }

    /**
     * Requests the rebuild by patching the K8ssandraCluster.
     *
     * @param source the datacenter to stream from
     * @param replicas the replication factor of each user keyspace in the datacenter that is rebuilt
     */
    void submit(String source, Map<String, Integer> replicas) {
        String replication = Json.MAPPER
                .valueToTree(Map.of(datacenter.cassandraName(), replicas))
                .toString();
        patchCluster(Map.of(
                "metadata",
                        Map.of(
                                "annotations",
                                Map.of(
                                        K8ssandraCluster.REBUILD_ANNOTATION,
                                        datacenter.resourceName(),
                                        REPLICATION_ANNOTATION,
                                        replication,
                                        SOURCE_ANNOTATION,
                                        source)),
                "spec", Map.of("cassandra", Map.of("rebuild", Map.of("sourceDc", source)))));
    }

    /** Removes the annotations that request the rebuild. An existing CassandraTask is left in place. */
    void withdraw() {
        Map<String, Object> removedAnnotations = new HashMap<>();
        removedAnnotations.put(K8ssandraCluster.REBUILD_ANNOTATION, null);
        removedAnnotations.put(REPLICATION_ANNOTATION, null);
        removedAnnotations.put(SOURCE_ANNOTATION, null);
        patchCluster(Map.of("metadata", Map.of("annotations", removedAnnotations)));
    }

    Optional<RebuildTask> findTask() {
        return side.apiOf(datacenter)
                .find(ResourceKind.CASSANDRA_TASK, datacenter.namespace(), taskName())
                .map(RebuildTask::new);
    }

    @NeedsNoProof("A task holds no data.")
    void deleteTask() {
        side.apiOf(datacenter).delete(ResourceKind.CASSANDRA_TASK, datacenter.namespace(), taskName());
    }

    String taskName() {
        return datacenter.resourceName() + "-rebuild";
    }

    @NeedsNoProof("The request concerns only a new datacenter that is yet to be filled.")
    private void patchCluster(Map<String, ?> change) {
        side.api()
                .patch(
                        ResourceKind.K8SSANDRA_CLUSTER,
                        side.location().namespace(),
                        side.location().cluster(),
                        change);
    }
}
