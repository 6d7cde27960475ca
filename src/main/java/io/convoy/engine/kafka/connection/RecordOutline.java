package io.convoy.engine.kafka.connection;

import io.convoy.engine.kafka.model.PartitionId;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

/**
 * The properties for which a topic may refuse a record.
 *
 * @param bytes an upper bound for the size of an uncompressed batch with only this record
 */
public record RecordOutline(PartitionId partition, long offset, long bytes, long timestamp, boolean hasKey) {

    private static final int BATCH_OVERHEAD = 100;
    private static final int HEADER_OVERHEAD = 10;

    static RecordOutline of(ConsumerRecord<byte[], byte[]> record) {
        long bytes = BATCH_OVERHEAD;
        bytes += Math.max(0, record.serializedKeySize());
        bytes += Math.max(0, record.serializedValueSize());
        for (Header header : record.headers()) {
            bytes += HEADER_OVERHEAD
                    + header.key().getBytes(StandardCharsets.UTF_8).length
                    + (header.value() == null ? 0 : header.value().length);
        }
        return new RecordOutline(
                new PartitionId(record.topic(), record.partition()),
                record.offset(),
                bytes,
                record.timestamp(),
                record.key() != null);
    }
}
