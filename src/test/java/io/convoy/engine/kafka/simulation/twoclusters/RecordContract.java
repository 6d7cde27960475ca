package io.convoy.engine.kafka.simulation.twoclusters;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The behaviour of logs, producers and groups on which the simulator's findings rest. A real broker must show it too. */
abstract class RecordContract {

    /** The shortest {@code offsets.retention.minutes}. */
    static final Duration OFFSETS_RETENTION = Duration.ofMinutes(1);

    static final String TRANSACTIONAL_ID = "contract";

    private static final Duration TOMBSTONE_RETENTION = Duration.ofSeconds(15);
    private static final int MAX_SECONDS = 150;

    enum Delivery {
        PLAIN,
        IDEMPOTENT,
        COMMITTED,
        ABORTED
    }

    abstract Admin admin();

    /** Opens a consumer of committed records that has no group. */
    abstract Consumer<byte[], byte[]> openConsumer();

    abstract void send(TopicPartition partition, Delivery delivery, String key, @Nullable String value)
            throws Exception;

    /** Starts a member with the Java client's defaults, runs the action, and returns the member's first position. */
    abstract long joinGroup(String group, TopicPartition partition, Runnable whileJoined);

    abstract void waitOneSecond() throws InterruptedException;

    @Test
    void onlyIdempotentAndTransactionalProducersLeaveATrace() throws Exception {
        TopicPartition partition = createTopic("producers", Map.of());
        send(partition, Delivery.PLAIN, "a", "1");
        assertThat(listProducers(partition)).isEmpty();

        send(partition, Delivery.IDEMPOTENT, "b", "2");
        assertThat(listProducers(partition)).singleElement().matches(producer -> producer.coordinatorEpoch()
                .isEmpty());

        send(partition, Delivery.ABORTED, "c", "3");
        send(partition, Delivery.COMMITTED, "d", "4");
        waitUntil(() -> findOffset(partition, OffsetSpec.latest()) == 6);
        assertThat(readAll(partition)).containsExactly("0 a=1", "1 b=2", "4 d=4");
        assertThat(listProducers(partition).stream()
                        .filter(producer -> producer.coordinatorEpoch().isPresent())
                        .map(ProducerState::producerId))
                .containsExactlyElementsOf(admin().listTransactions().all().get().stream()
                        .map(TransactionListing::producerId)
                        .toList())
                .hasSize(1);
    }

    @Test
    void aGroupStartsAtAMovedOffsetUntilItExpiresAndThenAtTheEnd() throws Exception {
        TopicPartition partition = createTopic("offsets", Map.of());
        for (String key : List.of("a", "b", "c")) {
            send(partition, Delivery.PLAIN, key, "1");
        }
        commit("prompt", partition).get();
        assertThat(joinGroup("prompt", partition, () -> assertThatThrownBy(commit("prompt", partition)::get)
                        .hasCauseInstanceOf(UnknownMemberIdException.class)))
                .isEqualTo(1);

        commit("monthly", partition).get();
        assertThat(describeGroup("monthly").isSimpleConsumerGroup()).isTrue();
        assertThat(describeGroup("prompt").isSimpleConsumerGroup()).isFalse();
        assertThat(waitUntil(() -> admin().listGroups().all().get().isEmpty()))
                .isGreaterThan(OFFSETS_RETENTION.dividedBy(2));

        assertThatThrownBy(() -> describeGroup("monthly")).hasCauseInstanceOf(GroupIdNotFoundException.class);
        assertThat(joinGroup("monthly", partition, () -> {})).isEqualTo(3);
    }

    @Test
    void aTombstoneOutlivesItsValueAndThenVanishesWithoutMovingTheStart() throws Exception {
        TopicPartition partition = createTopic(
                "tombstones",
                Map.of(
                        "cleanup.policy",
                        "compact",
                        "segment.ms",
                        "100",
                        "min.cleanable.dirty.ratio",
                        "0.01",
                        "delete.retention.ms",
                        String.valueOf(TOMBSTONE_RETENTION.toMillis())));
        send(partition, Delivery.PLAIN, "deleted", "1");
        send(partition, Delivery.PLAIN, "kept", "2");
        send(partition, Delivery.PLAIN, "deleted", null);

        writeUntilGone(partition, "0 deleted=1");
        assertThat(readAll(partition)).contains("2 deleted=null");

        writeUntilGone(partition, "2 deleted=null");
        assertThat(readAll(partition)).startsWith("1 kept=2");
        assertThat(findOffset(partition, OffsetSpec.earliest())).isZero();
    }

    @Test
    void aShortRetentionAlsoDeletesTheActiveSegment() throws Exception {
        TopicPartition partition = createTopic("retention", Map.of(RecordTopic.RETENTION, "1000"));
        send(partition, Delivery.PLAIN, "a", "1");

        waitUntil(() -> findOffset(partition, OffsetSpec.earliest()) == 1);
        assertThat(readAll(partition)).isEmpty();
    }

    /** Only a write closes a segment, and only closed segments are compacted. */
    private void writeUntilGone(TopicPartition partition, String record) throws Exception {
        waitUntil(() -> {
            send(partition, Delivery.PLAIN, "filler", "0");
            return !readAll(partition).contains(record);
        });
    }

    /** Returns the time spent between the checks. */
    private Duration waitUntil(Callable<Boolean> condition) throws Exception {
        int seconds = 0;
        for (; !condition.call(); seconds++) {
            assertThat(seconds).as("seconds waited").isLessThan(MAX_SECONDS);
            waitOneSecond();
        }
        return Duration.ofSeconds(seconds);
    }

    private TopicPartition createTopic(String name, Map<String, String> settings) throws Exception {
        admin().createTopics(List.of(new NewTopic(name, 1, (short) 1).configs(settings)))
                .all()
                .get();
        return new TopicPartition(name, 0);
    }

    private KafkaFuture<Void> commit(String group, TopicPartition partition) {
        return admin().alterConsumerGroupOffsets(group, Map.of(partition, new OffsetAndMetadata(1)))
                .all();
    }

    private ConsumerGroupDescription describeGroup(String group) throws Exception {
        return requireNonNull(
                admin().describeConsumerGroups(List.of(group)).all().get().get(group));
    }

    private List<ProducerState> listProducers(TopicPartition partition) throws Exception {
        return admin().describeProducers(List.of(partition))
                .partitionResult(partition)
                .get()
                .activeProducers();
    }

    private long findOffset(TopicPartition partition, OffsetSpec spec) throws Exception {
        return admin().listOffsets(Map.of(partition, spec))
                .partitionResult(partition)
                .get()
                .offset();
    }

    private List<String> readAll(TopicPartition partition) throws Exception {
        List<String> records = new ArrayList<>();
        long end = findOffset(partition, OffsetSpec.latest());
        try (Consumer<byte[], byte[]> consumer = openConsumer()) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            for (int polls = 0; consumer.position(partition) < end; polls++) {
                assertThat(polls).as("polls").isLessThan(MAX_SECONDS);
                consumer.poll(Duration.ofSeconds(1))
                        .forEach(record -> records.add(
                                record.offset() + " " + toText(record.key()) + "=" + toText(record.value())));
            }
        }
        return records;
    }

    private static String toText(byte @Nullable [] bytes) {
        return bytes == null ? "null" : new String(bytes, StandardCharsets.UTF_8);
    }
}
