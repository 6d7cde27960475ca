package io.convoy.engine.kafka.simulation.twoclusters;

import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;

/** A classic consumer group, as its coordinator keeps it. It has at most one member. */
final class ConsumerGroup {

    record Commit(long offset, Instant at) {}

    final Map<TopicPartition, Commit> commits = new LinkedHashMap<>();

    /** The member's partitions; empty without a member. */
    Optional<Set<TopicPartition>> assignment = Optional.empty();

    private Optional<Instant> leftAt = Optional.empty();

    void commit(TopicPartition partition, long offset) {
        commits.put(partition, new Commit(offset, VirtualTime.now()));
    }

    void leave() {
        assignment = Optional.empty();
        leftAt = Optional.of(VirtualTime.now());
    }

    /** Returns whether the group has never had a member, as after an admin client's commit. */
    boolean isSimple() {
        return assignment.isEmpty() && leftAt.isEmpty();
    }

    GroupState state() {
        return assignment.isPresent() ? GroupState.STABLE : GroupState.EMPTY;
    }

    /** The retention begins when the last member leaves or, in a simple group, at each commit. */
    void expireOffsets(Duration retention) {
        if (assignment.isEmpty()) {
            commits.values()
                    .removeIf(commit ->
                            VirtualTime.since(leftAt.orElse(commit.at())).compareTo(retention) >= 0);
        }
    }
}
