package io.convoy.engine.kafka.offsets;

import io.convoy.engine.kafka.connection.GroupOffsetAdmin;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.migration.execution.run.StepContext;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.jboss.logging.Logger;

/** The moved groups that have no members in the destination, and still have the offsets that Convoy gave them there. */
public record IdleMovedGroups(TopicAndGroupAdmin destination, StepContext context) {

    private static final Logger LOG = Logger.getLogger(IdleMovedGroups.class);

    public Set<String> listNames() {
        return readOffsets().keySet();
    }

    /** Commits the same offsets again, which restarts their retention. Kafka refuses that if a member has joined meanwhile. */
    public void renewOffsets() {
        Map<String, Map<PartitionId, OffsetAndMetadata>> idle = readOffsets();
        destination.withAdmin(GroupOffsetAdmin::new).commit(idle).forEach(this::logRefusal);
        GivenOffsets.listIn(context.notes()).stream()
                .filter(given -> !idle.containsKey(given.group()))
                .forEach(given -> given.removeFrom(context.notes()));
        idle.forEach((group, offsets) -> GivenOffsets.save(context.notes(), group, offsets));
    }

    /** Commits the offsets that have vanished since the latest renewal. A group that has read meanwhile rereads, and skips nothing. */
    public void restoreExpiredOffsets() {
        Map<String, GivenOffsets> given = GivenOffsets.listIn(context.notes()).stream()
                .filter(note -> MovedGroup.find(context.notes(), note.group())
                        .filter(MovedGroup::forward)
                        .isPresent())
                .collect(Collectors.toMap(GivenOffsets::group, note -> note));
        if (given.isEmpty()) {
            return;
        }
        Map<PartitionId, LogSpan> logs = destination.readLogSpans();
        GroupOffsetAdmin admin = destination.withAdmin(GroupOffsetAdmin::new);
        Map<String, Map<PartitionId, OffsetAndMetadata>> expired = new TreeMap<>();
        admin.read(given.keySet(), this::logRefusal)
                .forEach((name, group) -> expired.put(
                        name, Objects.requireNonNull(given.get(name)).selectExpired(group, logs)));
        admin.commit(expired).forEach(this::logRefusal);
    }

    private Map<String, Map<PartitionId, OffsetAndMetadata>> readOffsets() {
        Map<String, MovedGroup> moved = new TreeMap<>();
        destination.listConsumerGroups().stream()
                .filter(group -> !group.hasMembers() && !group.committed().isEmpty())
                .forEach(group -> MovedGroup.find(context.notes(), group.name())
                        .filter(MovedGroup::forward)
                        .ifPresent(note -> moved.put(group.name(), note)));
        Map<String, Map<PartitionId, OffsetAndMetadata>> unchanged = new TreeMap<>();
        if (!moved.isEmpty()) {
            destination
                    .withAdmin(GroupOffsetAdmin::new)
                    .read(moved.keySet(), this::logRefusal)
                    .forEach((name, group) -> {
                        if (!group.isActive()
                                && !MovedGroup.hasCommittedSince(
                                        Objects.requireNonNull(moved.get(name)).given(), group)) {
                            unchanged.put(name, group.offsets());
                        }
                    });
        }
        return unchanged;
    }

    private void logRefusal(String group, String reason) {
        LOG.warnf(
                "Cannot keep the offsets of group %s of cluster %s from expiring: %s",
                group, context.cluster().name(), reason);
    }
}
