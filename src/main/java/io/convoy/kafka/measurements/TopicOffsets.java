package io.convoy.kafka.measurements;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The offset ranges and the replicas of one topic.
 *
 * @param id changes when the topic is deleted and created again; the same for all topics before Kafka 2.8
 * @param starts by partition; {@link #UNREAD} where the leader did not answer
 * @param ends the high watermarks, in the same form
 * @param replicas the total of all partitions
 * @param inSync how many of these replicas are in sync
 */
record TopicOffsets(String id, List<Long> starts, List<Long> ends, int replicas, int inSync) {

    static final long UNREAD = -1;

    boolean isRead(int partition) {
        return partition < ends.size() && starts.get(partition) != UNREAD && ends.get(partition) != UNREAD;
    }

    IntStream listReadPartitions() {
        return IntStream.range(0, ends.size()).filter(this::isRead);
    }

    int countUnreadPartitions() {
        return ends.size() - (int) listReadPartitions().count();
    }

    /** Describes the sums of the start and the end offsets of the partitions that were read. */
    String describeRange() {
        return listReadPartitions().findAny().isEmpty()
                ? "not read"
                : listReadPartitions().mapToLong(starts::get).sum() + " to "
                        + listReadPartitions().mapToLong(ends::get).sum();
    }

    String describeReplicas() {
        return inSync + " of " + replicas;
    }

    /** Relates a group's committed offset to one partition. */
    OffsetSnapshot.GroupOffsets locate(int partition, long committed) {
        return isRead(partition)
                ? new OffsetSnapshot.GroupOffsets(
                        1,
                        committed,
                        Math.max(0, ends.get(partition) - committed),
                        committed < starts.get(partition) ? 1 : 0)
                : new OffsetSnapshot.GroupOffsets(1, committed, 0, 0);
    }
}
