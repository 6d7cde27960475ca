package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep.AwaitQuiet;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/**
 * Waits until producers have stopped writing to the Kafka cluster in the step's datacenter, that is, until no
 * partition's end offset has changed for the duration {@code step.apart()}.
 */
@Singleton
class AwaitQuietHandler implements StatelessHandler<AwaitQuiet> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private final KafkaConnections connections;

    AwaitQuietHandler(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public Outcome advance(AwaitQuiet step, StepContext context) {
        Map<PartitionId, LogSpan> logs =
                connections.getTopicAdminForSide(context, step.datacenter()).readLogSpans();
        EndOffsets endOffsets = EndOffsets.observe(step.datacenter(), logs, Set.of(), context);
        Duration quietTime = endOffsets.quietDuration(context.now());
        if (quietTime.compareTo(step.apart()) >= 0) {
            return Outcome.done("The ends of all " + logs.size() + " partitions of " + step.datacenter()
                    + " have not changed for " + quietTime.toSeconds() + " s");
        }
        return endOffsets.warnOfLastingWrites(
                Progress.unmeasured(endOffsets.describeQuietTime(step.datacenter(), step.apart(), context.now())),
                POLL_INTERVAL,
                step.datacenter(),
                context);
    }
}
