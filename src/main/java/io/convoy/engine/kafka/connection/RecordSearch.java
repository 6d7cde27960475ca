package io.convoy.engine.kafka.connection;

import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;

/** Reads ranges of many partitions side by side, for a limited time, until a record matches. */
record RecordSearch(Consumers consumers) {

    private static final Duration POLL_TIMEOUT = Duration.ofMillis(500);
    private static final Duration TIME_LIMIT = Duration.ofSeconds(20);

    Optional<RecordOutline> find(Map<PartitionId, LogSpan> ranges, Predicate<RecordOutline> isWanted) {
        Map<TopicPartition, LogSpan> unread = new HashMap<>();
        ranges.forEach((id, range) -> unread.put(new TopicPartition(id.topic(), id.partition()), range));
        List<RecordOutline> found = new ArrayList<>();
        long deadline = System.nanoTime() + TIME_LIMIT.toNanos();
        consumers.read(Optional.empty(), Map.of(), consumer -> {
            consumer.assign(List.copyOf(unread.keySet()));
            unread.forEach((partition, range) -> consumer.seek(partition, range.start()));
            while (found.isEmpty() && !unread.isEmpty() && System.nanoTime() - deadline < 0) {
                consumer.poll(POLL_TIMEOUT).forEach(record -> Optional.of(RecordOutline.of(record))
                        .filter(isWanted)
                        .ifPresent(found::add));
                if (unread.entrySet()
                        .removeIf(range -> consumer.position(range.getKey())
                                >= range.getValue().end())) {
                    consumer.assign(List.copyOf(unread.keySet()));
                }
            }
            return unread.isEmpty();
        });
        return found.stream().findFirst();
    }
}
