package io.convoy.engine.cassandra.nodes;

import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.ring.SchemaReader;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.guard.StepPrecondition;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.Replication;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Holds back a step that would lower a replication factor that was raised after planning. A step sets a keyspace's
 * whole replication as it was planned. The keyspaces of Cassandra and K8ssandra are exempt, because the plan and the
 * operators change their factors on purpose.
 */
@Singleton
public final class RaisedReplicationPrecondition implements StepPrecondition {

    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(10);

    private final CassandraConnections connections;

    RaisedReplicationPrecondition(CassandraConnections connections) {
        this.connections = connections;
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        SetReplication step = position.getCurrentStep(SetReplication.class);
        return SchemaReader.readReplication(
                        connections.forCluster(context.cluster()).connectToAnyNode(), step.keyspace())
                .flatMap(current -> objectToFewerReplicas(step, current, context));
    }

    static Optional<Outcome> objectToFewerReplicas(SetReplication step, Replication current, StepContext context) {
        if (!isLowered(current, step.replication())) {
            return Optional.empty();
        }
        return StepObjections.raise(
                CassandraCode.REPLICATION_CHANGED,
                context,
                "The replication factor of keyspace " + step.keyspace() + " has been raised since planning, and this"
                        + " step would lower it again. Approve its amendment (convoy amend), or alter the"
                        + " keyspace by hand and override the step",
                List.of(StepObjection.waivable(
                        "replication-factor",
                        step.keyspace(),
                        "it would change from " + current + " to " + step.replication())),
                RECHECK_INTERVAL);
    }

    /** Returns whether a datacenter that keeps the keyspace would have fewer replicas. */
    private static boolean isLowered(Replication current, Replication planned) {
        return planned.factors().entrySet().stream()
                .anyMatch(factor -> factor.getValue() > 0
                        && factor.getValue() < current.factors().getOrDefault(factor.getKey(), 0));
    }
}
