package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.OffsetsRetention;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.offsets.IdleMovedGroups;
import io.convoy.engine.kafka.twoclusters.GroupWaivers;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.guard.StepPrecondition;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.provision.ProvisionerSelector;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;

/**
 * Keeps the source of a MirrorMaker move while a moved group is idle and the destination deletes offsets sooner. Convoy
 * renews them only until the run ends, so a job that was safe in the source could lose its position.
 */
@Singleton
public final class ExpiringOffsetsCheck implements StepPrecondition {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(30);

    private final KafkaConnections connections;
    private final ClusterTeardownCheck teardown;

    ExpiringOffsetsCheck(KafkaConnections connections, ProvisionerSelector provisioners) {
        this.connections = connections;
        this.teardown = new ClusterTeardownCheck(provisioners);
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        TwoClusterRun run = TwoClusterRun.of(position.plan()).orElseThrow();
        // After the proof, the source may have stopped.
        if (teardown.hasBegun(position.getCurrentStep(Step.class), run.source(), context)) {
            return Optional.empty();
        }
        TopicAndGroupAdmin destination = connections.getTopicAdminForSide(context, run.destination());
        long minutes = OffsetsRetention.readMinutes(destination);
        long sourceMinutes = OffsetsRetention.readMinutes(connections.getTopicAdminForSide(context, run.source()));
        if (minutes >= sourceMinutes) {
            return Optional.empty();
        }
        return StepObjections.raise(
                KafkaCode.GROUPS_NOT_READY,
                context,
                "The offsets of idle groups may expire after the run, because " + OffsetsRetention.KEY + " is "
                        + minutes + " in "
                        + run.destination() + " and " + sourceMinutes + " in " + run.source()
                        + ". Let the groups read, or raise the setting",
                new IdleMovedGroups(destination, context)
                        .listNames().stream()
                                .map(group -> GroupWaivers.toObjection(group, "is idle in " + run.destination()))
                                .toList(),
                POLL_INTERVAL);
    }
}
