package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.offsets.OwnRecordScanner;
import io.convoy.engine.kafka.offsets.TopicOwnership;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Scans the copies for clients' own records from the first client gate on, and warns of writers that were not released. */
@Singleton
final class EarlyWriteWatcher implements RunWatcher {

    private static final NoteKey<NextScan> KEY = new NoteKey<>("kafka/next-own-record-scan", NextScan.class);
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final Duration INTERVAL_PER_PARTITION = Duration.ofMillis(20);

    private final ClusterContents.Factory clusters;

    record NextScan(Instant at) {}

    EarlyWriteWatcher(KafkaConnections connections) {
        this.clusters = LiveClusterContents.createFactory(connections);
    }

    @Override
    public Optional<Outcome> watch(Position position, StepContext context) {
        return TwoClusterRun.of(position.plan())
                .filter(run -> run.isMirrored()
                        && position.direction() == RunState.Direction.FORWARD
                        && position.plan().steps().stream()
                                .limit(position.step() + 1L)
                                .anyMatch(step -> ClientGate.ofStep(step).isPresent())
                        && !TopicOwnership.load(context.notes()).all())
                .flatMap(run -> {
                    scanIfDue(run, position, context);
                    return warn(run, context);
                });
    }

    private void scanIfDue(TwoClusterRun run, Position position, StepContext context) {
        if (context.notes()
                .find(KEY)
                .filter(next -> context.now().isBefore(next.at()))
                .isPresent()) {
            return;
        }
        Instant next = context.now().plus(INTERVAL);
        context.notes().put(KEY, new NextScan(next));
        ClusterContents destination = clusters.openSide(context, run.destination());
        // Another cluster at the same address would make the run forget what it has found.
        if (MirrorWatcher.listPlannedIds(position)
                .anyMatch(destination.readBrokers().clusterId()::equals)) {
            int partitions = new OwnRecordScanner(
                            run.toMirrorRoute(), clusters.openSide(context, run.source()), destination, context.notes())
                    .scan(topic -> true);
            context.notes().put(KEY, new NextScan(next.plus(INTERVAL_PER_PARTITION.multipliedBy(partitions))));
        }
    }

    /** Without applications, processors move with the consumers, and Kafka Connect may write any topic. Both are planned. */
    private static Optional<Outcome> warn(TwoClusterRun run, StepContext context) {
        TopicOwnership ownership = TopicOwnership.load(context.notes());
        if (ownership.ofApplications().isEmpty() || ownership.services()) {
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
                INTERVAL);
    }
}
