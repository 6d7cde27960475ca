package io.convoy.engine.kafka.offsets;

import io.convoy.engine.kafka.connection.GroupOffsetAdmin;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.migration.execution.run.StepContext;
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

    /** Lists those that still have the offsets that Convoy gave them. */
    public Set<String> listNames() {
        Map<String, Map<PartitionId, OffsetAndMetadata>> idle = readOffsets();
        idle.entrySet().removeIf(group -> !hasGivenOffsets(group.getKey(), group.getValue()));
        return idle.keySet();
    }

    private boolean hasGivenOffsets(String group, Map<PartitionId, OffsetAndMetadata> offsets) {
        return !MovedGroup.hasCommittedSince(
                MovedGroup.find(context.notes(), group).orElseThrow().given(), offsets);
    }

    /**
     * Stores the offsets, and commits those again that have not changed, which Kafka refuses if a member has joined meanwhile. That restarts their
     * retention only in a group that never had a member. Any other expires once, and is then restored as such a group.
     */
    public void renewOffsets() {
        Map<String, Map<PartitionId, OffsetAndMetadata>> idle = readOffsets();
        Map<String, Map<PartitionId, OffsetAndMetadata>> unchanged = new TreeMap<>(idle);
        unchanged
                .entrySet()
                .removeIf(group -> !hasGivenOffsets(group.getKey(), group.getValue())
                        && !GivenOffsets.areStored(context.notes(), group.getKey(), group.getValue()));
        destination.withAdmin(GroupOffsetAdmin::new).commit(unchanged).forEach(this::logRefusal);
        GivenOffsets.listIn(context.notes()).stream()
                .filter(given -> !idle.containsKey(given.group()))
                .forEach(given -> given.removeFrom(context.notes()));
        idle.forEach((group, offsets) -> GivenOffsets.save(context.notes(), group, offsets));
    }

    /**
     * Commits the offsets that have vanished since the latest renewal. A group that has read meanwhile rereads, and skips nothing.
     *
     * @param mayHaveExpired is asked only if offsets have vanished, and returns false if they must have been deleted on purpose
     */
    public void restoreExpiredOffsets(BooleanSupplier mayHaveExpired) {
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
        expired.values().removeIf(Map::isEmpty);
        if (!expired.isEmpty() && mayHaveExpired.getAsBoolean()) {
            admin.commit(expired).forEach(this::logRefusal);
        }
    }

    private Map<String, Map<PartitionId, OffsetAndMetadata>> readOffsets() {
        Set<String> moved = destination.listConsumerGroups().stream()
                .filter(group -> !group.hasMembers() && !group.committed().isEmpty())
                .map(GroupState::name)
                .filter(name -> MovedGroup.find(context.notes(), name)
                        .filter(MovedGroup::forward)
                        .isPresent())
                .collect(Collectors.toCollection(TreeSet::new));
        Map<String, Map<PartitionId, OffsetAndMetadata>> idle = new TreeMap<>();
        if (!moved.isEmpty()) {
            destination
                    .withAdmin(GroupOffsetAdmin::new)
                    .read(moved, this::logRefusal)
                    .forEach((name, group) -> {
                        if (!group.isActive()) {
                            idle.put(name, group.offsets());
                        }
                    });
        }
        return idle;
    }

    private void logRefusal(String group, String reason) {
        LOG.warnf(
                "Cannot keep the offsets of group %s of cluster %s from expiring: %s",
                group, context.cluster().name(), reason);
    }
}
