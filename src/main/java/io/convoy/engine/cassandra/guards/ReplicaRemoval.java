package io.convoy.engine.cassandra.guards;

import io.convoy.engine.cassandra.baseline.WriteFlow;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.ring.DatacenterDependencies;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.migration.execution.notes.BegunDeletion;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.migration.plan.model.KubernetesStep.DeleteCluster;
import io.convoy.migration.plan.model.KubernetesStep.DetachCluster;
import io.convoy.migration.plan.model.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The removal of one keyspace's replicas from a datacenter: from the old one after the point of no return, or from the
 * new one in a rollback.
 *
 * @param replicasLeft the replication factor in the leaving datacenter after the step
 * @param initialComparison the plan's first step that compares the keyspace's rows between the two datacenters
 */
public record ReplicaRemoval(
        String keyspace,
        String leavingDatacenter,
        String remainingDatacenter,
        int replicasLeft,
        VerifyDatacenter initialComparison) {

    /**
     * Lists the keyspaces and datacenters from which the step removes replicas, according to the plan alone and without
     * reading the cluster.
     */
    public static List<ReplicaRemoval> listPlanned(Step step, Position position) {
        boolean isRollback = position.direction() == Direction.BACK;
        boolean changesReplicas =
                step instanceof SetReplication || step instanceof DetachCluster || step instanceof DeleteCluster;
        if (!changesReplicas
                || (!isRollback
                        && position.completedSteps(PointOfNoReturn.class)
                                .findAny()
                                .isEmpty())) {
            return List.of();
        }
        List<ReplicaRemoval> removals = new ArrayList<>();
        for (VerifyDatacenter initialComparison : PlanQueries.findSteps(position.plan(), VerifyDatacenter.class)
                .filter(ReplicaRemoval::isInitialComparison)
                .toList()) {
            String leavingDatacenter = isRollback ? initialComparison.datacenter() : initialComparison.source();
            String remainingDatacenter = isRollback ? initialComparison.source() : initialComparison.datacenter();
            for (String keyspace : listGuardedKeyspaces(initialComparison, step, position)) {
                findReplicasLeft(step, keyspace, leavingDatacenter)
                        .filter(remainingReplicas -> remainingReplicas
                                < PlanQueries.maxReplicationFactor(position.plan(), keyspace, leavingDatacenter))
                        .ifPresent(remainingReplicas -> removals.add(new ReplicaRemoval(
                                keyspace,
                                leavingDatacenter,
                                remainingDatacenter,
                                remainingReplicas,
                                initialComparison)));
            }
        }
        return removals;
    }

    /**
     * Returns the keyspace's replica count in the datacenter after the step, or empty if the step does not affect it.
     * k8ssandra-operator removes the replicas of the keyspaces that it manages when its K8ssandraCluster is detached or
     * deleted.
     */
    private static Optional<Integer> findReplicasLeft(Step step, String keyspace, String datacenter) {
        if (step instanceof SetReplication change) {
            return change.keyspace().equals(keyspace)
                    ? Optional.of(change.replication().replicasIn(datacenter))
                    : Optional.empty();
        }
        return Keyspace.isManagedByK8ssandra(keyspace) ? Optional.of(0) : Optional.empty();
    }

    private static boolean isInitialComparison(VerifyDatacenter comparison) {
        return comparison.purpose() != VerifyDatacenter.Purpose.REPEAT;
    }

    /**
     * Lists the replica removals that the step has yet to make and that first need a check that the remaining
     * datacenter has all data. A rollback removes a new datacenter without that check if its data was never verified.
     * Such a datacenter differs from the old one anyway, and no client was directed to it. No
     * record excuses the removal of the only copy, or one after a {@link SourceOutage}.
     */
    static List<ReplicaRemoval> listPending(
            Step step, Position position, StepContext context, GuardClusterAccess clusterAccess) {
        Position furthest = position.direction() == Direction.BACK
                ? new Position(position.plan(), clusterAccess.findFurthestStep(context.run()), Direction.FORWARD)
                : position;
        List<ReplicaRemoval> plannedRemovals = listPlanned(step, position).stream()
                .filter(removal -> !DatacenterDependencies.isLossAccepted(
                        context.notes(), removal.keyspace, removal.leavingDatacenter))
                .toList();
        if (plannedRemovals.isEmpty()) {
            return List.of();
        }
        GuardClusterAccess.ReplicaLayout layout = clusterAccess.readReplicaLayout(context.cluster());
        List<ReplicaRemoval> pending = plannedRemovals.stream()
                .filter(removal -> layout.hasNodes(removal.leavingDatacenter))
                .filter(removal ->
                        layout.countReplicas(removal.keyspace, removal.leavingDatacenter) > removal.replicasLeft)
                .toList();
        if (pending.stream()
                .anyMatch(removal ->
                        removal.removesOnlyCopy(layout) && !removal.mayHaveClients(furthest, context.notes()))) {
            // The cluster contradicts the record. Without the note, adding empty replicas would end the checks.
            context.notes().markIncomplete(context.now());
        }
        boolean hasBegun = BegunDeletion.exists(context.notes(), context.step());
        return pending.stream()
                .filter(removal -> removal.removesOnlyCopy(layout)
                        || (!hasBegun
                                && (removal.mayHaveClients(furthest, context.notes())
                                        || new SourceOutage(clusterAccess, layout, context).affects(removal))))
                .toList();
    }

    boolean removesOnlyCopy(GuardClusterAccess.ReplicaLayout layout) {
        return layout.countReplicas(keyspace, remainingDatacenter) == 0 || !layout.hasNodes(remainingDatacenter);
    }

    /**
     * Returns whether clients may have been directed to the new datacenter. This is the case once the run has passed
     * all steps that compare that datacenter's data with the old one for the first time.
     *
     * @param furthest the last step that the run has started
     */
    private boolean mayHaveClients(Position furthest, RunNotes notes) {
        ChangePlan plan = furthest.plan();
        return IntStream.range(0, plan.steps().size())
                .filter(index -> plan.steps().get(index).apply() instanceof VerifyDatacenter comparison
                        && comparison.datacenter().equals(initialComparison.datacenter())
                        && (comparison.purpose() == VerifyDatacenter.Purpose.AFTER_COPY
                                || (comparison.equals(initialComparison) && isBeforeCutover(plan, furthest.step()))))
                .allMatch(index -> furthest.mayHaveReached(index + 1, notes));
    }

    /**
     * Joins the distinct keyspace or datacenter names of the removals with {@code +}. The result is part of the
     * identifier that an operator must enter to accept the possible data loss from these removals.
     */
    static String joinNames(List<ReplicaRemoval> removals, Function<ReplicaRemoval, String> property) {
        return removals.stream().map(property).distinct().sorted().collect(Collectors.joining("+"));
    }

    /**
     * Describes the data that may be lost if replicas are removed while this node is down: writes that it holds and
     * that have not reached the remaining datacenter.
     */
    static StepObjection describeNodeLoss(Peer node) {
        return StepObjection.loss(
                "node",
                node.address(),
                "Writes that this node of " + node.datacenter()
                        + " acknowledged or kept as hints, and that have not reached the datacenter that stays.");
    }

    WriteFlow flow() {
        return new WriteFlow(leavingDatacenter, remainingDatacenter);
    }

    StepObjection describeLoss(String reason) {
        return DatacenterDependencies.keyspaceLoss(
                keyspace,
                leavingDatacenter,
                "Writes to " + keyspace + " that " + leavingDatacenter + " has and " + remainingDatacenter
                        + " lacks, if any. " + reason);
    }

    /** Clients may already use the datacenter while the keyspaces of a later amendment wait for their first comparison. */
    private static boolean isBeforeCutover(ChangePlan plan, int furthestStep) {
        return plan.steps().stream().limit(furthestStep + 1L).allMatch(step -> ClientGate.ofStep(step)
                .isEmpty());
    }

    /** A keyspace that an amendment takes in during the rollback has no comparison of its own, and gets that of its datacenter. */
    private static List<String> listGuardedKeyspaces(VerifyDatacenter comparison, Step step, Position position) {
        return position.direction() == Direction.BACK
                        && step instanceof SetReplication change
                        && !Keyspace.isSystem(change.keyspace())
                        && comparison.purpose() == VerifyDatacenter.Purpose.AFTER_COPY
                        && PlanQueries.findSteps(position.plan(), VerifyDatacenter.class)
                                .noneMatch(other -> other.keyspaces().contains(change.keyspace()))
                ? List.of(change.keyspace())
                : comparison.keyspaces();
    }
}
