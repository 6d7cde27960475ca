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
 * One keyspace gives up replicas in one of two datacenters that the plan compares: in the old one after the point of no return, in the
 * new one in a rollback.
 *
 * @param compared the plan's first comparison of the keyspace
 * @param replicasLeft in the leaving datacenter after the step
 */
record ReplicaRemoval(String keyspace, String leaving, String staying, int replicasLeft, VerifyDatacenter compared) {

    /** Lists what the step removes according to the plan alone. */
    static List<ReplicaRemoval> listPlanned(Step step, Position position) {
        boolean isRollback = position.direction() == Direction.BACK;
        boolean changesReplicas =
                step instanceof SetReplication || step instanceof DetachCluster || step instanceof DeleteCluster;
        if (!changesReplicas
                || (!isRollback
                        && position.done(PointOfNoReturn.class).findAny().isEmpty())) {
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

    /** k8ssandra-operator changes the keyspaces that it manages when its K8ssandraCluster is detached or deleted. */
    private static Optional<Integer> findReplicasLeft(Step step, String keyspace, String datacenter) {
        if (step instanceof SetReplication change) {
            return change.keyspace().equals(keyspace)
                    ? Optional.of(change.replication().in(datacenter))
                    : Optional.empty();
        }
        return Keyspace.isKeptByOperators(keyspace) ? Optional.of(0) : Optional.empty();
    }

    private static boolean isFirst(VerifyDatacenter comparison) {
        return !comparison.again().orElse(false);
    }

    /**
     * Lists the removals that have not happened yet and that need a proof. A rollback needs none for a datacenter that was never
     * complete: it differs from its source anyway, and no client was sent there.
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

    /** Joins one property of the removals into a part of a loss's name. */
    static String joinNames(List<ReplicaRemoval> removals, Function<ReplicaRemoval, String> name) {
        return removals.stream().map(name).distinct().sorted().collect(Collectors.joining("+"));
    }

    /** Names what is lost with a node that is down: it cannot say what it holds. */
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

    /** Compares this keyspace alone, in full or as far as the marks require. */
    VerifyDatacenter toComparison(boolean isFull) {
        return new VerifyDatacenter(
                compared.datacenter(), compared.source(), List.of(keyspace), compared.percent(), Optional.of(!isFull));
    }
}
