package io.convoy.kafka.twoclusters;

import io.convoy.execution.run.Progress;
import io.convoy.inventory.model.Plurals;
import io.convoy.kafka.client.LogReader;
import io.convoy.kafka.model.GroupState;
import io.convoy.kafka.model.PartitionId;
import io.convoy.kafka.model.ReadingView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The lag of every consumer group in a cluster.
 *
 * @param lagByGroup for each lagging group, the number of unread offsets in each partition that it has not read to the
 *     end
 */
public record Drain(ReadingView view, Map<String, Map<PartitionId, Long>> unread) {

    /**
     * A larger lag is assumed to contain records. A smaller lag is checked, because it may consist of transaction
     * markers, which consumers never commit.
     */
    static final long MARKS_AT_MOST = 10_000;

    public static Drain of(LogReader side, ReadingView view) {
        Map<String, Map<PartitionId, Long>> unread = new TreeMap<>();
        for (GroupState group : view.groups()) {
            Map<PartitionId, Long> left = left(side, view, group);
            if (!left.isEmpty()) {
                unread.put(group.name(), left);
            }
        }
        return new Drain(view, unread);
    }

    /** Lists the topics with a partition whose records no group has read to the end. */
    public Set<String> listUnreadTopics() {
        Map<String, List<String>> readers = new HashMap<>();
        view.groups().forEach(group -> group.topics()
                .forEach(topic ->
                        readers.computeIfAbsent(topic, any -> new ArrayList<>()).add(group.name())));
        return view.logs().entrySet().stream()
                .filter(log -> !log.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .filter(partition -> readers.getOrDefault(partition.topic(), List.of()).stream()
                        .allMatch(group -> unread.getOrDefault(group, Map.of()).containsKey(partition)))
                .map(PartitionId::topic)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Lists the topics in which every partition is empty or was read to its end by some group. */
    public Set<String> listDrainedTopics() {
        Set<String> drained = new TreeSet<>(view.written().keySet());
        drained.removeAll(listUnreadTopics());
        return drained;
    }

    /** Describes the lag of each group that has one. */
    public Map<String, String> describeLags() {
        return view.groups().stream()
                .filter(group -> unread.containsKey(group.name()))
                .collect(Collectors.toMap(GroupState::name, group -> words(group, behind(group))));
    }

    private static Map<PartitionId, Long> left(LogReader side, ReadingView view, GroupState group) {
        Map<PartitionId, Long> left = new TreeMap<>();
        view.unread(group).forEach((partition, from) -> {
            long end = view.log(partition).end();
            if (end - from > MARKS_AT_MOST || !side.isReadTo(partition, from, end)) {
                left.put(partition, end - from);
            }
        });
        return left;
    }

    Progress progress() {
        List<Progress.Part> parts = new ArrayList<>();
        long left = 0;
        for (GroupState group : view.groups()) {
            long behind = behind(group);
            left += behind;
            parts.add(new Progress.Part(group.name(), words(group, behind), fraction(group, behind)));
        }
        return new Progress(
                unread.size() + " of " + view.groups().size() + " groups have records to read, " + left + " in all",
                OptionalDouble.empty(),
                parts);
    }

    private long behind(GroupState group) {
        return unread.getOrDefault(group.name(), Map.of()).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    private String words(GroupState group, long behind) {
        if (behind == 0) {
            return "has read everything";
        }
        String lag = "lags by " + behind + " in "
                + Plurals.format(unread.getOrDefault(group.name(), Map.of()).size(), "partition");
        return group.isAtWork() ? lag : lag + " and has no active member: start its consumers";
    }

    private OptionalDouble fraction(GroupState group, long behind) {
        long all = view.logs().entrySet().stream()
                .filter(log -> group.topics().contains(log.getKey().topic()))
                .mapToLong(log -> log.getValue().end() - log.getValue().start())
                .sum();
        return OptionalDouble.of(all == 0 ? 1 : Math.max(0, 1 - (double) behind / all));
    }
}
