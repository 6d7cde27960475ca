package io.convoy.engine.k8ssandra.clusters;

import io.convoy.common.base.Plurals;
import io.convoy.engine.k8ssandra.client.KubernetesApi;
import io.convoy.engine.k8ssandra.client.KubernetesSide;
import io.convoy.engine.k8ssandra.model.CassandraDatacenter;
import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.model.K8ssandraDatacenter;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.plan.review.RingReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * How far the new K8ssandraCluster has started, according to Kubernetes and the operators.
 *
 * @param obstacles Kubernetes' reasons why pods do not start
 * @param readyPods the number of ready pods, by the datacenter's name in Cassandra
 */
record ClusterStartup(boolean isComplete, Progress progress, List<String> obstacles, Map<String, Long> readyPods) {

    static ClusterStartup read(K8ssandraCluster cluster, KubernetesSide side) {
        List<Progress.Part> parts = new ArrayList<>();
        List<String> pendingReasons = new ArrayList<>();
        List<String> obstacles = new ArrayList<>();
        Map<String, Long> readyPods = new TreeMap<>();
        for (K8ssandraDatacenter planned : cluster.datacenters()) {
            KubernetesApi api = side.apiOf(planned);
            Optional<CassandraDatacenter> datacenter = api.find(
                            ResourceKind.CASSANDRA_DATACENTER, planned.namespace(), planned.resourceName())
                    .map(CassandraDatacenter::new);
            if (datacenter.isEmpty()) {
                pendingReasons.add(planned.resourceName() + ": k8ssandra-operator has not created it yet");
                continue;
            }
            side.listPods(planned)
                    .forEach(node -> parts.add(new Progress.Part(node.pod(), node.address(), OptionalDouble.empty())));
            Optional<String> pendingReason = datacenter.get().findNotReadyReason();
            if (pendingReason.isEmpty()) {
                readyPods.put(planned.cassandraName(), (long) planned.size());
                continue;
            }
            List<Resource> pods = side.listPodResources(side.locate(planned));
            PodStartDiagnosis diagnosis = new PodStartDiagnosis(api, planned, pods);
            pendingReasons.add(planned.resourceName() + ": " + pendingReason.get());
            diagnosis.describeBlindSpot().ifPresent(pendingReasons::add);
            obstacles.addAll(diagnosis.listReasons(datacenter.get()));
            readyPods.put(
                    planned.cassandraName(),
                    pods.stream().filter(pod -> pod.isConditionTrue("Ready")).count());
        }
        cluster.rebuildingDatacenter()
                .ifPresent(datacenter ->
                        pendingReasons.add(datacenter + ": its operator is still running its own rebuild"));
        pendingReasons.addAll(obstacles);
        String error = cluster.error()
                .map(message -> "; k8ssandra-operator says: " + message)
                .orElse("");
        int totalNodes = cluster.datacenters().stream()
                .mapToInt(K8ssandraDatacenter::size)
                .sum();
        // The progress stops at 90 %, because a datacenter becomes ready some time after its last node has started.
        double fraction = 0.9 * Math.min(parts.size(), totalNodes) / Math.max(1, totalNodes);
        return new ClusterStartup(
                pendingReasons.isEmpty(),
                Progress.of(String.join("; ", pendingReasons) + error, fraction, parts),
                obstacles,
                readyPods);
    }

    /** Compares numbers instead of addresses, because a pod may broadcast another address than its own. */
    Optional<String> describePodsOutside(List<RingReader.Member> ringMembers) {
        return readyPods.entrySet().stream()
                .flatMap(ready -> {
                    long members = countIn(ready.getKey(), ringMembers);
                    return members < ready.getValue()
                            ? Stream.of(ready.getKey() + " has " + Plurals.format(ready.getValue(), "ready pod")
                                    + ", but the old ring lists " + members)
                            : Stream.empty();
                })
                .findFirst();
    }

    /** Finds a node that a forgotten rollback has left in the ring, and for which the repair of the roles would wait forever. */
    Optional<RingReader.Member> findMemberWithoutPod(List<RingReader.Member> ringMembers) {
        return ringMembers.stream()
                .filter(member -> countIn(member.datacenter(), ringMembers)
                        > readyPods.getOrDefault(member.datacenter(), Long.MAX_VALUE))
                .filter(member ->
                        progress.parts().stream().noneMatch(pod -> pod.detail().equals(member.address())))
                .findFirst();
    }

    private static long countIn(String datacenter, List<RingReader.Member> ringMembers) {
        return ringMembers.stream()
                .filter(member -> member.datacenter().equals(datacenter))
                .count();
    }
}
