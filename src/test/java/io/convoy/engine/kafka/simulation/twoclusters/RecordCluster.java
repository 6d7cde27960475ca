package io.convoy.engine.kafka.simulation.twoclusters;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/** A KRaft cluster with records, groups and ACLs. It works while most of its brokers run, and replicates at once. */
final class RecordCluster {

    static final int PORT = 9092;

    final String name;
    final NavigableMap<Integer, Machine> brokers = new TreeMap<>();
    final Map<String, RecordTopic> topics = new TreeMap<>();
    final Map<String, ConsumerGroup> groups = new TreeMap<>();
    final Map<String, Long> transactionalIds = new TreeMap<>();
    final Map<ClientQuotaEntity, Map<String, Double>> quotas = new LinkedHashMap<>();
    final Authorizer authorizer = new Authorizer();

    /** The time for which Convoy cannot reach this cluster, although its clients can. */
    final Outage cutFromConvoy = new Outage();

    /** Is told of a topic just before Convoy deletes it or gives up its brokers. */
    Consumer<RecordTopic> beforeDestruction = topic -> {};

    /** Runs before each request and fetch of Convoy. */
    Runnable beforeCall = () -> {};

    /** The highest {@code max.message.bytes} that its policy allows in a new topic. */
    int largestNewSizeLimit = Integer.MAX_VALUE;

    ImitatedService service = ImitatedService.NONE;
    String clusterId;

    Duration offsetsRetention;
    private long lastId;

    RecordCluster(String name, Duration offsetsRetention) {
        this.name = name;
        this.clusterId = "simulated-cluster-" + name + "A";
        this.offsetsRetention = offsetsRetention;
    }

    boolean isAvailable() {
        return hasMajority(Machine::isRunning);
    }

    boolean isRetired() {
        return hasMajority(broker -> broker.isRetired);
    }

    private boolean hasMajority(Predicate<Machine> condition) {
        int count = 0;
        for (Machine broker : brokers.values()) {
            count += condition.test(broker) ? 1 : 0;
        }
        return 2 * count > brokers.size();
    }

    RecordTopic createTopic(String topicName, int partitions, int replicas, Map<String, String> settings) {
        RecordTopic topic = new RecordTopic(topicName, new Uuid(name.hashCode(), allocateId()), replicas, settings);
        topic.growTo(partitions);
        topics.put(topicName, topic);
        return topic;
    }

    void deleteTopic(String topic) {
        topics.remove(topic);
        groups.values().forEach(group -> group.commits
                .keySet()
                .removeIf(partition -> partition.topic().equals(topic)));
    }

    RecordTopic getTopic(String topic) {
        return Optional.ofNullable(topics.get(topic)).orElseThrow(() -> new UnknownTopicOrPartitionException(topic));
    }

    List<RecordLog> listLogs(String topic) {
        return topics.containsKey(topic) ? getTopic(topic).logs : List.of();
    }

    List<RecordLog> listLogs() {
        return topics.values().stream().flatMap(topic -> topic.logs.stream()).toList();
    }

    Optional<RecordLog> findLog(TopicPartition id) {
        List<RecordLog> logs = listLogs(id.topic());
        return id.partition() < logs.size() ? Optional.of(logs.get(id.partition())) : Optional.empty();
    }

    RecordLog getLog(TopicPartition id) {
        return findLog(id).orElseThrow(() -> new UnknownTopicOrPartitionException(id.toString()));
    }

    ConsumerGroup getOrCreateGroup(String group) {
        return groups.computeIfAbsent(group, key -> new ConsumerGroup());
    }

    long allocateId() {
        return ++lastId;
    }

    /** Returns the producer id of a transactional id. */
    long initTransactions(String transactionalId) {
        return transactionalIds.computeIfAbsent(transactionalId, key -> allocateId());
    }

    void endTransactions() {
        listLogs().forEach(log -> transactionalIds.values().forEach(log::endTransaction));
    }

    /** Does the brokers' periodic work: retention, compaction and the expiry of offsets. */
    void cleanUp() {
        topics.values()
                .forEach(topic ->
                        topic.logs.forEach(topic.isCompacted() ? RecordLog::compact : RecordLog::applyRetention));
        groups.values().forEach(group -> group.expireOffsets(offsetsRetention));
        groups.values().removeIf(group -> group.assignment.isEmpty() && group.commits.isEmpty());
    }

    @Override
    public String toString() {
        return name;
    }
}
