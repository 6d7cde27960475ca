package io.convoy.engine.kafka.simulation.twoclusters;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Maps;
import io.convoy.engine.kafka.connection.AdminResults;
import io.convoy.simulation.StandIns;
import io.convoy.simulation.VirtualTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.DescribeProducersResult;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.MemberAssignment;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.admin.internals.CoordinatorKey;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;

/** Answers the admin client's reading calls with the arguments for their results' constructors. */
@SuppressWarnings("unchecked")
record AdminReads(RecordCluster cluster, ClusterLink link) {

    private static final Set<AclOperation> ALL_RIGHTS = EnumSet.range(AclOperation.READ, AclOperation.IDEMPOTENT_WRITE);
    private static final long DISK_BYTES = 1L << 40;
    private static final long RECORD_BYTES = 1_000;

    List<?> answer(String method, Object[] arguments) {
        return switch (method) {
            case "describeCluster" ->
                List.of(
                        link.complete(() -> listNodes(Machine::isRunning)),
                        link.complete(Node::noNode),
                        link.complete(() -> cluster.clusterId),
                        link.complete(() -> ALL_RIGHTS));
            case "describeMetadataQuorum" -> List.of(link.complete(this::describeQuorum));
            case "listTopics" ->
                List.of(link.complete(() -> new TreeMap<>(
                        Maps.transformValues(cluster.topics, topic -> new TopicListing(topic.name, topic.id, false)))));
            case "describeTopics" -> Arrays.asList(null, describeTopics((Collection<String>) arguments[0]));
            case "describeConfigs" ->
                List.of(link.completeEach(
                        (Collection<ConfigResource>) arguments[0],
                        resource -> cluster.service.filterConfig(resource, describeConfig(resource))));
            case "describeLogDirs" ->
                List.of(link.completeEach((Collection<Integer>) arguments[0], this::describeLogDirs));
            case "listOffsets" ->
                List.of(listOffsets(
                        (Map<TopicPartition, OffsetSpec>) arguments[0],
                        arguments.length > 1 ? (ListOffsetsOptions) arguments[1] : new ListOffsetsOptions()));
            case "describeProducers" ->
                List.of(link.completeEach(
                        (Collection<TopicPartition>) arguments[0],
                        id -> new DescribeProducersResult.PartitionProducerState(
                                cluster.getLog(id).listProducers())));
            case "listTransactions" -> List.of(link.complete(() -> Map.of(1, link.complete(this::listTransactions))));
            case "listGroups" ->
                List.of(listGroups(arguments.length > 0 ? ((ListGroupsOptions) arguments[0]).types() : Set.of()));
            case "describeConsumerGroups" ->
                List.of(link.completeEach((Collection<String>) arguments[0], this::describeGroup));
            case "listConsumerGroupOffsets" ->
                List.of(link.completeEach(
                        ((Map<String, ?>) arguments[0])
                                .keySet().stream()
                                        .map(CoordinatorKey::byGroupId)
                                        .toList(),
                        key -> listCommits(key.idValue)));
            case "describeAcls" -> List.of(link.complete(() -> List.copyOf(cluster.authorizer.acls)));
            case "listPartitionReassignments" -> List.of(link.complete(Map::of));
            case "describeClientQuotas" -> List.of(link.complete(() -> new LinkedHashMap<>(cluster.quotas)));
            case "describeUserScramCredentials" ->
                List.of(link.complete(DescribeUserScramCredentialsResponseData::new));
            default -> throw new AssertionError("The simulation has no " + method);
        };
    }

    private List<Node> listNodes(Predicate<Machine> condition) {
        List<Node> nodes = new ArrayList<>();
        cluster.brokers.forEach((id, broker) -> {
            if (condition.test(broker)) {
                nodes.add(new Node(id, broker.address, RecordCluster.PORT, broker.rack));
            }
        });
        return nodes;
    }

    private QuorumInfo describeQuorum() {
        List<QuorumInfo.ReplicaState> voters = new ArrayList<>();
        cluster.brokers.forEach((id, broker) -> {
            OptionalLong caughtUp = OptionalLong.of(broker.isRunning() ? VirtualTime.currentTimeMillis() : 0);
            voters.add(AdminResults.create(QuorumInfo.ReplicaState.class, id, new Uuid(1, id), 1L, caughtUp, caughtUp));
        });
        return AdminResults.create(
                QuorumInfo.class, listNodes(Machine::isRunning).get(0).id(), 1L, 1L, voters, List.of(), Map.of());
    }

    private Map<String, ?> describeTopics(Collection<String> names) {
        List<Node> all = listNodes(broker -> true);
        List<Node> live = listNodes(Machine::isRunning);
        return link.completeEach(names, name -> {
            RecordTopic topic = cluster.getTopic(name);
            List<Node> replicas = all.subList(0, topic.replicas);
            List<Node> inSync = new ArrayList<>(replicas);
            inSync.retainAll(live);
            List<TopicPartitionInfo> partitions = new ArrayList<>();
            topic.logs.forEach(
                    log -> partitions.add(new TopicPartitionInfo(log.id.partition(), live.get(0), replicas, inSync)));
            return new TopicDescription(name, false, partitions, ALL_RIGHTS, topic.id);
        });
    }

    private Config describeConfig(ConfigResource resource) {
        if (resource.type() == ConfigResource.Type.TOPIC) {
            return toTopicConfig(cluster.getTopic(resource.name()).overrides);
        }
        List<ConfigEntry> entries = toEntries(
                Map.of("offsets.retention.minutes", String.valueOf(cluster.offsetsRetention.toMinutes())),
                ConfigSource.DEFAULT_CONFIG);
        entries.addAll(toEntries(
                getRunningBroker(Integer.parseInt(resource.name())).settings, ConfigSource.STATIC_BROKER_CONFIG));
        return new Config(entries);
    }

    static Config toTopicConfig(Map<String, String> overrides) {
        List<ConfigEntry> entries = toEntries(RecordTopic.DEFAULTS, ConfigSource.DEFAULT_CONFIG);
        entries.addAll(toEntries(overrides, ConfigSource.DYNAMIC_TOPIC_CONFIG));
        return new Config(entries);
    }

    private static List<ConfigEntry> toEntries(Map<String, String> settings, ConfigSource source) {
        List<ConfigEntry> entries = new ArrayList<>();
        settings.forEach((key, value) -> entries.add(
                new ConfigEntry(key, value, source, false, false, List.of(), ConfigEntry.ConfigType.STRING, "")));
        return entries;
    }

    private Machine getRunningBroker(int id) {
        return Optional.ofNullable(cluster.brokers.get(id))
                .filter(Machine::isRunning)
                .orElseThrow(() -> new TimeoutException("Broker " + id + " does not answer"));
    }

    private Map<String, LogDirDescription> describeLogDirs(int broker) {
        getRunningBroker(broker);
        Map<TopicPartition, ReplicaInfo> replicas = new HashMap<>();
        cluster.listLogs()
                .forEach(log -> replicas.put(log.id, new ReplicaInfo((log.end - log.start) * RECORD_BYTES, 0, false)));
        return Map.of("/data", new LogDirDescription(null, replicas, DISK_BYTES, DISK_BYTES / 2));
    }

    private Map<TopicPartition, ?> listOffsets(Map<TopicPartition, OffsetSpec> request, ListOffsetsOptions options) {
        return link.completeEach(
                request.keySet(),
                id -> new ListOffsetsResult.ListOffsetsResultInfo(
                        findOffset(cluster.getLog(id), requireNonNull(request.get(id)), options.isolationLevel()),
                        -1,
                        Optional.empty()));
    }

    private static long findOffset(RecordLog log, OffsetSpec spec, IsolationLevel isolation) {
        if (spec instanceof OffsetSpec.TimestampSpec) {
            long timestamp = (Long) StandIns.call(spec, "timestamp");
            return log.read(log.start, log.findLimit(isolation), IsolationLevel.READ_UNCOMMITTED).stream()
                    .filter(entry -> entry.payload().timestamp() >= timestamp)
                    .map(RecordLog.Entry::offset)
                    .findFirst()
                    .orElse(-1L);
        }
        return spec instanceof OffsetSpec.EarliestSpec ? log.start : log.findLimit(isolation);
    }

    private List<TransactionListing> listTransactions() {
        return cluster.transactionalIds.entrySet().stream()
                .map(id -> new TransactionListing(id.getKey(), id.getValue(), TransactionState.COMPLETE_COMMIT))
                .toList();
    }

    /** This result takes its errors as elements of the list. */
    private KafkaFuture<List<?>> listGroups(Set<GroupType> types) {
        if (!link.isOpen()) {
            return KafkaFuture.completedFuture(
                    List.of(new TimeoutException("Timed out waiting for a node assignment")));
        }
        return KafkaFuture.completedFuture(cluster.groups.entrySet().stream()
                .filter(group -> types.isEmpty() || types.contains(GroupType.CLASSIC))
                .map(group -> new GroupListing(
                        group.getKey(),
                        Optional.of(GroupType.CLASSIC),
                        group.getValue().isSimple() ? "" : "consumer",
                        Optional.of(group.getValue().state())))
                .toList());
    }

    private ConsumerGroupDescription describeGroup(String name) {
        ConsumerGroup group =
                Optional.ofNullable(cluster.groups.get(name)).orElseThrow(() -> new GroupIdNotFoundException(name));
        List<MemberDescription> members = group.assignment.stream()
                .map(partitions -> new MemberDescription(
                        name + "-1",
                        Optional.empty(),
                        Optional.empty(),
                        name,
                        "/127.48.9.1",
                        new MemberAssignment(partitions),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()))
                .toList();
        return new ConsumerGroupDescription(
                name,
                group.isSimple(),
                members,
                "range",
                GroupType.CLASSIC,
                group.state(),
                Node.noNode(),
                ALL_RIGHTS,
                Optional.empty(),
                Optional.empty());
    }

    private Map<TopicPartition, OffsetAndMetadata> listCommits(String group) {
        return new HashMap<>(Maps.transformValues(
                cluster.groups.getOrDefault(group, new ConsumerGroup()).commits,
                commit -> new OffsetAndMetadata(commit.offset())));
    }
}
