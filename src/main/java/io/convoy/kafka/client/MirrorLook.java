package io.convoy.kafka.client;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Reads the state of a MirrorMaker from the internal topics that it maintains in the target cluster. */
public final class MirrorLook {

    private static final Duration POLL = Duration.ofMillis(500);
    /** The number of consecutive polls without progress after which reading stops. */
    private static final int IDLE_POLLS = 20;

    private final ClusterEndpointAdmin.Opening readers;
    private final String source;

    MirrorLook(ClusterEndpointAdmin.Opening readers, String source) {
        this.readers = readers;
        this.source = source;
    }

    /** Reads how far MirrorMaker has copied each partition. */
    public MirrorOffsets offsets() {
        MirrorOffsets offsets = new MirrorOffsets();
        read(MirrorOffsets.topic(source), offsets::add);
        return offsets;
    }

    /** Returns the task or connector that failed most recently; empty if none is in the failed state. */
    public Optional<MirrorFailure> failure() {
        MirrorFailure.Reading reading = new MirrorFailure.Reading();
        read(MirrorFailure.topic(source), reading::add);
        return reading.latest();
    }

    /** Reads a topic from its beginning to its current end. A topic that does not exist yet yields no records. */
    private void read(String topic, java.util.function.Consumer<ConsumerRecord<byte[], byte[]>> each) {
        try (Consumer<byte[], byte[]> reader = readers.open()) {
            List<TopicPartition> partitions = reader.partitionsFor(topic).stream()
                    .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                    .toList();
            reader.assign(partitions);
            reader.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = reader.endOffsets(partitions);
            long reached = 0;
            int idle = 0;
            while (idle < IDLE_POLLS && isBefore(ends, reader)) {
                reader.poll(POLL).forEach(each);
                long now = partitions.stream().mapToLong(reader::position).sum();
                idle = now > reached ? 0 : idle + 1;
                reached = now;
            }
        }
    }

    private static boolean isBefore(Map<TopicPartition, Long> ends, Consumer<byte[], byte[]> reader) {
        return ends.entrySet().stream().anyMatch(end -> reader.position(end.getKey()) < end.getValue());
    }
}
