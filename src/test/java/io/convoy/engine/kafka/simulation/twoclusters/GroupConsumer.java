package io.convoy.engine.kafka.simulation.twoclusters;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Iterables;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/** One process of a consumer in one cluster, from its start to its clean stop. */
final class GroupConsumer {

    private final ConsumerGroup group;
    private final ClientLibrary library;
    private final Optional<Checkpoints> checkpoints;
    private final Map<TopicPartition, Long> positions = new HashMap<>();

    GroupConsumer(ConsumerGroup group, ClientLibrary library, Optional<Checkpoints> checkpoints) {
        this.group = group;
        this.library = library;
        this.checkpoints = checkpoints;
        if (checkpoints.isEmpty()) {
            group.assignment = Optional.of(positions.keySet());
        }
    }

    boolean hasPositionIn(RecordLog log) {
        return log.isInRange(positions.getOrDefault(log.id, -1L));
    }

    Optional<Long> findCommittedOffset(RecordLog log) {
        return Optional.ofNullable(group.commits.get(log.id)).map(ConsumerGroup.Commit::offset);
    }

    /** Goes to the checkpoint, the committed offset, or else where {@code auto.offset.reset} says, and returns that position. */
    long seek(RecordLog log, boolean resetsToEarliest) {
        long position = checkpoints
                .map(stored -> stored.offsets.get(log.id))
                .or(() -> findCommittedOffset(log))
                .filter(log::isInRange)
                .orElse(resetsToEarliest ? log.start : log.findLimit(library.isolation()));
        positions.put(log.id, position);
        return position;
    }

    /** Reads up to the first record that is newer than the given time, and commits. */
    List<RecordLog.Entry> poll(RecordLog log, long latestMillis) {
        long from = requireNonNull(positions.get(log.id));
        long to = Math.max(from, log.findLimit(library.isolation()));
        List<RecordLog.Entry> entries = log.read(from, to, library.isolation());
        int count = Iterables.indexOf(entries, entry -> entry.payload().timestamp() > latestMillis);
        if (count >= 0) {
            to = entries.get(count).offset();
            entries = entries.subList(0, count);
        }
        positions.put(log.id, to);
        if (checkpoints.isPresent()) {
            checkpoints.get().offsets.put(log.id, to);
        }
        if (library.commitsPositions()) {
            group.commit(log.id, to);
        } else if (!entries.isEmpty()) {
            group.commit(log.id, entries.get(entries.size() - 1).offset() + 1);
        }
        return entries;
    }

    void forget(String topic) {
        positions.keySet().removeIf(partition -> partition.topic().equals(topic));
    }

    void close() {
        if (checkpoints.isEmpty()) {
            group.leave();
        }
    }
}
