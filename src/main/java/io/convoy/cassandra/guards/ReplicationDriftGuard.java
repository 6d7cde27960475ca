package io.convoy.cassandra.guards;

import io.convoy.cassandra.planning.PlanFacts;
import io.convoy.execution.guard.DeletionGuard;
import io.convoy.execution.guard.StepObjections;
import io.convoy.execution.notes.StepObjection;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Position;
import io.convoy.execution.run.StepContext;
import io.convoy.plan.model.CassandraStep.SetReplication;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.Replication;
import io.convoy.plan.model.Step;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Prevents a step from overwriting a replication change that was made outside the run, because replicas that the plan
 * does not know would be removed without a comparison. It also refuses a change to or from SimpleStrategy while new
 * nodes are in the ring.
 */
@Singleton
final class ReplicationDriftGuard implements DeletionGuard {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private final ClusterProofs proofs;

    ReplicationDriftGuard(ClusterProofs proofs) {
        this.proofs = proofs;
    }

    @Override
    public Optional<StepObjection> findRisk(Step step, Position position) {
        return step instanceof SetReplication change ? Optional.of(loss(change)) : Optional.empty();
    }

    private static StepObjection loss(SetReplication change) {
        return StepObjection.loss(
                "replicas",
                change.keyspace(),
                "Rows of " + change.keyspace() + " that are only on nodes which are no replicas under "
                        + change.replication() + ".");
    }

    @Override
    public Optional<Outcome> check(Step step, Position position, StepContext context) {
        SetReplication change = (SetReplication) step;
        ClusterProofs.Placement placement = proofs.readPlacement(context.cluster());
        return Optional.ofNullable(placement.keyspaces().get(change.keyspace()))
                .filter(current -> isUnforeseen(change, current, placement, position.plan()))
                .flatMap(current -> StepObjections.raise(
                        context,
                        "Keyspace " + change.keyspace() + " is replicated as " + current + ". Changing it to "
                                + change.replication()
                                + " now would remove replicas that the plan has not compared. Repair the keyspace and make the change by hand",
                        List.of(loss(change)),
                        POLL_INTERVAL));
    }

    private static boolean isUnforeseen(
            SetReplication change, Replication current, ClusterProofs.Placement placement, ChangePlan plan) {
        if (!current.strategy().equals(change.replication().strategy())) {
            return PlanQueries.listNewDatacenters(plan).stream().anyMatch(placement::hasNodes);
        }
        boolean isAsFound =
                current.toString().equals(PlanFacts.replications(plan.facts()).get(change.keyspace()));
        return !isAsFound
                && current.factors().keySet().stream()
                        .filter(placement::hasNodes)
                        .anyMatch(datacenter -> current.replicasIn(datacenter)
                                > PlanQueries.countMostReplicas(plan, change.keyspace(), datacenter));
    }
}
