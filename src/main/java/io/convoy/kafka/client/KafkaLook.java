package io.convoy.kafka.client;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import io.convoy.base.ByteSize;
import io.convoy.kafka.client.Quorum.Learner;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.Disk;
import io.convoy.kafka.model.KafkaView;
import io.convoy.kafka.model.KafkaView.LiveBroker;
import io.convoy.kafka.model.LiveBrokers;
import io.convoy.kafka.model.PartitionId;
import io.convoy.kafka.model.PartitionState;
import io.convoy.kafka.model.Replicas;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Reads a snapshot of a cluster's brokers, partitions and quorum through the admin API. */
public final class KafkaLook {

    private static final String MIN_IN_SYNC = "min.insync.replicas";

    /**
     * The time after which a voter counts as lagging. A healthy controller fetches at least twice a second, because the
     * active controller writes that often.
     */
    private static final long CAUGHT_UP_MILLIS = 10_000;

    private final Admin admin;
    private final Answers answers;

    /**
     * Waits for an admin request with a timeout, and turns a failure into an {@link UnreachableKafkaException} that
     * names the action.
     */
    public interface Answers {
        <T> T of(KafkaFuture<T> future, String doing);
    }

    KafkaLook(Admin admin, Answers answers) {
        this.admin = admin;
        this.answers = answers;
    }

    KafkaView view() {
        LiveBrokers alive = brokers();
        Map<Integer, Map<String, LogDirDescription>> directories = directories(alive.ids());
        List<LiveBroker> brokers = alive.brokers().stream()
                .map(broker -> withFreeSpace(
                        broker, directories.getOrDefault(broker.id().value(), Map.of())))
                .toList();
        return new KafkaView(alive.clusterId(), brokers, partitions(sizes(directories)), disks(directories));
    }

    private static LiveBroker withFreeSpace(LiveBroker broker, Map<String, LogDirDescription> disks) {
        OptionalLong free = disks.values().stream()
                .flatMapToLong(disk -> disk.usableBytes().stream())
                .min();
        return new LiveBroker(
                broker.id(),
                broker.host(),
                broker.port(),
                broker.rack(),
                free.stream().mapToObj(ByteSize::new).findFirst());
    }

    LiveBrokers brokers() {
        DescribeClusterResult cluster = admin.describeCluster();
        List<LiveBroker> brokers = answers.of(cluster.nodes(), "describing the cluster").stream()
                .map(KafkaLook::broker)
                .toList();
        return new LiveBrokers(answers.of(cluster.clusterId(), "naming the cluster"), brokers);
    }

    Set<Integer> registered() {
        try {
            DescribeClusterOptions all = new DescribeClusterOptions().includeFencedBrokers(true);
            return answers.of(admin.describeCluster(all).nodes(), "describing registered brokers").stream()
                    .map(Node::id)
                    .collect(Collectors.toSet());
        } catch (UnreachableKafkaException e) {
            if (e.getCause() instanceof UnsupportedVersionException) {
                return Set.copyOf(brokers().ids());
            }
            throw e;
        }
    }

    /** Counts the current and pending replicas of each broker, including brokers that are down. */
    Map<BrokerId, Long> replicas() {
        return topics(names()).stream()
                .flatMap(topic -> topic.partitions().stream())
                .flatMap(partition -> partition.replicas().stream())
                .collect(groupingBy(KafkaLook::id, counting()));
    }

    private static LiveBroker broker(Node node) {
        return new LiveBroker(
                new BrokerId(node.id()),
                node.host(),
                node.port(),
                Optional.ofNullable(node.rack()).filter(rack -> !rack.isBlank()));
    }

    /**
     * Reads again only the brokers, the given topics and the topics with a running reassignment. Sizes and settings are
     * taken from the previous snapshot.
     */
    KafkaView again(KafkaView before, Set<String> topics) {
        LiveBrokers alive = brokers();
        Map<TopicPartition, PartitionReassignment> running = running();
        Set<String> asked = new HashSet<>(topics);
        running.keySet().forEach(partition -> asked.add(partition.topic()));
        Map<PartitionId, PartitionState> known = before.partitions().stream()
                .filter(partition -> asked.contains(partition.id().topic()))
                .collect(Collectors.toMap(PartitionState::id, partition -> partition));
        Map<String, Integer> minInSync = new HashMap<>();
        known.values().forEach(partition -> minInSync.put(partition.id().topic(), partition.minInSync()));
        List<PartitionState> now = states(
                topics(asked),
                running,
                partition -> Optional.ofNullable(known.get(partition))
                        .map(PartitionState::size)
                        .orElse(new ByteSize(0)),
                topic -> minInSync.getOrDefault(topic, 1));
        boolean areSame = alive.ids().equals(new LiveBrokers(before.clusterId(), before.brokers()).ids());
        return before.with(areSame ? before.brokers() : alive.brokers(), now);
    }

    private List<PartitionState> partitions(Map<TopicPartition, Long> sizes) {
        Set<String> names = names();
        Map<String, Integer> minInSync = minInSync(names);
        return states(
                topics(names),
                running(),
                partition -> new ByteSize(
                        sizes.getOrDefault(new TopicPartition(partition.topic(), partition.partition()), 0L)),
                topic -> minInSync.getOrDefault(topic, 1));
    }

    private Map<TopicPartition, PartitionReassignment> running() {
        return answers.of(admin.listPartitionReassignments().reassignments(), "listing reassignments");
    }

    private static List<PartitionState> states(
            Collection<TopicDescription> topics,
            Map<TopicPartition, PartitionReassignment> running,
            Function<PartitionId, ByteSize> sizes,
            ToIntFunction<String> minInSync) {
        List<PartitionState> states = new ArrayList<>();
        for (TopicDescription topic : topics) {
            int least = minInSync.applyAsInt(topic.name());
            for (TopicPartitionInfo info : topic.partitions()) {
                PartitionId id = new PartitionId(topic.name(), info.partition());
                Optional<PartitionReassignment> move =
                        Optional.ofNullable(running.get(new TopicPartition(topic.name(), info.partition())));
                states.add(new PartitionState(id, replicas(info, move), sizes.apply(id), least));
            }
        }
        return states;
    }

    private Set<String> names() {
        return answers.of(
                admin.listTopics(new ListTopicsOptions().listInternal(true)).names(), "listing topics");
    }

    private Collection<TopicDescription> topics(Set<String> names) {
        return answers.of(admin.describeTopics(names).allTopicNames(), "describing topics")
                .values();
    }

    private static Replicas replicas(TopicPartitionInfo info, Optional<PartitionReassignment> running) {
        return new Replicas(
                info.replicas().stream().map(KafkaLook::id).toList(),
                Optional.ofNullable(info.leader())
                        .filter(node -> !node.isEmpty())
                        .map(KafkaLook::id),
                new HashSet<>(info.isr().stream().map(KafkaLook::id).toList()),
                running.map(move -> ids(move.addingReplicas())).orElse(Set.of()),
                running.map(move -> ids(move.removingReplicas())).orElse(Set.of()));
    }

    private static BrokerId id(Node node) {
        return new BrokerId(node.id());
    }

    private static Set<BrokerId> ids(Collection<Integer> brokers) {
        return new HashSet<>(brokers.stream().map(BrokerId::new).toList());
    }

    private Map<Integer, Map<String, LogDirDescription>> directories(List<Integer> brokers) {
        return answers.of(admin.describeLogDirs(brokers).allDescriptions(), "describing log directories");
    }

    private static List<Disk> disks(Map<Integer, Map<String, LogDirDescription>> directories) {
        List<Disk> disks = new ArrayList<>();
        directories.forEach((broker, ofBroker) ->
                ofBroker.forEach((path, directory) -> disks.add(disk(new BrokerId(broker), path, directory))));
        return disks;
    }

    private static Disk disk(BrokerId broker, String path, LogDirDescription directory) {
        return new Disk(
                broker,
                path,
                directory.replicaInfos().values().stream()
                        .mapToLong(ReplicaInfo::size)
                        .sum(),
                known(directory.totalBytes()),
                known(directory.usableBytes()),
                Optional.ofNullable(directory.error()).map(Throwable::toString));
    }

    private static Optional<Long> known(OptionalLong bytes) {
        return bytes.isPresent() ? Optional.of(bytes.getAsLong()) : Optional.empty();
    }

    /**
     * Returns the size of each partition's largest replica, because a replica that is still being copied is smaller.
     */
    private static Map<TopicPartition, Long> sizes(Map<Integer, Map<String, LogDirDescription>> directories) {
        Map<TopicPartition, Long> sizes = new HashMap<>();
        directories.values().stream()
                .flatMap(ofBroker -> ofBroker.values().stream())
                .map(LogDirDescription::replicaInfos)
                .forEach(replicas ->
                        replicas.forEach((partition, replica) -> sizes.merge(partition, replica.size(), Math::max)));
        return sizes;
    }

    private Map<String, Integer> minInSync(Set<String> topics) {
        List<ConfigResource> resources = topics.stream()
                .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic))
                .toList();
        Map<ConfigResource, Config> configs =
                answers.of(admin.describeConfigs(resources).all(), "describing topic configurations");
        Map<String, Integer> minInSync = new HashMap<>();
        configs.forEach((resource, config) -> minInSync.put(
                resource.name(), Integer.parseInt(config.get(MIN_IN_SYNC).value())));
        return minInSync;
    }

    /** Reads the KRaft quorum; returns empty if the cluster uses ZooKeeper. */
    Optional<Quorum> quorum() {
        try {
            QuorumInfo info = answers.of(admin.describeMetadataQuorum().quorumInfo(), "describing the quorum");
            return Optional.of(new Quorum(
                    info.leaderId(),
                    learners(info.voters()),
                    learners(info.observers()),
                    endpoints(info),
                    hosts(info),
                    lagging(info)));
        } catch (UnreachableKafkaException e) {
            if (e.getCause() instanceof UnsupportedVersionException) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static List<Learner> learners(List<QuorumInfo.ReplicaState> replicas) {
        return replicas.stream()
                .map(replica -> new Learner(replica.replicaId(), replica.replicaDirectoryId()))
                .toList();
    }

    private static Map<Integer, String> hosts(QuorumInfo info) {
        Map<Integer, String> hosts = new HashMap<>();
        info.nodes()
                .forEach((id, node) ->
                        node.endpoints().stream().findFirst().ifPresent(endpoint -> hosts.put(id, endpoint.host())));
        return hosts;
    }

    /**
     * Returns the voters that have not caught up recently. The latest caught-up timestamp serves as the current time,
     * because the active controller always counts as caught up by its own clock.
     */
    private static Set<Integer> lagging(QuorumInfo info) {
        long now = info.voters().stream()
                .mapToLong(voter -> voter.lastCaughtUpTimestamp().orElse(0))
                .max()
                .orElse(0);
        return info.voters().stream()
                .filter(voter -> voter.replicaId() != info.leaderId())
                .filter(voter -> now - voter.lastCaughtUpTimestamp().orElse(0) > CAUGHT_UP_MILLIS)
                .map(QuorumInfo.ReplicaState::replicaId)
                .collect(Collectors.toSet());
    }

    private static Set<RaftVoterEndpoint> endpoints(QuorumInfo info) {
        return Optional.ofNullable(info.nodes().get(info.leaderId()))
                .map(node -> Set.copyOf(node.endpoints()))
                .orElse(Set.of());
    }
}
