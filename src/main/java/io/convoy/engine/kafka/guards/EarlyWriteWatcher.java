package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.offsets.OwnRecordScanner;
import io.convoy.engine.kafka.offsets.TopicOwnership;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.DueTimes;
import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;

/** Scans the copies for clients' own records from the first client gate on, and warns of writers that were not released. */
@Singleton
public final class EarlyWriteWatcher implements RunWatcher {

    private static final Duration RECHECK_INTERVAL = Duration.ofMinutes(1);

    private final ClusterContents.Factory clusters;

    EarlyWriteWatcher(KafkaConnections connections) {
        this.clusters = LiveClusterContents.createFactory(connections);
    }

    @Override
    public boolean hasWork(Position position, StepContext context) {
        return !TopicOwnership.load(context.notes()).all();
    }

    @Override
    public void read(Position position, StepContext context) {
        TwoClusterRun run = TwoClusterRun.of(position.plan()).orElseThrow();
        int partitions = new OwnRecordScanner(
                        run.toMirrorRoute(),
                        clusters.openSide(context, run.source()),
                        clusters.openSide(context, run.destination()),
                        context.notes())
                .scan(topic -> true);
        DueTimes.recordReading(EarlyWriteWatcher.class, partitions, context);
    }

    /** Without applications, processors move with the consumers, and Kafka Connect may write any topic. Both are planned. */
    @Override
    public Optional<Outcome> watch(Position position, StepContext context) {
        TwoClusterRun run = TwoClusterRun.of(position.plan()).orElseThrow();
        TopicOwnership ownership = TopicOwnership.load(context.notes());
        if (ownership.all() || ownership.ofApplications().isEmpty() || ownership.services()) {
            return Optional.empty();
        }
        return StepObjections.raise(
                KafkaCode.TOPIC_WRITTEN_EARLY,
                context,
                "Clients write to " + run.destination() + " before their release, and readers in " + run.source()
                        + " do not get these records",
                ownership.listWrittenTopics().stream()
                        .filter(topic -> !ownership.isReleasedByApplication(topic))
                        .map(topic -> StepObjection.waivable(
                                "early-write", topic, "holds records that are not copies of " + run.source()))
                        .toList(),
                RECHECK_INTERVAL);
    }
}
