package io.convoy.cassandra.guards;

import io.convoy.cassandra.model.Keyspace;
import io.convoy.cassandra.ring.DatacenterUse;
import io.convoy.cassandra.ring.Peer;
import io.convoy.execution.notes.BegunDeletion;
import io.convoy.execution.notes.StepObjection;
import io.convoy.execution.run.Position;
import io.convoy.execution.run.RunState.Direction;
import io.convoy.execution.run.StepContext;
import io.convoy.plan.model.CassandraStep.SetReplication;
import io.convoy.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.plan.model.KubernetesStep.DeleteCluster;
import io.convoy.plan.model.KubernetesStep.DetachCluster;
import io.convoy.plan.model.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The removal of one keyspace's replicas from one of two datacenters that the plan compares: from the old one after the
 * point of no return, or from the new one in a rollback.
 *
 * @param replicasLeft the number of replicas in the leaving datacenter after the step
 * @param initialComparison the plan's first comparison of the keyspace
 */
record ReplicaRemoval(String keyspace, String leaving, String staying, int replicasLeft, VerifyDatacenter compared) {

    /** Lists the removals of a step according to the plan alone, without reading the cluster. */
    static List<ReplicaRemoval> listPlanned(Step step, Position position) {
        boolean isRollback = position.direction() == Direction.BACK;
        boolean changesReplicas =
                step instanceof SetReplication || step instanceof DetachCluster || step instanceof DeleteCluster;
        if (!changesReplicas
                || (!isRollback
                        && position.completedSteps(PointOfNoReturn.class).findAny().isEmpty())) {
            return List.of();
        }
        List<ReplicaRemoval> removals = new ArrayList<>();
        for (VerifyDatacenter compared : PlanQueries.find(position.plan(), VerifyDatacenter.class)
                .filter(ReplicaRemoval::isFirst)
                .toList()) {
            String leaving = isRollback ? compared.datacenter() : compared.source();
            String staying = isRollback ? compared.source() : compared.datacenter();
            for (String keyspace : compared.keyspaces()) {
                findReplicasLeft(step, keyspace, leaving)
                        .filter(left -> left < PlanQueries.countMostReplicas(position.plan(), keyspace, leaving))
                        .ifPresent(
                                left -> removals.add(new ReplicaRemoval(keyspace, leaving, staying, left, compared)));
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
        return Keyspace.isKeptByOperators(keyspace) ? Optional.of(0) : Optional.empty();
    }

    private static boolean isFirst(VerifyDatacenter comparison) {
        return !comparison.again().orElse(false);
    }

    /**
     * Lists the removals that have not happened yet and that need a proof. A rollback needs none for a datacenter that
     * was never verified: it differs from its source anyway, and no client was directed there.
     */
    static List<ReplicaRemoval> listPending(Step step, Position position, StepContext context, ClusterProofs proofs) {
        int furthest =
                position.direction() == Direction.BACK ? proofs.findFurthestStep(context.run()) : position.step();
        List<ReplicaRemoval> planned = listPlanned(step, position).stream()
                .filter(removal -> removal.wasOpenedToClients(position.plan(), furthest))
                .filter(removal -> !DatacenterUse.isAccepted(context.notes(), removal.keyspace, removal.leaving))
                .toList();
        if (planned.isEmpty() || BegunDeletion.exists(context.notes(), context.step())) {
            return List.of();
        }
        ClusterProofs.Placement placement = proofs.readPlacement(context.cluster());
        return planned.stream()
                .filter(removal -> placement.hasNodes(removal.leaving))
                .filter(removal -> placement.countReplicas(removal.keyspace, removal.leaving) > removal.replicasLeft)
                .toList();
    }

    private boolean wasOpenedToClients(ChangePlan plan, int furthest) {
        return PlanQueries.findFrom(plan, furthest, VerifyDatacenter.class)
                .noneMatch(comparison ->
                        isFirst(comparison) && comparison.datacenter().equals(compared.datacenter()));
    }

    /** Joins the distinct values of one property of the removals with {@code +}, for use in the name of a loss. */
    static String joinNames(List<ReplicaRemoval> removals, Function<ReplicaRemoval, String> name) {
        return removals.stream().map(name).distinct().sorted().collect(Collectors.joining("+"));
    }

    /** Returns the objection for a node that is down and so cannot report which writes it holds. */
    static StepObjection nodeLoss(Peer node) {
        return StepObjection.loss(
                "node",
                node.address(),
                "Writes that this node of " + node.datacenter()
                        + " acknowledged or kept as hints, and that have not reached the datacenter that stays.");
    }

    StepObjection loss(String reason) {
        return DatacenterUse.keyspaceLoss(
                keyspace,
                leaving,
                "Writes to " + keyspace + " that " + leaving + " has and " + staying + " lacks. " + reason);
    }

    /**
     * Returns a comparison of this keyspace alone: a full one, or one that is limited to what lost hints and restarts
     * require.
     */
    VerifyDatacenter toComparison(boolean isFull) {
        return new VerifyDatacenter(
                compared.datacenter(), compared.source(), List.of(keyspace), compared.percent(), Optional.of(!isFull));
    }
}
