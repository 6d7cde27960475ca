package io.convoy.engine.kafka.brokers;

import io.convoy.engine.kafka.clients.ClientMetricsQuota;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.LiveCluster;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.network.ProbeTopic;
import io.convoy.engine.kafka.partitions.AssignmentDecisions;
import io.convoy.engine.kafka.placement.AssignmentDecision;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.guard.RestoreProbe;
import io.convoy.migration.execution.notes.LostNode;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.KafkaStep;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.Provisioner;
import io.convoy.migration.provision.ProvisionerSelector;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Detects the effects of steps that a restored run of a shared cluster has no record of. Its rollback would leave them
 * behind, and its move would take the extra replicas of a moving partition for the topic's replication factor.
 */
@Singleton
final class SharedClusterRestoreProbe implements RestoreProbe {

    private final KafkaConnections connections;
    private final AssignmentDecisions decisions;
    private final ProvisionerSelector provisioners;

    SharedClusterRestoreProbe(
            KafkaConnections connections, AssignmentDecisions decisions, ProvisionerSelector provisioners) {
        this.connections = connections;
        this.decisions = decisions;
        this.provisioners = provisioners;
    }

    @Override
    public List<Difference> findLaterProgress(Position position, StepContext context) {
        Optional<KafkaStep.MovePartitions> move =
                position.allSteps(KafkaStep.MovePartitions.class).findFirst();
        if (move.isEmpty()) {
            return List.of();
        }
        LiveCluster cluster = connections.getCluster(context.cluster());
        KafkaView view = cluster.readState();

        List<Difference> differences = new ArrayList<>(findUnrecordedMoves(move.get(), view, context));
        if (position.completedSteps(GeneralStep.PointOfNoReturn.class).findAny().isEmpty()) {
            differences.addAll(findRetiredBrokers(
                    move.get().source(), "that it runs until the point of no return", view, context));
            if (position.direction() == RunState.Direction.FORWARD) {
                // Unlike the finished step, its undo follows amendments.
                position.plan().steps().stream()
                        .limit(position.step())
                        .flatMap(step -> step.undo().step().stream())
                        .filter(GeneralStep.RetireNodes.class::isInstance)
                        .map(GeneralStep.RetireNodes.class::cast)
                        .forEach(undo -> differences.addAll(findRemovedNodes(undo, context)));
            }
        }
        if (position.direction() == RunState.Direction.FORWARD
                && position.completedSteps(KafkaStep.JoinBrokers.class)
                        .findAny()
                        .isPresent()) {
            differences.addAll(
                    findRetiredBrokers(move.get().destination(), "that no rollback has removed it", view, context));
        }
        position.laterSteps(GeneralStep.ProvisionNodes.class)
                .forEach(step -> differences.addAll(findStartedNodes(step, context.cluster())));
        if (position.laterSteps(KafkaStep.ProveReplication.class).findAny().isPresent()
                && view.hasTopic(ProbeTopic.nameFor(context.run()))) {
            differences.add(new Difference("topic " + ProbeTopic.nameFor(context.run()), "present", "no probe topic"));
        }
        if (position.laterSteps(KafkaStep.NameClients.class).anyMatch(KafkaStep.NameClients::named)
                && cluster.withAdmin(ClientMetricsQuota::new).isSetByConvoy()) {
            differences.add(new Difference(
                    "the quota of the client id " + KafkaConnections.CLIENT_ID, "set", "none before the cutover"));
        }
        if (mayHaveMovedClientsUnseen(position, move.get(), view)) {
            differences.add(new Difference("bootstrap.servers of the clients", "unknown", "the old brokers"));
        }
        return differences;
    }

    /** A plan without JMX sets no quota, so its cutover leaves no trace. It may have followed once the old brokers are empty. */
    private static boolean mayHaveMovedClientsUnseen(Position position, KafkaStep.MovePartitions move, KafkaView view) {
        return position.allSteps(KafkaStep.NameClients.class).findAny().isEmpty()
                && position.laterSteps(KafkaStep.LeaveClients.class).findAny().isPresent()
                && move.source().stream().allMatch(id -> view.countReplicasOn(new BrokerId(id)) == 0);
    }

    /**
     * A move begins by making a new broker the preferred leader. A new topic can have one too, so once the run has recorded its
     * assignment, only partitions that are on both sides are reported. The record does not cover a topic that was recreated or
     * reassigned since.
     */
    private List<Difference> findUnrecordedMoves(KafkaStep.MovePartitions move, KafkaView view, StepContext context) {
        AssignmentDecision decision = decisions.load(context.run());
        Set<BrokerId> lost = LostNode.listBrokerIds(context.notes()).stream()
                .map(BrokerId::new)
                .collect(Collectors.toSet());
        boolean hasBegun = !decision.equals(AssignmentDecision.NONE);
        return view.partitions().stream()
                .filter(partition -> !partition.id().topic().equals(ProbeTopic.nameFor(context.run())))
                .filter(partition ->
                        decision.from().findReplicas(partition.id()).isEmpty()
                                || decision.isOutdatedFor(partition, lost)
                                || decision.hasUnobservedChange(partition))
                .filter(partition -> move.destination()
                        .contains(partition.replicas().assigned().get(0).value()))
                .filter(partition -> !hasBegun
                        || partition.replicas().assigned().stream()
                                .anyMatch(broker -> move.source().contains(broker.value())))
                .map(partition -> new Difference(
                        "partition " + partition.id(),
                        "on brokers " + partition.replicas().assigned(),
                        "an old broker first, unless its topic is new"))
                .toList();
    }

    /** The run, or its rollback, would send the clients to these brokers. */
    private static List<Difference> findRetiredBrokers(
            List<Integer> brokers, String expected, KafkaView view, StepContext context) {
        List<Integer> lost = LostNode.listBrokerIds(context.notes());
        return brokers.stream()
                .filter(id -> !lost.contains(id)
                        && view.findBroker(id).isEmpty()
                        && view.countReplicasOn(new BrokerId(id)) == 0)
                .map(id -> new Difference("broker " + id, "empty and down", expected))
                .toList();
    }

    /** A node that is merely down suggests a rollback only if none of the others runs either. */
    private List<Difference> findRemovedNodes(GeneralStep.RetireNodes undo, StepContext context) {
        Provisioner provisioner = provisioners.provisionerFor(context.cluster());
        Map<String, ProvisionState> states = new TreeMap<>();
        undo.nodes().stream()
                .filter(node -> node.address().isPresent() && !LostNode.isLost(context.notes(), node))
                .forEach(node ->
                        states.put(node.name(), provisioner.readState(NodeOrder.of(context.cluster(), undo, node))));
        boolean isAnyRunning = states.values().stream().anyMatch(ProvisionState.Present.class::isInstance);
        return states.entrySet().stream()
                .filter(node -> !isAnyRunning || node.getValue() instanceof ProvisionState.Absent)
                .map(node ->
                        new Difference("node " + node.getKey(), "not seen running", "that no rollback has removed it"))
                .toList();
    }

    private List<Difference> findStartedNodes(GeneralStep.ProvisionNodes step, Cluster cluster) {
        Provisioner provisioner = provisioners.provisionerFor(cluster);
        List<Difference> differences = new ArrayList<>();
        for (PlannedNode node : step.nodes()) {
            ProvisionState state = provisioner.readState(NodeOrder.of(cluster, step, node));
            if (state instanceof ProvisionState.Present || state instanceof ProvisionState.Underway) {
                differences.add(new Difference("node " + node.name(), "running or starting", "no such node"));
            } else if (state instanceof ProvisionState.Failed) {
                differences.add(new Difference("node " + node.name(), "in an unknown state", "no such node"));
            }
        }
        return differences;
    }
}
