package io.convoy.engine.kafka.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.model.PartitionId;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class MirrorStateReaderTest {

    private static final int NOTES = 50;
    private static final TopicPartition TOPIC = new TopicPartition(MirrorOffsets.offsetsTopic("old"), 0);

    @Test
    void allOffsetRecordsOfALongRunningMirrorMakerAreRead() {
        assertThat(readCopiedOffset(Uuid.randomUuid(), 0, NOTES)).contains((long) NOTES);
    }

    @Test
    void aLaterReadingFetchesOnlyNewRecordsUnlessTheTopicWasRecreated() {
        Uuid topicId = Uuid.randomUuid();
        readCopiedOffset(topicId, 0, NOTES);

        assertThat(readCopiedOffset(topicId, NOTES, NOTES)).contains((long) NOTES);
        assertThat(readCopiedOffset(topicId, NOTES, NOTES + 1)).contains(NOTES + 1L);
        assertThat(readCopiedOffset(Uuid.randomUuid(), 0, 3)).contains(3L);
    }

    /** Reads a topic that delivers only the records from {@code first} on. */
    private static Optional<Long> readCopiedOffset(Uuid topicId, int first, int end) {
        MockConsumer<byte[], byte[]> reader = new MockConsumer<>("none");
        PartitionInfo info = new PartitionInfo(TOPIC.topic(), 0, Node.noNode(), new Node[0], new Node[0]);
        reader.updatePartitions(TOPIC.topic(), List.of(info));
        reader.updateBeginningOffsets(Map.of(TOPIC, 0L));
        reader.updateEndOffsets(Map.of(TOPIC, (long) end));
        reader.setMaxPollRecords(1);
        reader.schedulePollTask(() -> IntStream.range(first, end).forEach(note -> reader.addRecord(note(note))));
        return new MirrorStateReader(
                        (purpose, overrides, read) -> read.test(reader), topic -> Optional.of(topicId), "old")
                .readOffsets()
                .findCopiedOffset(new PartitionId("orders", 0));
    }

    private static ConsumerRecord<byte[], byte[]> note(int copied) {
        return new ConsumerRecord<>(
                TOPIC.topic(),
                0,
                copied,
                bytes("[\"MirrorSourceConnector\",{\"cluster\":\"old\",\"partition\":0,\"topic\":\"orders\"}]"),
                bytes("{\"offset\":" + copied + "}"));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
