package io.convoy.engine.kafka.simulation;

import static io.convoy.engine.kafka.connection.AdminResults.complete;
import static io.convoy.engine.kafka.connection.AdminResults.completeEach;

import io.convoy.Stubs;
import io.convoy.engine.kafka.clients.BrokerMetricsReader;
import io.convoy.engine.kafka.clients.SubstitutedBrokerMetrics;
import io.convoy.engine.kafka.connection.AdminResults;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.KafkaRig;
import io.convoy.engine.kafka.connection.SubstitutedConnections;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.partitions.AssignmentDecisions;
import io.convoy.engine.kafka.partitions.CanaryRegistry;
import io.convoy.engine.kafka.partitions.ProducerLatency;
import io.convoy.engine.kafka.throttle.InMemoryThrottleLedger;
import io.convoy.engine.kafka.throttle.ThrottleLedger;
import io.convoy.migration.provision.PortProbe;
import io.convoy.migration.provision.ProvisionerSelector;
import io.convoy.simulation.Beans;
import io.convoy.simulation.ConvoyLink;
import io.convoy.simulation.StandIns;
import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.DescribeProducersResult.PartitionProducerState;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.clients.admin.internals.CoordinatorKey;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** Answers the admin client's calls from a {@link VirtualKafka}. {@link KafkaContract} compares it with real brokers. */
@SuppressWarnings("unchecked")
record VirtualAdmin(VirtualKafka kafka, ClientState applications, ConvoyLink link) implements Stubs.Behavior {

    static final Duration ROUND_TRIP = Duration.ofMillis(70);

    private static final Duration API_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration TIME_PER_TOPIC_CONFIG = Duration.ofMillis(4);
    private static final long DISK_BYTES = 4L << 40;

    /** Connects Convoy's beans to the cluster and its machines. */
    void install(Beans beans, VirtualMachines machines) {
        beans.putPerProcess(
                KafkaConnections.class, () -> new SubstitutedConnections(toClient(), toProducer(), ROUND_TRIP));
        PortProbe ports =
                (address, port) -> link.isOpen() ? kafka.network.probe(address) : PortProbe.PortState.NO_ANSWER;
        beans.put(PortProbe.class, ports);
        beans.put(BrokerMetricsReader.class, new SubstitutedBrokerMetrics(host -> {
            // Opening a JMX connection takes most of these round trips.
            VirtualTime.spend(ROUND_TRIP.multipliedBy(10));
            if (ports.probe(host, 0) != PortProbe.PortState.OPEN) {
                throw new UnreachableKafkaException("JMX at " + host + " does not answer");
            }
            return applications.readRequestCounters(host);
        }));
        beans.put(ProvisionerSelector.class, new ProvisionerSelector(() -> machines));
        beans.putStore(AssignmentDecisions.class, new KafkaRig.InMemoryDecisions());
        beans.putStore(ThrottleLedger.class, new InMemoryThrottleLedger());
        beans.putPerProcess(ProducerLatency.class, () -> beans.get(CanaryRegistry.class));
    }

    Admin toClient() {
        return Stubs.create(Admin.class, this);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The stub returns the future to its caller.
    Producer<byte[], byte[]> toProducer() {
        return Stubs.create(Producer.class, (method, arguments) -> {
            if (method.equals("send") && link.isOpen()) {
                ProducerRecord<byte[], byte[]> record = (ProducerRecord<byte[], byte[]>) arguments[0];
                kafka.getPartition(new TopicPartition(record.topic(), record.partition())).size +=
                        record.value().length;
            }
            return CompletableFuture.completedFuture(null);
        });
    }

    @Override
    public @Nullable Object answer(String method, Object[] arguments) {
        if (method.equals("close")) {
            return null;
        }
        VirtualTime.spend(ROUND_TRIP);
        kafka.advance();
        boolean isRead = method.startsWith("describe") || method.startsWith("list");
        boolean needsController = !isRead || method.equals("listPartitionReassignments");
        boolean isDelivered = link.isOpen()
                && kafka.live.stream().anyMatch(kafka::isResponding)
                && (kafka.hasController() || !needsController);
        List<?> result =
                isRead ? read(method, arguments) : new AdminWrites(kafka, isDelivered).write(method, arguments);
        if (isDelivered
                && (isRead
                        || link.acknowledge(method + " "
                                + AdminWrites.describe(arguments[method.equals("electLeaders") ? 1 : 0])))) {
            return AdminResults.ofMethod(method, result);
        }
        VirtualTime.spend(API_TIMEOUT);
        // A listing of groups has its errors among its elements.
        return AdminResults.ofMethod(
                method,
                method.equals("listGroups")
                        ? List.of(complete(() -> List.of(createTimeout())))
                        : result.stream().map(VirtualAdmin::timeOut).toList());
    }

    /** Replaces a future, or each in a map, with one that has timed out. */
    private static @Nullable Object timeOut(@Nullable Object result) {
        if (result instanceof Map<?, ?> futures) {
            return completeEach(futures.keySet(), key -> {
                throw createTimeout();
            });
        }
        return result == null
                ? null
                : complete(() -> {
                    throw createTimeout();
                });
    }

    private static TimeoutException createTimeout() {
        return new TimeoutException("Timed out waiting for a node assignment");
    }

    private List<?> read(String method, Object[] arguments) {
        return switch (method) {
            case "describeCluster" ->
                Stream.of(toNodes(kafka.live), Node.noNode(), VirtualKafka.CLUSTER_ID, Set.of())
                        .map(KafkaFuture::completedFuture)
                        .toList();
            case "describeMetadataQuorum" -> List.of(complete(this::describeQuorum));
            case "listTopics" ->
                List.of(complete(() ->
                        listTopics(arguments.length > 0 && ((ListTopicsOptions) arguments[0]).shouldListInternal())));
            case "describeTopics" ->
                Arrays.asList(null, completeEach((Collection<String>) arguments[0], this::describeTopic));
            case "describeConfigs" ->
                List.of(completeEach((Collection<ConfigResource>) arguments[0], this::describeConfig));
            case "describeLogDirs" -> List.of(describeLogDirs((Collection<Integer>) arguments[0]));
            case "listPartitionReassignments" ->
                List.of(complete(() -> kafka.replication.reassigned.stream()
                        .filter(VirtualPartition::isBeingReassigned)
                        .collect(Collectors.toMap(
                                partition -> partition.id,
                                partition -> new PartitionReassignment(
                                        partition.replicas, partition.adding, partition.removing)))));
            case "listOffsets" ->
                List.of(completeEntries(
                        (Map<TopicPartition, OffsetSpec>) arguments[0],
                        (id, spec) ->
                                new ListOffsetsResultInfo(findOffset(askLeader(id), spec), -1, Optional.empty())));
            case "describeProducers" ->
                List.of(completeEach((Collection<TopicPartition>) arguments[0], this::describeProducers));
            case "listGroups" ->
                List.of(complete(() -> arguments.length > 0
                                && ((ListGroupsOptions) arguments[0]).types().contains(GroupType.SHARE)
                        ? List.of()
                        : listGroups()));
            case "describeConsumerGroups" ->
                List.of(completeEach((Collection<String>) arguments[0], applications::describeGroup));
            case "listConsumerGroupOffsets" ->
                List.of(listCommittedOffsets((Map<String, ListConsumerGroupOffsetsSpec>) arguments[0]));
            case "listTransactions" -> List.of(complete(() -> Map.of(1, complete(List::of))));
            case "describeClientQuotas" -> List.of(complete(() -> Map.copyOf(kafka.quotas)));
            case "describeAcls" -> List.of(complete(this::describeAcls));
            default -> throw new AssertionError("The simulation has no " + method);
        };
    }

    private List<AclBinding> describeAcls() {
        if (kafka.hiddenTopics.isEmpty()) {
            throw new SecurityDisabledException("No authorizer is configured");
        }
        return kafka.hiddenTopics.stream()
                .map(topic -> new AclBinding(
                        new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                        new AccessControlEntry("User:convoy", "*", AclOperation.ALL, AclPermissionType.DENY)))
                .toList();
    }

    private PartitionProducerState describeProducers(TopicPartition id) {
        requireSupport(kafka.isAtLeast("2.8"));
        return new PartitionProducerState(applications.listProducers(askLeader(id)));
    }

    private VirtualPartition askLeader(TopicPartition id) {
        VirtualPartition partition = kafka.getPartition(id);
        if (!kafka.isResponding(partition.leader)) {
            throw createTimeout();
        }
        return partition;
    }

    private Map<String, TopicListing> listTopics(boolean withInternal) {
        Map<String, TopicListing> listing = kafka.topics.values().stream()
                .filter(topic -> !kafka.hiddenTopics.contains(topic.name()))
                .filter(topic -> withInternal || !new PartitionId(topic.name(), 0).isInternal())
                .collect(Collectors.toMap(
                        VirtualKafka.Topic::name, topic -> new TopicListing(topic.name(), topic.id(), false)));
        kafka.deletedAfterListing.forEach(kafka::deleteTopic);
        kafka.deletedAfterListing.clear();
        return listing;
    }

    private TopicDescription describeTopic(String name) {
        if (kafka.hiddenTopics.contains(name)) {
            throw new TopicAuthorizationException(Set.of(name));
        }
        VirtualKafka.Topic topic = kafka.getTopic(name);
        return new TopicDescription(
                name,
                false,
                topic.partitions().stream()
                        .map(partition -> new TopicPartitionInfo(
                                partition.id.partition(),
                                partition.leader == VirtualPartition.NO_LEADER ? null : kafka.getNode(partition.leader),
                                toNodes(partition.replicas),
                                toNodes(partition.inSync)))
                        .toList(),
                Set.of(),
                kafka.isAtLeast("2.8") ? topic.id() : Uuid.ZERO_UUID);
    }

    private Config describeConfig(ConfigResource resource) {
        requireResource(kafka, resource);
        boolean isTopic = resource.type() == ConfigResource.Type.TOPIC;
        VirtualTime.spend(isTopic ? TIME_PER_TOPIC_CONFIG : Duration.ZERO);
        List<ConfigEntry> entries = new ArrayList<>();
        Map<String, String> file = isTopic
                ? Map.of(VirtualKafka.MIN_IN_SYNC, String.valueOf(VirtualKafka.DEFAULT_MIN_IN_SYNC))
                : Objects.requireNonNull(kafka.brokers.get(Integer.valueOf(resource.name()))).settings;
        if (!isTopic && kafka.isAtLeast("4.3")) {
            entries.add(toEntry(VirtualKafka.CORDON, "", ConfigSource.DEFAULT_CONFIG));
        }
        file.forEach((key, value) -> entries.add(toEntry(key, value, ConfigSource.STATIC_BROKER_CONFIG)));
        kafka.getSettings(resource.type(), resource.name())
                .forEach((key, value) -> entries.add(toEntry(
                        key, value, isTopic ? ConfigSource.DYNAMIC_TOPIC_CONFIG : ConfigSource.DYNAMIC_BROKER_CONFIG)));
        return new Config(entries);
    }

    private static ConfigEntry toEntry(String key, String value, ConfigSource source) {
        return new ConfigEntry(key, value, source, false, false, List.of(), ConfigEntry.ConfigType.STRING, "");
    }

    private Map<Integer, ?> describeLogDirs(Collection<Integer> brokers) {
        Map<Integer, Map<TopicPartition, ReplicaInfo>> logs = new HashMap<>();
        brokers.forEach(broker -> logs.put(broker, new HashMap<>()));
        kafka.listPartitions().forEach(partition -> {
            for (Integer broker : partition.replicas) {
                Map<TopicPartition, ReplicaInfo> directory = logs.get(broker);
                if (directory != null) {
                    directory.put(partition.id, new ReplicaInfo(partition.sizeOn(broker), 0, false));
                }
            }
        });
        return completeEntries(logs, (broker, replicas) -> {
            requireLive(kafka, broker);
            return Map.of(
                    "/data",
                    new LogDirDescription(
                            null,
                            replicas,
                            DISK_BYTES,
                            kafka.fullDisks.contains(broker)
                                    ? 0
                                    : DISK_BYTES
                                            - replicas.values().stream()
                                                    .mapToLong(ReplicaInfo::size)
                                                    .sum()));
        });
    }

    private static long findOffset(VirtualPartition partition, OffsetSpec spec) {
        if (spec instanceof OffsetSpec.TimestampSpec) {
            return partition.findOffsetAfter((Long) StandIns.call(spec, "timestamp"));
        }
        return spec instanceof OffsetSpec.EarliestSpec ? partition.startOffset() : partition.endOffset();
    }

    private List<GroupListing> listGroups() {
        return applications.listGroups().stream()
                .map(name -> new GroupListing(
                        name, Optional.of(GroupType.CLASSIC), "consumer", Optional.of(GroupState.STABLE)))
                .toList();
    }

    private Map<CoordinatorKey, ?> listCommittedOffsets(Map<String, ListConsumerGroupOffsetsSpec> request) {
        return request.entrySet().stream()
                .collect(Collectors.toMap(
                        group -> CoordinatorKey.byGroupId(group.getKey()),
                        group -> complete(() -> applications.listCommittedOffsets(
                                group.getKey(), group.getValue().topicPartitions()))));
    }

    private QuorumInfo describeQuorum() {
        requireSupport(!kafka.usesZooKeeper());
        return kafka.quorum.describe();
    }

    static void requireSupport(boolean isSupported) {
        if (!isSupported) {
            throw new UnsupportedVersionException("The broker does not support this request");
        }
    }

    static void requireResource(VirtualKafka kafka, ConfigResource resource) {
        if (resource.type() == ConfigResource.Type.TOPIC) {
            kafka.getTopic(resource.name());
        } else {
            requireLive(kafka, Integer.parseInt(resource.name()));
        }
    }

    private static void requireLive(VirtualKafka kafka, int broker) {
        if (!kafka.live.contains(broker) || !kafka.isResponding(broker)) {
            VirtualTime.spend(API_TIMEOUT);
            throw createTimeout();
        }
    }

    private List<Node> toNodes(Collection<Integer> brokers) {
        List<Node> nodes = new ArrayList<>(brokers.size());
        brokers.forEach(broker -> nodes.add(kafka.getNode(broker)));
        return nodes;
    }

    private static <K, A, V> Map<K, ?> completeEntries(Map<K, A> request, BiFunction<K, A, V> answer) {
        return completeEach(request.keySet(), key -> answer.apply(key, Objects.requireNonNull(request.get(key))));
    }
}
