package io.convoy.engine.kafka.brokers;

import io.convoy.engine.kafka.brokers.StepEffect.Signs;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.LiveCluster;
import io.convoy.engine.kafka.partitions.AssignmentDecisions;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.guard.RestoreProbe;
import io.convoy.migration.execution.notes.LostNode;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.KafkaStep;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.Provisioner;
import io.convoy.migration.provision.ProvisionerSelector;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Compares a restored run of a shared cluster with the {@link StepEffect} of each step, and with its recorded assignment. The
 * run would otherwise leave forgotten changes behind, rely on undone ones, or take the extra replicas of a moving partition for
 * the topic's replication factor. Voters and running reassignments are compared by {@link KafkaChangeProbe}.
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
        ClusterSigns signs =
                new ClusterSigns(cluster, cluster.readState(), move.get(), decisions.load(context.run()), context);

        List<Difference> differences = new ArrayList<>(signs.findUnrecordedMoves());
        for (StepEffect effect : listEffects(position, signs, context)) {
            differences.addAll(effect.findContradictions(position.step(), position.direction()));
        }
        return differences;
    }

    private List<StepEffect> listEffects(Position position, ClusterSigns signs, StepContext context) {
        List<PlannedStep> steps = position.plan().steps();
        int end = steps.size();
        int pointOfNoReturn = findIndexes(steps, GeneralStep.PointOfNoReturn.class)
                .findFirst()
                .orElse(end);
        List<StepEffect> effects = new ArrayList<>();

        effects.add(new StepEffect(
                pointOfNoReturn + 1,
                end,
                () -> signs.findRetiredBrokers(signs.move().source(), "that it runs until the point of no return"),
                Signs.NONE));
        findIndexes(steps, GeneralStep.ProvisionNodes.class)
                .mapToObj(index -> toNodesEffect(steps.get(index), index, pointOfNoReturn, context))
                .forEach(effects::add);
        effects.addAll(effectOf(
                steps,
                KafkaStep.JoinBrokers.class,
                end,
                Signs.NONE,
                () -> signs.findRetiredBrokers(signs.move().destination(), ClusterSigns.NOT_REMOVED)));
        effects.addAll(effectOf(steps, KafkaStep.ProveReplication.class, end, signs::findProbeTopic, Signs.NONE));
        effects.addAll(effectOf(steps, KafkaStep.DeleteProbeTopic.class, end, Signs.NONE, signs::findProbeTopic));
        effects.addAll(effectOf(
                steps,
                KafkaStep.MovePartitions.class,
                end,
                signs::findUnrecordedCordons,
                signs::findReturnedPartitions));
        effects.addAll(effectOf(
                steps, KafkaStep.NameClients.class, pointOfNoReturn, signs::findQuota, signs::findMissingQuota));
        if (position.allSteps(KafkaStep.NameClients.class).findAny().isEmpty()) {
            // Without JMX, neither the cutover nor its undo leaves a trace.
            effects.addAll(effectOf(
                    steps,
                    KafkaStep.LeaveClients.class,
                    pointOfNoReturn,
                    signs::findPossibleCutover,
                    () -> ClusterSigns.describeUnknownClients("the new brokers")));
        }
        return effects;
    }

    /** Lists the effect of the first such step, if the plan has one. Amendments may repeat the step later. */
    private static List<StepEffect> effectOf(
            List<PlannedStep> steps, Class<? extends Step> type, int lastStep, Signs ofPresence, Signs ofAbsence) {
        return findIndexes(steps, type)
                .limit(1)
                .mapToObj(index -> new StepEffect(index, lastStep, ofPresence, ofAbsence))
                .toList();
    }

    private static IntStream findIndexes(List<PlannedStep> steps, Class<? extends Step> type) {
        return IntStream.range(0, steps.size())
                .filter(index -> type.isInstance(steps.get(index).apply()));
    }

    /** The nodes that must be present come from the undo, which follows amendments, unlike the finished step. */
    private StepEffect toNodesEffect(PlannedStep planned, int index, int lastStep, StepContext context) {
        return new StepEffect(
                index,
                lastStep,
                () -> findStartedNodes((GeneralStep.ProvisionNodes) planned.apply(), context.cluster()),
                () -> planned.undo().step().orElse(null) instanceof GeneralStep.RetireNodes undo
                        ? findRemovedNodes(undo, context)
                        : List.of());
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
                .map(node -> new Difference("node " + node.getKey(), "not seen running", ClusterSigns.NOT_REMOVED))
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
