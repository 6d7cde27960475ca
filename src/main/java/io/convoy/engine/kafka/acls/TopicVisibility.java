package io.convoy.engine.kafka.acls;

import io.convoy.inventory.model.NameFilter;
import io.convoy.migration.execution.notes.Measurement;
import io.convoy.migration.execution.notes.StepObjection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The topics that ACLs hide from Convoy's Kafka user, and that a migration would therefore miss.
 *
 * <p>Kafka silently leaves a topic out of every listing if the user may not describe it, but still reports its
 * partitions in the brokers' log directories. Describing such a topic by name fails with an authorization error, which
 * distinguishes it from a deleted topic.
 *
 * @param brokers the log directories of the brokers that were asked
 * @param hidden topics that were found in a log directory and that the user may not describe
 * @param deniedPatterns names under which a topic would be hidden, whether or not one exists; a prefix ends with {@code
 *     *}
 */
public record TopicVisibility(List<BrokerLogs> brokers, Set<String> hidden, Set<String> deniedPatterns) {

    public TopicVisibility {
        brokers = List.copyOf(brokers);
        hidden = Collections.unmodifiableSet(new TreeSet<>(hidden));
        deniedPatterns = Collections.unmodifiableSet(new TreeSet<>(deniedPatterns));
    }

    /**
     * The log directories of one broker.
     *
     * @param bytesByTopic every topic with a partition in a readable directory
     * @param failure why the broker, or one of its directories, could not be read
     */
    public record BrokerLogs(int id, Map<String, Long> bytesByTopic, Optional<String> failure) {

        public BrokerLogs {
            bytesByTopic = Map.copyOf(bytesByTopic);
        }
    }

    /**
     * Returns a data-loss objection, which blocks the current migration step, for each topic that ACLs hide from
     * Convoy's Kafka user. Such a topic has been neither moved nor checked.
     */
    public List<StepObjection> listHiddenTopics() {
        return hidden.stream()
                .map(topic -> StepObjection.loss(
                        "topic",
                        topic,
                        "Convoy's login may not describe this topic, so it was neither moved nor checked"
                                + describeHolders(topic)))
                .toList();
    }

    /**
     * Returns the data-loss objections that block the current migration step: one for each topic that ACLs hide from
     * Convoy's Kafka user.
     *
     * <p>Hidden topics are found in the brokers' log directories, so some may be missed if a directory could not be
     * read. In that case, each topic name pattern that the user may not describe gets an objection too.
     */
    public List<StepObjection> listLosses(int expectedBrokers) {
        List<StepObjection> losses = new ArrayList<>(listHiddenTopics());
        if (!isComplete(expectedBrokers)) {
            deniedPatterns.stream()
                    .filter(pattern -> !hidden.contains(pattern))
                    .forEach(pattern -> losses.add(StepObjection.loss(
                            "hidden-topics",
                            pattern,
                            "Convoy's login may not describe such topics, and not all log directories can be read")));
        }
        return losses;
    }

    /** Leaves out the hidden topics and the patterns that the filter does not select. */
    public TopicVisibility select(NameFilter topics) {
        return new TopicVisibility(
                brokers,
                hidden.stream().filter(topics::matches).collect(Collectors.toSet()),
                deniedPatterns.stream().filter(topics::overlaps).collect(Collectors.toSet()));
    }

    /** Returns whether all log directories of the expected number of brokers were read. */
    public boolean isComplete(int expectedBrokers) {
        return brokers.size() >= expectedBrokers && listUnreadBrokers().isEmpty();
    }

    /** Returns the size of each topic in the log directories, over all replicas. */
    public Map<String, Long> bytesByTopic() {
        Map<String, Long> bytes = new TreeMap<>();
        brokers.forEach(broker -> broker.bytesByTopic().forEach((topic, size) -> bytes.merge(topic, size, Long::sum)));
        return bytes;
    }

    /**
     * Returns one sentence for the run's report, which names the hidden topics and the brokers whose log directories
     * were and were not read.
     */
    public String describe() {
        List<Integer> unread = listUnreadBrokers();
        List<Integer> read = brokers.stream()
                .map(BrokerLogs::id)
                .filter(id -> !unread.contains(id))
                .toList();
        return "Topics hidden from Convoy in the log directories of brokers " + read + ": "
                + (hidden.isEmpty() ? "none" : String.join(", ", hidden))
                + (unread.isEmpty() ? "" : "; those of brokers " + unread + " could not be read");
    }

    /** Builds a table for the run's report, with one row for each broker and a list of what the check cannot detect. */
    public Measurement toMeasurement(String title, Instant measuredAt) {
        List<List<String>> rows = brokers.stream()
                .map(broker -> List.of(
                        String.valueOf(broker.id()),
                        broker.failure().orElse("read"),
                        broker.failure().isPresent() && broker.bytesByTopic().isEmpty()
                                ? "unknown"
                                : String.valueOf(broker.bytesByTopic().size()),
                        hidden.stream()
                                .filter(broker.bytesByTopic()::containsKey)
                                .collect(Collectors.joining(", "))))
                .toList();
        List<String> unobserved = new ArrayList<>();
        unobserved.add("Rules of an authorizer that does not list them as ACLs show only for topics in a"
                + " readable log directory.");
        if (!deniedPatterns.isEmpty()) {
            unobserved.add("The login may not describe topics named " + String.join(", ", deniedPatterns) + ".");
        }
        return new Measurement(
                title,
                measuredAt,
                "DescribeLogDirs of each broker was compared with the listed topics. Each unlisted"
                        + " topic, and each topic pattern of the ACLs, was described by name.",
                List.of("broker", "log directories", "topics in them", "hidden from Convoy"),
                rows,
                unobserved);
    }

    private List<Integer> listUnreadBrokers() {
        return brokers.stream()
                .filter(broker -> broker.failure().isPresent())
                .map(BrokerLogs::id)
                .toList();
    }

    private String describeHolders(String topic) {
        List<Integer> holders = brokers.stream()
                .filter(broker -> broker.bytesByTopic().containsKey(topic))
                .map(BrokerLogs::id)
                .toList();
        return holders.isEmpty() ? "" : "; it is on brokers " + holders;
    }
}
