package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.twoclusters.MirrorMakerReconciler;
import io.convoy.migration.execution.guard.StepPreparation;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.TopicSelection;
import io.convoy.migration.plan.model.TwoClusterStep;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Holds the translation of all groups until MirrorMaker has copied the ordered topics up to the consumers' stop. In a plan without applications,
 * a consumer may write any of them, and its next record would overtake those copies. A group that is up to date waits as long anyway.
 */
@Singleton
public final class ConsumerOutputCheck implements StepPreparation {
    private static final NoteKey<AwaitLastRecordsHandler.FirstEnds> KEY =
            new NoteKey<>("kafka/ends-at-consumer-stop", AwaitLastRecordsHandler.FirstEnds.class);

    private final KafkaConnections connections;
    private final MirrorMakerReconciler reconciler;

    ConsumerOutputCheck(KafkaConnections connections, MirrorMakerReconciler reconciler) {
        this.connections = connections;
        this.reconciler = reconciler;
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        if (position.findClientGate().isPresent()) {
            // After a cancelled downtime, the consumers stop at later offsets.
            context.notes().find(KEY).ifPresent(ends -> context.notes().remove(KEY));
            return Optional.empty();
        }
        return position.plan().steps().stream()
                .map(PlannedStep::apply)
                .filter(TwoClusterStep.AwaitLastRecords.class::isInstance)
                .map(TwoClusterStep.AwaitLastRecords.class::cast)
                .filter(step -> step.topics() != TopicSelection.STREAMS)
                .findFirst()
                .flatMap(step -> awaitCopies(step, context));
    }

    private Optional<Outcome> awaitCopies(TwoClusterStep.AwaitLastRecords ordered, StepContext context) {
        ClusterPair clusters = new LiveClusterPair(connections, reconciler, context);
        LastRecords records = new LastRecords(clusters, ordered.from(), ordered.to(), true, context);
        Map<PartitionId, LogSpan> logs =
                clusters.readConsumption(ordered.from()).selectLogs(records.listTopics(ordered.topics()));
        AwaitLastRecordsHandler.FirstEnds ends =
                context.notes().find(KEY).orElseGet(() -> AwaitLastRecordsHandler.FirstEnds.of(logs));
        context.notes().put(KEY, ends);
        List<StepObjection> outstanding = records.findUncopied(ends.limit(logs));
        return outstanding.isEmpty()
                ? Optional.empty()
                : Optional.of(AwaitLastRecordsHandler.waitFor(outstanding, ordered, clusters, context));
    }
}
