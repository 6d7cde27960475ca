package io.convoy.engine.kafka.twoclusters;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.common.base.StepId;
import io.convoy.common.base.TestProofs;
import io.convoy.engine.kafka.connection.KafkaRig;
import io.convoy.engine.kafka.connection.MirrorStateReader;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.guards.PlanPosition;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.offsets.LateGroupTask;
import io.convoy.migration.execution.notes.GateBriefing;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.TwoClusterStep.TranslateGroups;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Groups whose offsets MirrorMaker itself translates wrongly or not at all, on two real clusters. */
record ExactOffsetScenarios(KafkaRig rig) {
    private static final TextRecords SOURCE = new TextRecords(KafkaClusterPair.SOURCE);
    private static final TextRecords DESTINATION = new TextRecords(KafkaClusterPair.DESTINATION);
    private static final String GROUP = "mixed";
    private static final TopicPartition LAGGING = new TopicPartition(GROUP, 0);
    private static final TopicPartition IDENTICAL = new TopicPartition(GROUP, 1);
    private static final TopicPartition EMPTIED = new TopicPartition(GROUP, 2);
    private static final TopicPartition EMPTY = new TopicPartition(GROUP, 3);
    private static final TopicPartition COMPACTED = new TopicPartition("state", 0);

    static void fillSource() throws Exception {
        KafkaClusterPair.createTopic(GROUP, 4, Map.of());
        KafkaClusterPair.createTopic(COMPACTED.topic(), 1, Map.of("cleanup.policy", "compact"));
        long time = System.currentTimeMillis();
        try (KafkaProducer<String, String> producer = SOURCE.createProducer(GROUP)) {
            for (int round = 0; round < 6; round++) {
                TextRecords.write(
                        producer,
                        round % 2 == 0,
                        Stream.concat(
                                numbers(LAGGING, round * 3_000, 3_000),
                                Stream.generate(() ->
                                                new ProducerRecord<>(GROUP, IDENTICAL.partition(), time, "key", "same"))
                                        .limit(1_500)));
            }
            TextRecords.write(producer, true, Stream.concat(numbers(EMPTIED, 0, 50), numbers(COMPACTED, 0, 10)));
            TextRecords.write(producer, true, numbers(COMPACTED, 10, 5));
        }
        SOURCE.commit(
                GROUP,
                Map.of(
                        LAGGING,
                        new OffsetAndMetadata(7_000, "stream time"),
                        IDENTICAL,
                        new OffsetAndMetadata(3_500),
                        EMPTIED,
                        new OffsetAndMetadata(50)));
        SOURCE.commit(COMPACTED.topic(), Map.of(COMPACTED, new OffsetAndMetadata(5)));
    }

    /** Empties one partition of the source, and rolls a segment of another so that the broker compacts it. */
    void removeCopiedRecords() {
        TopicAndGroupAdmin source = rig.connections().getTopicAdminForSide(rig.cluster(), "dc_from");
        MirrorStateReader mirror =
                rig.connections().getTopicAdminForSide(rig.cluster(), "dc_to").mirrorReader("dc_from");
        Map.of(EMPTIED, 50L, COMPACTED, 16L).forEach((partition, end) -> await().atMost(Duration.ofMinutes(2))
                .until(
                        () -> mirror.readOffsets()
                                .findCopiedOffset(new PartitionId(partition.topic(), partition.partition())),
                        Optional.of(end)::equals));
        SOURCE.call(admin -> admin.deleteRecords(Map.of(EMPTIED, RecordsToDelete.beforeOffset(51)))
                .all());
        source.configureTopics(Map.of(COMPACTED.topic(), Map.of("segment.ms", "1000")), TestProofs.EVERYTHING);
        await().atMost(Duration.ofMinutes(1)).until(() -> source.listTopics().stream()
                .anyMatch(topic -> "1000".equals(topic.settings().get("segment.ms"))));
        try (KafkaProducer<String, String> producer = SOURCE.createProducer(GROUP)) {
            TextRecords.write(producer, true, numbers(COMPACTED, 15, 1));
        }
        source.configureTopics(Map.of(COMPACTED.topic(), Map.of("segment.ms", "604800000")), TestProofs.EVERYTHING);
    }

    void awaitCompaction() {
        await().atMost(Duration.ofMinutes(2))
                .until(() -> readValues(SOURCE, COMPACTED.topic()).get(COMPACTED), values -> !values.contains("5"));
    }

    void assertExactOffsets() {
        assertSameUnreadRecords();
        assertThat(DESTINATION.readOffsets(GROUP)).containsKey(EMPTY).hasEntrySatisfying(LAGGING, offset -> assertThat(
                        offset.metadata())
                .isEqualTo("stream time"));
        // The source no longer shows whether its transaction marker lay before or after the group's offset.
        assertThat(readValues(DESTINATION, COMPACTED.topic()).get(COMPACTED)).startsWith("4", "5");
        assertThat(GateBriefing.find(rig.notes(), new StepId("120-start-consumers"))
                        .orElseThrow()
                        .lines())
                .filteredOn(line -> line.contains("rereads"))
                .singleElement()
                .asString()
                .contains("state:", "at most 1 record,");
    }

    /** Lets the group read in the destination, go back, read in the source, and move again. */
    void goBackOnce(TranslateGroupsHandler handler) {
        consume(DESTINATION);
        Map<TopicPartition, OffsetAndMetadata> progress = DESTINATION.readOffsets(GROUP);
        complete(handler, Direction.FORWARD);
        assertThat(DESTINATION.readOffsets(GROUP)).as("after a repeated move").isEqualTo(progress);

        assertThat(complete(handler, Direction.BACK)).singleElement().asString().contains("exactly");
        assertSameUnreadRecords();
        consume(SOURCE);
        complete(handler, Direction.FORWARD);
        assertSameUnreadRecords();
        assertThat(readValues(DESTINATION, GROUP).get(LAGGING)).startsWith("8398");
    }

    /** One group appears after the translation, and another has continued in the destination without Convoy. */
    void moveLateGroup(ChangePlan plan) {
        SOURCE.commit("nightly", Map.of(LAGGING, new OffsetAndMetadata(100)));
        SOURCE.commit("early", Map.of(LAGGING, new OffsetAndMetadata(100)));
        DESTINATION.commit("early", Map.of(LAGGING, new OffsetAndMetadata(500)));
        PlanPosition poll =
                PlanPosition.at(plan, "read-there", Direction.FORWARD, rig.cluster(), rig.notes(), Instant.now());

        new LateGroupTask(rig.connections()).advance(poll.position(), poll.context());

        assertThat(readValues(DESTINATION, "nightly").get(LAGGING)).startsWith("100");
        assertThat(DESTINATION.readOffsets("early")).containsEntry(LAGGING, new OffsetAndMetadata(500));
    }

    /** A group whose last offsets are still in a transaction must wait, and must not hold up the others. */
    void awaitOpenTransaction() {
        try (KafkaProducer<String, String> producer = SOURCE.createProducer(GROUP);
                KafkaConsumer<String, String> consumer = SOURCE.createConsumer(GROUP)) {
            producer.beginTransaction();
            producer.sendOffsetsToTransaction(Map.of(LAGGING, new OffsetAndMetadata(8_000)), consumer.groupMetadata());

            var groups = rig.connections()
                    .getTopicAdminForSide(rig.cluster(), "dc_from")
                    .groupOffsetAdmin()
                    .read(Set.of(GROUP, "paid"), (group, reason) -> {});

            producer.abortTransaction();
            assertThat(requireNonNull(groups.get(GROUP)).isActive()).isTrue();
            assertThat(requireNonNull(groups.get("paid")).isActive()).isFalse();
        }
    }

    /** Requires that a producer has written to the destination, so that the group's results may be there. */
    void keepOldOffsetsInRollback(TranslateGroupsHandler handler) {
        Map<TopicPartition, OffsetAndMetadata> offsets = SOURCE.readOffsets(GROUP);
        consume(DESTINATION);

        assertThat(complete(handler, Direction.BACK)).singleElement().asString().contains("results may be in witness");
        assertThat(SOURCE.readOffsets(GROUP)).isEqualTo(offsets);
    }

    /** Polls with a clock that skips the quiet time of a standalone group. */
    private List<String> complete(TranslateGroupsHandler handler, Direction direction) {
        TranslateGroups step = new TranslateGroups("dc_from", "dc_to", "", Duration.ofSeconds(1), Optional.of(GROUP));
        AtomicInteger polls = new AtomicInteger();
        Outcome outcome = await().atMost(Duration.ofMinutes(2))
                .until(
                        () -> {
                            Instant now = Instant.now().plusSeconds(10L * polls.getAndIncrement());
                            StepContext context = new StepContext(
                                    StepDriver.RUN,
                                    StepDriver.STEP,
                                    direction,
                                    rig.cluster(),
                                    1,
                                    now,
                                    now,
                                    Optional.empty(),
                                    rig.notes());
                            return handler.advance(step, context, new StepMemory<>(Optional.empty()));
                        },
                        Outcome.Done.class::isInstance);
        return ((Outcome.Done) outcome).evidence();
    }

    private static void consume(TextRecords cluster) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        cluster.readNext(GROUP, 700)
                .forEach((partition, records) ->
                        records.forEach(record -> offsets.put(partition, new OffsetAndMetadata(record.offset() + 1))));
        cluster.commit(GROUP, offsets);
    }

    private static void assertSameUnreadRecords() {
        assertThat(readValues(DESTINATION, GROUP))
                .containsOnlyKeys(LAGGING, IDENTICAL)
                .isEqualTo(readValues(SOURCE, GROUP));
    }

    private static Map<TopicPartition, List<String>> readValues(TextRecords cluster, String group) {
        Map<TopicPartition, List<String>> values = new HashMap<>();
        cluster.readNext(group, Integer.MAX_VALUE)
                .forEach((partition, records) ->
                        records.forEach(record -> values.computeIfAbsent(partition, key -> new ArrayList<>())
                                .add(record.value())));
        return values;
    }

    private static Stream<ProducerRecord<String, String>> numbers(TopicPartition partition, int first, int count) {
        return IntStream.range(first, first + count)
                .mapToObj(number ->
                        new ProducerRecord<>(partition.topic(), partition.partition(), "key", String.valueOf(number)));
    }
}
