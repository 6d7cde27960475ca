package io.convoy.kafka.throttle;

import io.convoy.kafka.model.Assignment;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.PartitionId;
import io.convoy.kafka.model.PartitionState;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The replicas and brokers to throttle while partitions are copied: the sending leaders and the new replicas, listed by
 * partition. The wildcard {@code *} is never used, so that other replication is not slowed down. Copies within the
 * destination are not included.
 *
 * @param leaders the entries of {@link ThrottleSetting#LEADER_REPLICAS} by topic
 * @param followers the entries of {@link ThrottleSetting#FOLLOWER_REPLICAS} by topic
 * @param rates the rate settings of the sending and receiving brokers
 */
public record ThrottleLists(
        Map<String, List<String>> leaders, Map<String, List<String>> followers, Set<ThrottleSetting> rates) {

    public ThrottleLists {
        leaders = Map.copyOf(leaders);
        followers = Map.copyOf(followers);
        rates = Set.copyOf(rates);
    }

    /**
     * Lists the sender and the receivers of every copy in a batch.
     *
     * @param batch the assignment that is being applied, or is about to be
     * @param partitions the current state of at least the batch's partitions
     */
    public static ThrottleLists of(Assignment batch, Collection<PartitionState> partitions) {
        Map<String, TreeSet<Entry>> leaders = new TreeMap<>();
        Map<String, TreeSet<Entry>> followers = new TreeMap<>();
        Set<ThrottleSetting> rates = new TreeSet<>();
        for (PartitionState state : partitions) {
            List<BrokerId> copying = copying(state, batch);
            if (!copying.isEmpty()) {
                state.replicas().leader().ifPresent(leader -> {
                    add(leaders, state.id(), leader);
                    rates.add(ThrottleSetting.ofBroker(leader, ThrottleSetting.SENDING_RATE));
                });
                copying.forEach(follower -> {
                    add(followers, state.id(), follower);
                    rates.add(ThrottleSetting.ofBroker(follower, ThrottleSetting.RECEIVING_RATE));
                });
            }
        }
        return new ThrottleLists(written(leaders), written(followers), rates);
    }

    /** Returns the union of both lists. */
    ThrottleLists and(ThrottleLists others) {
        Set<ThrottleSetting> all = new TreeSet<>(rates);
        all.addAll(others.rates);
        return new ThrottleLists(joined(leaders, others.leaders), joined(followers, others.followers), all);
    }

    private static Map<String, List<String>> joined(Map<String, List<String>> one, Map<String, List<String>> other) {
        Map<String, List<String>> both = new TreeMap<>(one);
        other.forEach((topic, entries) ->
                both.merge(topic, entries, (mine, theirs) -> Stream.concat(mine.stream(), theirs.stream())
                        .distinct()
                        .toList()));
        return both;
    }

    /** Returns whether no replica is copied. */
    public boolean isEmpty() {
        return followers.isEmpty();
    }

    /** Returns the list entries by the topic setting to which they belong. */
    Map<ThrottleSetting, List<String>> entries() {
        Map<ThrottleSetting, List<String>> entries = new TreeMap<>();
        leaders.forEach((topic, list) -> entries.put(ThrottleSetting.ofTopic(topic, ThrottleSetting.SENDING), list));
        followers.forEach(
                (topic, list) -> entries.put(ThrottleSetting.ofTopic(topic, ThrottleSetting.RECEIVING), list));
        return entries;
    }

    /** Returns all affected topic and broker settings. */
    Set<ThrottleSetting> settings() {
        Set<ThrottleSetting> all = new TreeSet<>(rates);
        all.addAll(entries().keySet());
        return all;
    }

    private static List<BrokerId> copying(PartitionState state, Assignment batch) {
        return batch.of(state.id())
                .map(wanted -> wanted.stream()
                        .filter(broker -> !state.replicas().present().contains(broker))
                        .toList())
                .orElse(List.of());
    }

    private static void add(Map<String, TreeSet<Entry>> lists, PartitionId partition, BrokerId broker) {
        lists.computeIfAbsent(partition.topic(), ignored -> new TreeSet<>())
                .add(new Entry(partition.partition(), broker));
    }

    private static Map<String, List<String>> written(Map<String, TreeSet<Entry>> lists) {
        Map<String, List<String>> written = new TreeMap<>();
        lists.forEach((topic, entries) ->
                written.put(topic, entries.stream().map(Entry::toString).toList()));
        return written;
    }

    private record Entry(int partition, BrokerId broker) implements Comparable<Entry> {

        @Override
        public int compareTo(Entry other) {
            return partition != other.partition
                    ? Integer.compare(partition, other.partition)
                    : broker.compareTo(other.broker);
        }

        @Override
        public String toString() {
            return partition + ":" + broker;
        }
    }
}
