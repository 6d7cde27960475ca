package io.convoy.engine.kafka.simulation;

import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ElectionNotNeededException;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.NoReassignmentInProgressException;
import org.apache.kafka.common.errors.PreferredLeaderNotAvailableException;

/**
 * One partition, with the controller's rules for its replicas. Its size and its steady write rate decide how long a copy takes.
 * The records of {@link RandomClients} follow that bulk, and are tracked on each replica.
 */
final class VirtualPartition {

    static final int NO_LEADER = -1;

    private static final int RECORD_BYTES = 100;

    final TopicPartition id;
    final Set<Integer> inSync = new LinkedHashSet<>();

    /** The bytes that each new replica has yet to copy. */
    final Map<Integer, Double> missingBytes = new TreeMap<>();

    /** The followers that cannot keep up although their brokers run. */
    final Set<Integer> slowFollowers = new TreeSet<>();

    final ReplicaLogs logs = new ReplicaLogs();

    /** The replication factor that the topic's owner has chosen. */
    int factor;

    /** Whether another tool than Convoy has requested the latest reassignment. */
    boolean isMovedByOwner;

    List<Integer> replicas;
    List<Integer> adding = List.of();
    List<Integer> removing = List.of();
    int leader;
    long bytesPerSecond;

    /** The size stays the same, because retention deletes as much as clients write. */
    long size;

    private final VirtualKafka kafka;
    private final long createdMillis = VirtualTime.currentTimeMillis();

    VirtualPartition(TopicPartition id, List<Integer> replicas, VirtualKafka kafka) {
        this.kafka = kafka;
        this.factor = replicas.size();
        this.id = id;
        this.replicas = replicas;
        replicas.stream().filter(kafka.live::contains).forEach(inSync::add);
        electFirstInSync();
    }

    long startOffset() {
        return logs.startOffset > 0 ? toOffset(logs.startOffset) : toOffset(0) - size / RECORD_BYTES;
    }

    long endOffset() {
        return toOffset(logs.getLog(leader).endOffset);
    }

    /** Converts an offset among the tracked records to Kafka's. */
    long toOffset(long trackedOffset) {
        return offsetAt(VirtualTime.currentTimeMillis()) + trackedOffset;
    }

    /** Returns the first offset that was written after this time, or -1 if there is none. */
    long findOffsetAfter(long millis) {
        if (bytesPerSecond > 0) {
            return offsetAt(millis);
        }
        RecordBatch log = logs.getLog(leader);
        return log.millis > millis ? toOffset(log.truncateAfter(millis).endOffset) : -1;
    }

    /** Returns whether a write with {@code acks=all} succeeds. */
    boolean isWritable() {
        return inSync.size() >= kafka.getMinInSync(id.topic())
                && inSync.stream().allMatch(broker -> kafka.areConnected(leader, broker));
    }

    long offsetAt(long millis) {
        return Math.max(0, size + bytesPerSecond * (millis - createdMillis) / 1000) / RECORD_BYTES;
    }

    long sizeOn(int broker) {
        return Math.max(0, size - missingBytes.getOrDefault(broker, 0.0).longValue());
    }

    boolean isBeingReassigned() {
        return !adding.isEmpty() || !removing.isEmpty();
    }

    /** Starts a reassignment, or replaces the running one. */
    void reassign(List<Integer> target) {
        if (kafka.usesZooKeeper()) {
            // This controller stops the copies that the new target does not need.
            List<Integer> obsolete = adding.stream()
                    .filter(broker -> !target.contains(broker) && broker != leader)
                    .toList();
            deleteReplicas(obsolete);
        }
        adding = target.stream()
                .filter(broker -> !replicas.contains(broker) || adding.contains(broker))
                .toList();
        removing = replicas.stream().filter(broker -> !target.contains(broker)).toList();
        target.stream()
                .filter(broker -> !replicas.contains(broker))
                .forEach(broker -> missingBytes.put(broker, (double) size));
        replicas = Stream.concat(target.stream(), removing.stream()).toList();
        completeIfCaughtUp();
    }

    void cancelReassignment() {
        if (!isBeingReassigned()) {
            throw new NoReassignmentInProgressException(id.toString());
        }
        if (adding.containsAll(inSync)) {
            throw new InvalidReplicaAssignmentException("Reverting " + id + " needs an unclean election");
        }
        dropReplicas(adding);
    }

    void joinInSync(int broker) {
        if (replicas.contains(broker) && !missingBytes.containsKey(broker) && canFetch(broker)) {
            logs.copy(leader, broker);
            inSync.add(broker);
            completeIfCaughtUp();
        }
    }

    boolean canFetch(int follower) {
        return kafka.hasController() && kafka.live.contains(follower) && kafka.areConnected(leader, follower);
    }

    /** The last in-sync replica stays in the set, and the partition is offline until its broker returns. */
    void leaveInSync(int broker) {
        if (inSync.size() > 1) {
            inSync.remove(broker);
        }
        if (leader == broker) {
            electFirstInSync();
        }
    }

    void delayFollower(int follower, Duration duration) {
        slowFollowers.add(follower);
        leaveInSync(follower);
        VirtualTime.after(duration, () -> {
            kafka.advance();
            slowFollowers.remove(follower);
            joinInSync(follower);
        });
    }

    /** Returns the controller's error, if there is one. */
    Optional<Throwable> electPreferredLeader() {
        if (leader == replicas.get(0)) {
            return Optional.of(new ElectionNotNeededException(id.toString()));
        }
        if (leader == NO_LEADER || !inSync.contains(replicas.get(0))) {
            return Optional.of(new PreferredLeaderNotAvailableException(id.toString()));
        }
        leader = replicas.get(0);
        return Optional.empty();
    }

    /** With ZooKeeper, or if it lowers the number of replicas, a reassignment waits until all remaining ones are in sync. */
    private void completeIfCaughtUp() {
        if (isBeingReassigned()
                && inSync.containsAll(adding)
                && !removing.containsAll(inSync)
                && ((adding.size() >= removing.size() && !kafka.usesZooKeeper())
                        || replicas.stream()
                                .allMatch(broker -> removing.contains(broker) || inSync.contains(broker)))) {
            dropReplicas(removing);
        }
    }

    private void dropReplicas(List<Integer> dropped) {
        int inSyncBefore = inSync.size();
        deleteReplicas(dropped);
        adding = List.of();
        removing = List.of();
        if (inSync.size() < inSyncBefore) {
            kafka.onInSyncReplicasDropped.accept(this);
        }
    }

    private void deleteReplicas(List<Integer> dropped) {
        replicas = replicas.stream().filter(broker -> !dropped.contains(broker)).toList();
        dropped.forEach(this::leaveInSync);
        dropped.forEach(missingBytes::remove);
        dropped.forEach(logs::delete);
    }

    void electFirstInSync() {
        leader = replicas.stream()
                .filter(broker -> inSync.contains(broker) && kafka.live.contains(broker))
                .findFirst()
                .orElse(NO_LEADER);
    }
}
