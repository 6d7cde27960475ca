package io.convoy.engine.kafka.connection;

import io.convoy.engine.kafka.model.PartitionId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * MirrorMaker's statement that it has copied one record. It is written after the copy is committed, so it is always
 * true, but it may come minutes late or never.
 *
 * @param partition the partition in the source
 */
public record OffsetSync(PartitionId partition, long sourceOffset, long copyOffset) {
    /** Returns whether this is Convoy's own sync from the start of a new copy. The partition's earlier syncs describe a deleted copy. */
    private boolean beginsCopy() {
        return sourceOffset < 0;
    }

    /** Encodes the sync that begins a copy. Compaction removes it only together with the earlier ones, whose key it has. */
    static ProducerRecord<byte[], byte[]> toBeginning(String syncsTopic, PartitionId partition) {
        byte[] topic = partition.topic().getBytes(StandardCharsets.UTF_8);
        byte[] key = new byte[Short.BYTES + topic.length + Integer.BYTES];
        byte[] value = new byte[2 * Long.BYTES];
        ByteBuffer.wrap(key).putShort((short) topic.length).put(topic).putInt(partition.partition());
        ByteBuffer.wrap(value).putLong(-1).putLong(-1);
        return new ProducerRecord<>(syncsTopic, 0, key, value);
    }

    /**
     * Selects the syncs of the present copies from one page.
     *
     * @param begun the partitions whose copy begins in a newer page; those of this page are added
     */
    static List<OffsetSync> selectCurrent(List<OffsetSync> page, Set<PartitionId> begun) {
        Deque<OffsetSync> current = new ArrayDeque<>();
        for (int index = page.size() - 1; index >= 0; index--) {
            OffsetSync sync = page.get(index);
            if (sync.beginsCopy()) {
                begun.add(sync.partition());
            } else if (!begun.contains(sync.partition())) {
                current.addFirst(sync);
            }
        }
        return List.copyOf(current);
    }

    /** Parses a record whose key holds the topic and the partition, and whose value holds the two offsets. */
    static OffsetSync parse(ConsumerRecord<byte[], byte[]> record) {
        ByteBuffer key = ByteBuffer.wrap(record.key());
        byte[] topic = new byte[key.getShort()];
        key.get(topic);
        ByteBuffer value = ByteBuffer.wrap(record.value());
        return new OffsetSync(
                new PartitionId(new String(topic, StandardCharsets.UTF_8), key.getInt()),
                value.getLong(),
                value.getLong());
    }
}
