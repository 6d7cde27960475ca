package io.convoy.engine.kafka.offsets;

import io.convoy.engine.kafka.connection.GroupOffsetAdmin;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.migration.execution.run.StepContext;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.jboss.logging.Logger;

/** The moved groups that have no members in the destination. */
public record IdleMovedGroups(TopicAndGroupAdmin destination, StepContext context) {

    private static final Logger LOG = Logger.getLogger(IdleMovedGroups.class);

    /** Lists them without the standalone consumers that commit, and with the groups whose offsets are yet to be restored. */
    public Set<String> listNames() {
        List<GroupState> groups = destination.listConsumerGroups();
        Set<String> names = GivenOffsets.listIn(context.notes()).stream()
                .map(GivenOffsets::group)
                .filter(this::isMoved)
                .collect(Collectors.toCollection(TreeSet::new));
        groups.stream()
                .filter(group -> group.hasMembers() || !group.committed().isEmpty())
                .map(GroupState::name)
                .forEach(names::remove);
        readIdle(groups).forEach((name, group) -> {
            if (!group.isStandalone() || isUnchanged(name, group)) {
                names.add(name);
            }
        });
        return names;
    }

    private boolean isMoved(String group) {
        return MovedGroup.find(context.notes(), group)
                .filter(MovedGroup::forward)
                .isPresent();
    }

    private boolean isUnchanged(String name, GroupOffsetAdmin.Group group) {
        return !MovedGroup.hasCommittedSince(
                        MovedGroup.find(context.notes(), name).orElseThrow().given(), group)
                || GivenOffsets.areStored(context.notes(), name, group.offsets());
    }

    /**
     * Stores the offsets, and commits those again that have not changed, which Kafka refuses if a member has joined meanwhile. That restarts their
     * retention only in a group that never had a member. Any other expires once, and is then restored as such a group.
     */
    public void renewOffsets() {
        Map<String, GroupOffsetAdmin.Group> moved = readMoved(destination.listConsumerGroups());
        Map<String, Map<PartitionId, OffsetAndMetadata>> unchanged = new TreeMap<>();
        moved.forEach((name, group) -> {
            if (!group.isActive() && isUnchanged(name, group)) {
                unchanged.put(name, group.offsets());
            }
        });
        destination.groupOffsetAdmin().commit(unchanged).forEach(this::logRefusal);
        GivenOffsets.listIn(context.notes()).stream()
                .filter(given -> !moved.containsKey(given.group()))
                .forEach(given -> given.removeFrom(context.notes()));
        // An active group may stop and expire while Convoy cannot read it.
        moved.forEach((name, group) -> GivenOffsets.save(context.notes(), name, group.offsets()));
    }

    /**
     * Commits the offsets that have vanished since the latest renewal. A group that has read meanwhile rereads, and skips nothing.
     *
     * @param mayHaveExpired is asked only if offsets have vanished, and returns false if they must have been deleted on purpose
     */
    public void restoreExpiredOffsets(BooleanSupplier mayHaveExpired) {
        Map<String, GivenOffsets> given = GivenOffsets.listIn(context.notes()).stream()
                .filter(note -> isMoved(note.group()))
                .collect(Collectors.toMap(GivenOffsets::group, note -> note));
        if (given.isEmpty()) {
            return;
        }
        Map<PartitionId, LogSpan> logs = destination.readLogSpans();
        GroupOffsetAdmin admin = destination.groupOffsetAdmin();
        Map<String, Map<PartitionId, OffsetAndMetadata>> expired = new TreeMap<>();
        admin.read(given.keySet(), this::logRefusal)
                .forEach((name, group) -> expired.put(
                        name, Objects.requireNonNull(given.get(name)).selectExpired(group, logs)));
        expired.values().removeIf(Map::isEmpty);
        if (!expired.isEmpty() && mayHaveExpired.getAsBoolean()) {
            admin.commit(expired).forEach(this::logRefusal);
        }
    }

    private Map<String, GroupOffsetAdmin.Group> readIdle(List<GroupState> groups) {
        Map<String, GroupOffsetAdmin.Group> idle =
                readMoved(groups.stream().filter(group -> !group.hasMembers()).toList());
        idle.values().removeIf(GroupOffsetAdmin.Group::isActive);
        return idle;
    }

    private Map<String, GroupOffsetAdmin.Group> readMoved(List<GroupState> groups) {
        Set<String> moved = groups.stream()
                .filter(group -> !group.committed().isEmpty())
                .map(GroupState::name)
                .filter(this::isMoved)
                .collect(Collectors.toCollection(TreeSet::new));
        return new TreeMap<>(
                moved.isEmpty() ? Map.of() : destination.groupOffsetAdmin().read(moved, this::logRefusal));
    }

    private void logRefusal(String group, String reason) {
        LOG.warnf(
                "Cannot keep the offsets of group %s of cluster %s from expiring: %s",
                group, context.cluster().name(), reason);
    }
}
