package io.convoy.engine.kafka.offsets;

import io.convoy.common.base.Digest;
import io.convoy.engine.kafka.connection.ClientIdentities;
import io.convoy.engine.kafka.connection.GroupOffsetAdmin;
import io.convoy.engine.kafka.connection.LiveTopicLogs;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.model.ConsumptionSnapshot;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.StepContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/**
 * Gives the idle groups in one cluster of a drain-out an offset in every partition of their topics, so that {@code auto.offset.reset}
 * does not apply. A missing offset becomes the one that has expired, or else the log's start. Kafka accepts no commit for a group with
 * members. An instance serves one poll.
 */
public final class StartOffsets {

    private static final Duration RENEWAL_INTERVAL = Duration.ofMinutes(15);

    private final GroupOffsetAdmin admin;
    private final StepContext context;
    private final NoteKey<RestingOffsets> key;
    private final ConsumptionSnapshot consumption;
    private final Map<String, String> topicIds;
    private final Map<String, GroupState> groups = new TreeMap<>();
    private final Map<String, RestingOffsets> remembered = new TreeMap<>();

    public StartOffsets(TopicAndGroupAdmin cluster, String datacenter, StepContext context) {
        this.admin = cluster.groupOffsetAdmin();
        this.context = context;
        this.key = RestingOffsets.KEY.child(datacenter);
        this.consumption = cluster.useSnapshot().readConsumption();
        this.topicIds = new LiveTopicLogs(cluster.useSnapshot()).readTopicIds();
        consumption.groups().forEach(group -> groups.put(group.name(), group));
        context.notes().findAll(key).forEach(note -> remembered.put(note.group(), note));
    }

    /**
     * Serves the destination, where it also renews the offsets before they expire.
     *
     * @param sourceGroups the groups that read the source; those of earlier calls are served too
     * @return the reason for each group that Convoy may not read or change
     */
    public Map<String, String> keepInDestination(List<GroupState> sourceGroups) {
        Map<String, Set<String>> topics = new TreeMap<>();
        remembered.keySet().forEach(name -> topics.put(name, listUsedTopics(name)));
        sourceGroups.forEach(group ->
                topics.computeIfAbsent(group.name(), this::listUsedTopics).addAll(group.topics()));
        topics.keySet()
                .removeAll(ClientIdentities.findForeign(context.notes())
                        .orElse(ClientIdentities.NONE)
                        .groups());
        return keep(topics, this::isRenewalDue);
    }

    /**
     * Serves the source, for late writers and for a rollback. A topic's offsets come back only if the group uses it in the destination, so
     * that the operator can delete a dead group. If Convoy never saw them, the group may have read the topic's records, and gets none.
     */
    public Map<String, String> keepInSource(StartOffsets destination) {
        Map<String, Set<String>> topics = new TreeMap<>();
        Set<String> names = new TreeSet<>(groups.keySet());
        names.addAll(remembered.keySet());
        for (String name : names) {
            Set<String> known =
                    recall(name).keySet().stream().map(PartitionId::topic).collect(Collectors.toSet());
            Set<String> needed = destination.listUsedTopics(name);
            needed.removeIf(topic -> !known.contains(topic)
                    && !consumption.selectLogs(Set.of(topic)).values().stream().allMatch(LogSpan::isEmpty));
            needed.addAll(getGroup(name).topics());
            topics.put(name, needed);
        }
        return keep(topics, name -> false);
    }

    public List<GroupState> listGroups() {
        return consumption.groups();
    }

    /** Lists the topics that the group reads or has read here, without those in which it only has start offsets. */
    private Set<String> listUsedTopics(String name) {
        Set<String> topics = new TreeSet<>(getGroup(name).assignedTopics());
        recall(name).forEach((partition, offset) -> {
            if (offset > 0) {
                topics.add(partition.topic());
            }
        });
        return topics;
    }

    private Map<String, String> keep(Map<String, Set<String>> topicsByGroup, Predicate<String> needsRenewal) {
        Map<String, Map<PartitionId, Long>> due = new TreeMap<>();
        topicsByGroup.forEach((name, topics) -> {
            GroupState group = getGroup(name);
            if (!group.hasMembers()) {
                Map<PartitionId, Long> missing = findMissing(group, topics);
                if (!missing.isEmpty() || needsRenewal.test(name)) {
                    due.put(name, missing);
                } else if (hasChanged(name)) {
                    remember(name, Map.of());
                }
            }
        });
        return due.isEmpty() ? Map.of() : commit(due, needsRenewal);
    }

    private Map<PartitionId, Long> findMissing(GroupState group, Set<String> topics) {
        Map<PartitionId, Long> known = recall(group.name());
        Map<PartitionId, Long> missing = new TreeMap<>();
        consumption
                .selectLogs(topics)
                .forEach((partition, log) ->
                        missing.put(partition, Math.max(log.start(), known.getOrDefault(partition, 0L))));
        missing.keySet().removeAll(group.committed().keySet());
        return missing;
    }

    /** Reads the groups again first, so that no offset is replaced that a consumer has committed during the poll. */
    private Map<String, String> commit(Map<String, Map<PartitionId, Long>> missing, Predicate<String> needsRenewal) {
        Map<String, String> refusals = new TreeMap<>();
        Map<String, Map<PartitionId, OffsetAndMetadata>> commits = new TreeMap<>();
        admin.read(missing.keySet(), refusals::put).forEach((name, group) -> {
            // In an existing cluster, the run's view leaves out other tenants' groups.
            boolean isForeign = !groups.containsKey(name) && !group.offsets().isEmpty();
            if (!group.isActive() && !isForeign) {
                Map<PartitionId, OffsetAndMetadata> offsets = new TreeMap<>();
                missing.getOrDefault(name, Map.of())
                        .forEach((partition, offset) -> offsets.put(partition, new OffsetAndMetadata(offset)));
                if (needsRenewal.test(name)) {
                    offsets.putAll(group.offsets());
                } else {
                    offsets.keySet().removeAll(group.offsets().keySet());
                }
                commits.put(name, offsets);
            }
        });
        refusals.putAll(admin.commit(commits));
        commits.keySet().removeAll(refusals.keySet());
        commits.keySet().forEach(name -> remember(name, missing.getOrDefault(name, Map.of())));
        refusals.values().removeIf(GroupOffsetAdmin.HAS_STARTED::equals);
        return refusals;
    }

    /** A commit restarts the retention only in a group that never had a member. Any other expires once, and is restored as such a group. */
    private boolean isRenewalDue(String name) {
        RestingOffsets note = remembered.get(name);
        return note != null && !context.now().isBefore(note.since().plus(RENEWAL_INTERVAL)) && !hasChanged(name);
    }

    private boolean hasChanged(String name) {
        return !readRemembered(name).equals(recall(name));
    }

    private void remember(String name, Map<PartitionId, Long> added) {
        Map<PartitionId, Long> offsets = recall(name);
        offsets.putAll(added);
        context.notes().put(key.child(Digest.of(name)), RestingOffsets.of(name, context.now(), offsets, topicIds));
    }

    /** Returns the group's latest known offset in each of the move's partitions, whether or not it has expired. */
    private Map<PartitionId, Long> recall(String name) {
        Map<PartitionId, Long> offsets = new TreeMap<>(readRemembered(name));
        offsets.putAll(getGroup(name).committed());
        offsets.keySet().retainAll(consumption.logs().keySet());
        return offsets;
    }

    private Map<PartitionId, Long> readRemembered(String name) {
        return Optional.ofNullable(remembered.get(name))
                .map(note -> note.fitTo(consumption.logs(), topicIds))
                .orElse(Map.of());
    }

    private GroupState getGroup(String name) {
        return groups.getOrDefault(name, new GroupState(name, 0, Set.of(), Map.of()));
    }
}
