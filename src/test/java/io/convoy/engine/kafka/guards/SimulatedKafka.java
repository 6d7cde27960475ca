package io.convoy.engine.kafka.guards;

import com.google.common.collect.Maps;
import io.convoy.engine.kafka.acls.TopicVisibility;
import io.convoy.engine.kafka.acls.TopicVisibility.BrokerLogs;
import io.convoy.engine.kafka.connection.AccessRules;
import io.convoy.engine.kafka.connection.OffsetSync;
import io.convoy.engine.kafka.connection.RecordLogs;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.KafkaView.LiveBroker;
import io.convoy.engine.kafka.model.LiveBrokers;
import io.convoy.engine.kafka.model.LogBounds;
import io.convoy.engine.kafka.model.LogRange;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.RecordDigest;
import io.convoy.engine.kafka.model.TopicDefinition;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A simulated Kafka cluster. Each topic has one partition, and one consumer group commits offsets for all of them. */
final class SimulatedKafka implements ClusterContents, RecordLogs {

    static final String HIDDEN_PATTERN = "hr.*";

    /** A simulated topic. An ACL can hide it if its name matches {@link #HIDDEN_PATTERN}. */
    static final class Topic {
        final String name;
        final Set<Integer> replicas = new TreeSet<>();
        String id = "first";
        long startOffset;
        long endOffset;
        long committedOffset;

        /** The offset up to which MirrorMaker has copied this topic to another cluster. */
        long copiedOffset;

        /** Whether a producer other than MirrorMaker has written to the topic. */
        boolean hasOwnRecords;

        int transactionalProducers;
        boolean isCompacted;
        long offsetOfOtherKey = -1;
        Duration tombstoneRetention = Duration.ofDays(1);

        /** The content of every record. */
        long content;

        /** The number of transaction markers at the end of the log. */
        int trailingMarkers;

        Topic(String name) {
            this.name = name;
        }

        PartitionId partition() {
            return new PartitionId(name, 0);
        }
    }

    final Map<String, Topic> topics = new TreeMap<>();
    final Set<Integer> liveBrokers = new TreeSet<>();
    String clusterId = "simulated";

    /** The brokers that are down but still have their disks. */
    final Set<Integer> stoppedBrokers = new TreeSet<>();

    /** The source offsets that MirrorMaker has recorded in this cluster. */
    final Map<PartitionId, Long> mirrorOffsets = new HashMap<>();

    boolean hasHidingAcl;

    AccessRules accessRules = new AccessRules(Optional.empty(), Map.of(), Set.of());

    Topic createTopic(String name, Collection<Integer> replicas) {
        return topics.computeIfAbsent(name, ignored -> {
            Topic topic = new Topic(name);
            topic.replicas.addAll(replicas);
            return topic;
        });
    }

    /** Creates a topic with one replica and one record, and returns a description of what happened. */
    String createOnOneBroker(boolean isHidden, Random random) {
        if (liveBrokers.isEmpty()) {
            return "no broker takes a topic";
        }
        hasHidingAcl |= isHidden;
        Topic topic = createTopic(
                (isHidden ? "hr.t" : "t") + random.nextInt(1_000_000), List.of(pickRandom(liveBrokers, random)));
        writeRecord(topic);
        return "created " + topic.name + " on " + topic.replicas;
    }

    void writeRecord(Topic topic) {
        if (hasLeader(topic)) {
            topic.endOffset++;
            topic.hasOwnRecords = true;
        }
    }

    String killBroker(Random random) {
        if (liveBrokers.isEmpty()) {
            return "no broker is up";
        }
        int broker = pickRandom(liveBrokers, random);
        stopBrokers(List.of(broker));
        return "broker " + broker + " died";
    }

    void stopBrokers(Collection<Integer> brokers) {
        List.copyOf(brokers).stream().filter(liveBrokers::remove).forEach(stoppedBrokers::add);
    }

    void restartBrokers() {
        liveBrokers.addAll(stoppedBrokers);
        stoppedBrokers.clear();
    }

    /** Deletes a broker's disk, and returns the topics that lose their last replica. */
    List<Topic> deleteBroker(int broker) {
        liveBrokers.remove(broker);
        stoppedBrokers.remove(broker);
        topics.values().forEach(topic -> topic.replicas.remove(broker));
        List<Topic> lostTopics = topics.values().stream()
                .filter(topic -> topic.replicas.isEmpty())
                .toList();
        topics.values().removeAll(lostTopics);
        return lostTopics;
    }

    boolean hasLeader(Topic topic) {
        return !Collections.disjoint(topic.replicas, liveBrokers);
    }

    List<Topic> listVisibleTopics() {
        return topics.values().stream().filter(topic -> !isHidden(topic.name)).toList();
    }

    static <T> T pickRandom(Collection<T> choices, Random random) {
        return List.copyOf(choices).get(random.nextInt(choices.size()));
    }

    private boolean isHidden(String topic) {
        return hasHidingAcl && topic.startsWith("hr.");
    }

    @Override
    public LiveBrokers readBrokers() {
        if (liveBrokers.isEmpty()) {
            throw new UnreachableKafkaException("No broker is up");
        }
        return new LiveBrokers(
                clusterId,
                liveBrokers.stream()
                        .map(id -> new LiveBroker(new BrokerId(id), "broker-" + id, 9092, Optional.empty()))
                        .toList());
    }

    @Override
    public TopicVisibility readVisibility(Collection<Integer> brokers, Set<String> suspects) {
        readBrokers();
        List<BrokerLogs> logs = brokers.stream().map(this::readLogDirectories).toList();
        Set<String> hiddenTopics = Stream.concat(
                        suspects.stream(), logs.stream().flatMap(broker -> broker.bytesByTopic().keySet().stream()))
                .filter(this::isHidden)
                .collect(Collectors.toSet());
        return new TopicVisibility(logs, hiddenTopics, hasHidingAcl ? Set.of(HIDDEN_PATTERN) : Set.of());
    }

    private BrokerLogs readLogDirectories(int broker) {
        return liveBrokers.contains(broker)
                ? new BrokerLogs(
                        broker,
                        topics.values().stream()
                                .filter(topic -> topic.replicas.contains(broker))
                                .collect(Collectors.toMap(topic -> topic.name, topic -> topic.endOffset)),
                        Optional.empty())
                : new BrokerLogs(broker, Map.of(), Optional.of("down"));
    }

    @Override
    public Map<PartitionId, LogSpan> readLogs() {
        readBrokers();
        if (!listVisibleTopics().stream().allMatch(this::hasLeader)) {
            throw new UnreachableKafkaException("A partition has no leader");
        }
        return listVisibleTopics().stream()
                .collect(Collectors.toMap(Topic::partition, topic -> new LogSpan(topic.startOffset, topic.endOffset)));
    }

    @Override
    public List<GroupState> readGroups() {
        readBrokers();
        return List.of(new GroupState(
                "app",
                0,
                Set.of(),
                listVisibleTopics().stream()
                        .filter(topic -> topic.committedOffset > 0)
                        .collect(Collectors.toMap(Topic::partition, topic -> topic.committedOffset))));
    }

    @Override
    public Set<PartitionId> selectWithoutRecords(Map<PartitionId, LogSpan> ranges) {
        return Maps.filterEntries(ranges, range -> {
                    Topic topic = topics.get(range.getKey().topic());
                    return range.getValue().start()
                            >= range.getValue().end() - (topic == null ? 0 : topic.trailingMarkers);
                })
                .keySet();
    }

    @Override
    public Function<PartitionId, Optional<Long>> readCopiedOffsets(String source) {
        readBrokers();
        return partition -> Optional.ofNullable(mirrorOffsets.get(partition));
    }

    @Override
    public Set<String> listTopicsWithOtherProducers(Set<PartitionId> partitions, String source) {
        return listVisibleTopics().stream()
                .filter(topic -> topic.hasOwnRecords && partitions.contains(topic.partition()))
                .map(topic -> topic.name)
                .collect(Collectors.toSet());
    }

    @Override
    public Set<PartitionId> listPartitionsWithKnownClients(Set<PartitionId> partitions, String source) {
        Set<String> written = listTopicsWithOtherProducers(partitions, source);
        return partitions.stream()
                .filter(partition -> written.contains(partition.topic()))
                .collect(Collectors.toSet());
    }

    @Override
    public Map<String, String> readTopicIds() {
        readBrokers();
        return listVisibleTopics().stream().collect(Collectors.toMap(topic -> topic.name, topic -> topic.id));
    }

    @Override
    public Map<PartitionId, Long> readStableOffsets() {
        return readLogs().entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, log -> log.getValue()
                .end()));
    }

    @Override
    public OptionalInt countTransactionalProducers(PartitionId partition) {
        return OptionalInt.of(Objects.requireNonNull(topics.get(partition.topic())).transactionalProducers);
    }

    @Override
    public List<TopicDefinition> listCompactedTopics(Set<String> skipped) {
        return listVisibleTopics().stream()
                .filter(topic -> topic.isCompacted && !skipped.contains(topic.name))
                .map(topic -> new TopicDefinition(
                        topic.name,
                        1,
                        1,
                        Map.of(
                                "cleanup.policy",
                                "compact",
                                "delete.retention.ms",
                                String.valueOf(topic.tombstoneRetention.toMillis()))))
                .toList();
    }

    @Override
    public AccessRules readAccessRules() {
        readBrokers();
        return accessRules;
    }

    @Override
    public RecordLogs openRecords() {
        return this;
    }

    @Override
    public Map<PartitionId, LogBounds> readBounds(Set<String> names) {
        return readLogs().entrySet().stream()
                .filter(log -> names.contains(log.getKey().topic()))
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        log -> new LogBounds(
                                log.getValue().start(),
                                log.getValue().end(),
                                false,
                                Objects.requireNonNull(topics.get(log.getKey().topic())).isCompacted)));
    }

    @Override
    public Map<LogRange, List<RecordDigest>> readRecords(Collection<LogRange> ranges) {
        return ranges.stream().distinct().collect(Collectors.toMap(range -> range, range -> {
            Topic topic = Objects.requireNonNull(topics.get(range.partition().topic()));
            return LongStream.range(range.from(), Math.min(range.to(), topic.endOffset - topic.trailingMarkers))
                    .limit(range.limit())
                    .mapToObj(offset ->
                            new RecordDigest(offset, 0, false, offset == topic.offsetOfOtherKey ? 1 : 0, topic.content))
                    .toList();
        }));
    }

    @Override
    public void scanOffsetSyncs(String source, Predicate<List<OffsetSync>> pageHandler) {}
}
