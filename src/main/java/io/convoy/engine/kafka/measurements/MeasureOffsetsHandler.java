package io.convoy.engine.kafka.measurements;

import io.convoy.engine.kafka.clients.NonIdempotentWrites;
import io.convoy.engine.kafka.clients.ProducerReader;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.inventory.model.ExistingTarget;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KafkaStep.MeasureOffsets;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;

/**
 * Records the offsets and in-sync replicas of a Kafka cluster for the run's report, before or after the migration. The
 * step only reports: no measured value ever stops the run.
 *
 * <p>The measurement before the migration is the baseline, which is stored with the run and compared with the later
 * one. A step names datacenters only if data moves between two clusters, and then measures the cluster in each. Blind
 * spots are sentences in the report that state what the measurement cannot detect.
 */
@Singleton
public class MeasureOffsetsHandler implements StatelessHandler<MeasureOffsets> {

    private static final NoteKey<OffsetSnapshot> BASELINE_KEY = new NoteKey<>("kafka-offsets", OffsetSnapshot.class);
    private static final String SHARED_CLUSTER_NAME = "the cluster";

    private static final List<String> TWO_CLUSTER_BLIND_SPOTS =
            List.of("Whether a record of one cluster is in the other: the offsets of two clusters cannot be compared.");

    private final KafkaConnections connections;

    public MeasureOffsetsHandler(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public Outcome advance(MeasureOffsets step, StepContext context) {
        if (step.datacenters().isEmpty()) {
            TopicAndGroupAdmin admin = connections.getTopicAdmin(context.cluster());
            return new Outcome.Done(measureCluster(step, SHARED_CLUSTER_NAME, admin, context));
        }
        return new Outcome.Done(step.datacenters().stream()
                .flatMap(name ->
                        measureCluster(step, name, connections.getTopicAdminForSide(context, name), context).stream())
                .toList());
    }

    private static List<String> measureCluster(
            MeasureOffsets step, String cluster, TopicAndGroupAdmin admin, StepContext context) {
        OffsetReader reader = admin.withAdmin(OffsetReader::new);
        OffsetSnapshot snapshot = admin.isPart() || ExistingTarget.isAt(context.cluster(), cluster)
                ? reader.read(
                        admin.listTopics().stream().map(TopicDefinition::name).toList(),
                        admin.listConsumerGroups().stream()
                                .map(GroupState::name)
                                .toList(),
                        context.now())
                : reader.read(context.now());
        RunNotes notes = context.notes();
        if (step.baseline()) {
            notes.put(BASELINE_KEY.child(cluster), snapshot);
            notes.putMeasurement("topics/" + cluster, OffsetComparison.describeBaseline(cluster, snapshot));
            return List.of(OffsetComparison.describeSize(cluster, snapshot));
        }
        OffsetComparison comparison = new OffsetComparison(cluster, notes.find(BASELINE_KEY.child(cluster)), snapshot);
        List<String> blindSpots = step.datacenters().isEmpty() ? describeAcks(admin, context) : TWO_CLUSTER_BLIND_SPOTS;
        notes.putMeasurement("topics/" + cluster, comparison.measureTopics(blindSpots));
        notes.putMeasurement("groups/" + cluster, comparison.measureGroups());
        return comparison.summarize();
    }

    /**
     * Describes what the offset measurement cannot detect about producers that may use {@code acks=1} or {@code
     * acks=0}, such as records lost at a leader change.
     */
    private static List<String> describeAcks(TopicAndGroupAdmin admin, StepContext context) {
        NonIdempotentWrites writes = admin.withAdmin(ProducerReader::new)
                .tryFindNonIdempotentWrites(context.now())
                .withoutCanaryOf(context.cluster());
        List<String> sentences =
                new ArrayList<>(List.of("Records of producers with acks=1 or acks=0 that were lost when a"
                        + " leader changed. Later records reuse their offsets."));
        if (!writes.topics().isEmpty()) {
            sentences.add("The acks of the producers without idempotence that wrote in the last hour to "
                    + MigrationBlocker.abbreviateList(writes.topics()) + ".");
        }
        writes.failure()
                .ifPresent(reason -> sentences.add("Which topics have producers without idempotence: " + reason + "."));
        return sentences;
    }
}
