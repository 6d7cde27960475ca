package io.convoy.engine.kafka.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.PaymentsClusterFixture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class ConsumerPoolTest {

    private final List<MockConsumer<byte[], byte[]>> opened = new ArrayList<>();
    private Duration elapsed = Duration.ZERO;
    private final ConsumerPool pool = new ConsumerPool(() -> elapsed.toNanos());

    @Test
    void pollsShareAConsumerUntilItIsUnusedForMinutes() {
        for (int minute = 0; minute < 10; minute++) {
            read(consumer -> true);
            elapsed = elapsed.plusMinutes(1);
            pool.closeUnused();
        }
        assertThat(opened).extracting(MockConsumer::closed).containsExactly(false);

        elapsed = elapsed.plusMinutes(5);
        pool.closeUnused();
        assertThat(opened).extracting(MockConsumer::closed).containsExactly(true);
    }

    @Test
    void aConsumerIsClosedAfterAnIncompleteOrFailedRead() {
        assertThat(read(consumer -> false)).isFalse();
        assertThatThrownBy(() -> read(consumer -> {
                    throw new UnreachableKafkaException("down");
                }))
                .hasMessage("down");

        assertThat(opened).extracting(MockConsumer::closed).containsExactly(true, true);
    }

    @Test
    void overlappingReadsGetTheirOwnConsumersAndOneIsKept() {
        read(consumer -> true);
        read(outer -> read(inner -> true));

        assertThat(opened).extracting(MockConsumer::closed).containsExactly(true, false);
    }

    @Test
    void oneProbeTellsMarkersFromRecordsAndOpenTransactions() {
        MarkerProbe probe = new MarkerProbe((purpose, overrides, reader) -> read(consumer -> {
            MockConsumer<byte[], byte[]> mock = opened.get(0);
            mock.schedulePollTask(
                    () -> mock.addRecord(new ConsumerRecord<>("records", 0, 6, new byte[0], new byte[0])));
            mock.schedulePollTask(() -> mock.seek(new TopicPartition("markers", 0), 7));
            return reader.test(consumer);
        }));

        assertThat(probe.selectWithoutRecords(Stream.of("records", "markers", "open")
                        .collect(Collectors.toMap(topic -> new PartitionId(topic, 0), topic -> new LogSpan(5, 7)))))
                .containsExactly(new PartitionId("markers", 0));
        assertThat(opened).hasSize(1);
    }

    private boolean read(Predicate<Consumer<byte[], byte[]>> reader) {
        return pool.read(
                new ConsumerPool.Key(KafkaConnection.forCluster(PaymentsClusterFixture.cluster()), "test", Map.of()),
                () -> {
                    MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none");
                    opened.add(consumer);
                    return consumer;
                },
                reader);
    }
}
