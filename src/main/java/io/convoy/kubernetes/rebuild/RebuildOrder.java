package io.convoy.kubernetes.rebuild;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.convoy.kubernetes.client.Sides;
import io.convoy.kubernetes.model.K8ssandraCluster;
import io.convoy.kubernetes.model.K8ssandraDatacenter;
import io.convoy.kubernetes.model.ResourceKind;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A request that k8ssandra-operator rebuild a datacenter. The request consists of annotations on the K8ssandraCluster,
 * to which the operator responds by creating one CassandraTask.
 */
record RebuildOrder(Sides.Side side, K8ssandraDatacenter datacenter) {

    private static final String REPLICATION = "k8ssandra.io/dc-replication";
    private static final JsonMapper JSON = new JsonMapper();

    static RebuildOrder of(Sides sides, String datacenter) {
        return new RebuildOrder(sides.fresh(), sides.fresh().datacenter(datacenter));
    }

    /**
     * Returns whether the request is still set. k8ssandra-operator removes it when the task ends, whether or not the
     * task succeeded.
     */
    boolean stands() {
        return side.existing().filled().equals(Optional.of(datacenter.resourceName()));
    }

    void give(String source, Map<String, Integer> replicas) {
        String replication =
                JSON.valueToTree(Map.of(datacenter.cassandraName(), replicas)).toString();
        patch(Map.of(
                "metadata",
                        Map.of(
                                "annotations",
                                Map.of(K8ssandraCluster.FILLED, datacenter.resourceName(), REPLICATION, replication)),
                "spec", Map.of("cassandra", Map.of("rebuild", Map.of("sourceDc", source)))));
    }

    void withdraw() {
        Map<String, Object> none = new HashMap<>();
        none.put(K8ssandraCluster.FILLED, null);
        none.put(REPLICATION, null);
        patch(Map.of("metadata", Map.of("annotations", none)));
    }

    Optional<RebuildTask> task() {
        return side.api()
                .find(ResourceKind.CASSANDRA_TASK, datacenter.namespace(), taskName())
                .map(RebuildTask::new);
    }

    void deleteTask() {
        side.api().delete(ResourceKind.CASSANDRA_TASK, datacenter.namespace(), taskName());
    }

    String taskName() {
        return datacenter.resourceName() + "-rebuild";
    }

    private void patch(Map<String, ?> change) {
        side.api()
                .patch(
                        ResourceKind.K8SSANDRA_CLUSTER,
                        side.at().namespace(),
                        side.at().cluster(),
                        change);
    }
}
