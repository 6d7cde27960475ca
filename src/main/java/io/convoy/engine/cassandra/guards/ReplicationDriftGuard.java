package io.convoy.engine.cassandra.guards;

import io.convoy.common.base.Deletable;
import io.convoy.engine.cassandra.planning.PlanFacts;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.guard.DeletionGuard;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Replication;
import io.convoy.migration.plan.model.Step;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Prevents a step from overwriting a change to a keyspace's replication that was made outside the run. If that change
 * added replicas, the step would remove them without checking that other nodes have their data. The guard also refuses
 * a change to or from SimpleStrategy while new nodes are in the ring.
 */
@Singleton
public final class ReplicationDriftGuard implements DeletionGuard {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private final GuardClusterAccess clusterAccess;

    ReplicationDriftGuard(GuardClusterAccess clusterAccess) {
        this.clusterAccess = clusterAccess;
    }

    @Override
    public StepObjection describeRisk(Step step, Position position) {
        return describeLoss((SetReplication) step);
    }

    @Override
    public boolean covers(Deletable subject, Step step, Position position) {
        return subject instanceof Deletable.Replicas replicas
                && replicas.keyspace().equals(((SetReplication) step).keyspace());
    }

    private static StepObjection describeLoss(SetReplication change) {
        return StepObjection.loss(
                "replicas",
                change.keyspace(),
                "Rows of " + change.keyspace() + " that are only on nodes which are no replicas under "
                        + change.replication() + ".");
    }

    @Override
    public Optional<Outcome> check(Step step, Position position, StepContext context) {
        SetReplication change = (SetReplication) step;
        GuardClusterAccess.ReplicaLayout layout = clusterAccess.readReplicaLayout(context.cluster());
        return Optional.ofNullable(layout.keyspaces().get(change.keyspace()))
                .filter(currentReplication ->
                        isUnplannedReplication(change, currentReplication, layout, position.plan()))
                .flatMap(currentReplication -> StepObjections.raise(
                        CassandraCode.REPLICATION_CHANGED,
                        context,
                        "Keyspace " + change.keyspace() + " is replicated as " + currentReplication
                                + ". Changing it to "
                                + change.replication()
                                + " now would remove replicas that the plan has not compared. Approve its amendment (convoy amend), or repair the keyspace and make the change by hand",
                        List.of(describeLoss(change)),
                        POLL_INTERVAL));
    }

    /**
     * Returns whether the step must not overwrite the keyspace's current replication.
     *
     * <ul>
     *   <li>If the step would change the replication strategy, the result is true once nodes of a new datacenter have
     *       joined the ring.
     *   <li>Otherwise the result is true if the replication has changed since planning and now has more replicas in a
     *       datacenter than any step of the plan sets there.
     * </ul>
     */
    private static boolean isUnplannedReplication(
            SetReplication change,
            Replication currentReplication,
            GuardClusterAccess.ReplicaLayout layout,
            ChangePlan plan) {
        if (!currentReplication.strategy().equals(change.replication().strategy())) {
            return PlanQueries.listNewDatacenters(plan).stream().anyMatch(layout::hasNodes);
        }
        boolean matchesPlanFacts = currentReplication
                .toString()
                .equals(PlanFacts.extractReplications(plan.facts()).get(change.keyspace()));
        return !matchesPlanFacts
                && currentReplication.factors().keySet().stream()
                        .filter(layout::hasNodes)
                        .anyMatch(datacenter -> currentReplication.replicasIn(datacenter)
                                > PlanQueries.maxReplicationFactor(plan, change.keyspace(), datacenter));
    }
}
