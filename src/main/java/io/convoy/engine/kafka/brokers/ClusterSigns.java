package io.convoy.engine.kafka.brokers;

import io.convoy.engine.kafka.clients.ClientMetricsQuota;
import io.convoy.engine.kafka.connection.BrokerCordon;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.LiveCluster;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.engine.kafka.partitions.LeftoverCordons;
import io.convoy.engine.kafka.placement.AssignmentDecision;
import io.convoy.engine.kafka.sharedcluster.NetworkProofSteps;
import io.convoy.migration.execution.notes.LostNode;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KafkaStep;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the signs that steps and their undos leave in a shared cluster. {@link StepEffect} decides which of them are unexpected. */
record ClusterSigns(
        LiveCluster cluster,
        KafkaView view,
        KafkaStep.MovePartitions move,
        AssignmentDecision decision,
        StepContext context) {

    static final String NOT_REMOVED = "that no rollback has removed it";

    /**
     * Lists the partitions on new brokers that the recorded assignment does not explain. A new topic can be there too, so once the
     * run has recorded its assignment, only partitions that are on both sides are reported.
     */
    List<Difference> findUnrecordedMoves() {
        Set<BrokerId> lost = LostNode.listBrokerIds(context.notes()).stream()
                .map(BrokerId::new)
                .collect(Collectors.toSet());
        boolean hasBegun = !decision.equals(AssignmentDecision.NONE);
        AssignmentDecision directed = context.direction() == RunState.Direction.BACK ? decision.reversed() : decision;
        return view.partitions().stream()
                .filter(partition -> !partition.id().topic().equals(NetworkProofSteps.nameProbeTopic(context.run())))
                .filter(partition -> hasReplicaOn(move.destination(), partition)
                        && (!hasBegun || hasReplicaOn(move.source(), partition)))
                .filter(partition ->
                        decision.from().findReplicas(partition.id()).isEmpty()
                                || (prefersNewBroker(partition.replicas().assigned())
                                        ? decision.isOutdatedFor(partition, lost)
                                                || decision.hasUnobservedChange(partition)
                                        : directed.isOutdatedFor(partition, lost)))
                .map(partition -> describeReplicas(partition, "only old brokers, unless its topic is new"))
                .toList();
    }

    private static boolean hasReplicaOn(List<Integer> brokers, PartitionState partition) {
        return partition.replicas().assigned().stream().anyMatch(broker -> brokers.contains(broker.value()));
    }

    /** A move and its rollback each begin by making a broker of their destination the preferred leader. */
    private boolean prefersNewBroker(List<BrokerId> replicas) {
        return move.destination().contains(replicas.get(0).value());
    }

    private static Difference describeReplicas(PartitionState partition, String expected) {
        return new Difference(
                "partition " + partition.id(),
                "on brokers " + partition.replicas().assigned(),
                expected);
    }

    /** The run, or its rollback, would send the clients to these brokers. */
    List<Difference> findRetiredBrokers(List<Integer> brokers, String expected) {
        List<Integer> lost = LostNode.listBrokerIds(context.notes());
        return brokers.stream()
                .filter(id -> !lost.contains(id)
                        && view.findBroker(id).isEmpty()
                        && view.countReplicasOn(new BrokerId(id)) == 0)
                .map(id -> new Difference("broker " + id, "empty and down", expected))
                .toList();
    }

    List<Difference> findReturnedPartitions() {
        return view.partitions().stream()
                .filter(partition -> move.source()
                        .contains(partition.replicas().assigned().get(0).value()))
                .filter(partition -> decision.observed()
                        .findReplicas(partition.id())
                        .filter(this::prefersNewBroker)
                        .isPresent())
                .map(partition -> describeReplicas(partition, "a new broker first, unless its topic was recreated"))
                .toList();
    }

    List<Difference> findUnrecordedCordons() {
        List<Integer> recorded = LeftoverCordons.listBrokers(context.notes());
        List<BrokerId> brokers = move.source().stream()
                .filter(id -> view.findBroker(id).isPresent() && !recorded.contains(id))
                .map(BrokerId::new)
                .toList();
        return cluster.withAdmin(BrokerCordon::new).listCordoned(brokers).stream()
                .map(broker -> new Difference("broker " + broker, "cordoned", "no cordoned.log.dirs"))
                .toList();
    }

    List<Difference> findProbeTopic() {
        String name = NetworkProofSteps.nameProbeTopic(context.run());
        return view.hasTopic(name) ? List.of(new Difference("topic " + name, "present", "no probe topic")) : List.of();
    }

    List<Difference> findQuota() {
        return cluster.withAdmin(ClientMetricsQuota::new).isSetByConvoy()
                ? describeQuota("set", "none before the cutover")
                : List.of();
    }

    List<Difference> findMissingQuota() {
        return cluster.withAdmin(ClientMetricsQuota::new).isMissing()
                ? describeQuota("not set", NOT_REMOVED)
                : List.of();
    }

    private static List<Difference> describeQuota(String found, String expected) {
        return List.of(new Difference("the quota of the client id " + KafkaConnections.CLIENT_ID, found, expected));
    }

    /** A cutover may have followed once the old brokers are empty. */
    List<Difference> findPossibleCutover() {
        return move.source().stream().allMatch(id -> view.countReplicasOn(new BrokerId(id)) == 0)
                ? describeUnknownClients("the old brokers")
                : List.of();
    }

    static List<Difference> describeUnknownClients(String expected) {
        return List.of(new Difference("bootstrap.servers of the clients", "unknown", expected));
    }
}
