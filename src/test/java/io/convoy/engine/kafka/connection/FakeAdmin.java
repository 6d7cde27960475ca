package io.convoy.engine.kafka.connection;

import io.convoy.ReadFaults;
import io.convoy.ReadFaults.Fault;
import io.convoy.Stubs;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.DescribeProducersResult.PartitionProducerState;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.admin.internals.CoordinatorKey;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Answers the admin client's calls from a {@link FakeKafka}, through {@link ReadFaults}. Like the real client, it fails
 * the future of a requested topic, partition or broker about which the response says nothing.
 */
record FakeAdmin(String source, FakeKafka kafka, ReadFaults faults) implements Stubs.Behavior {

    private static final long PRODUCER_ID = 7;

    @Override
    public Object answer(String method, Object[] arguments) {
        return AdminResults.ofMethod(method, listResultArguments(method, arguments));
    }

    static ApiException createError(Fault fault) {
        return fault == Fault.TIMEOUT
                ? new TimeoutException("Injected timeout")
                : new UnknownServerException("Injected failure");
    }

    @SuppressWarnings("unchecked")
    private List<?> listResultArguments(String method, Object[] arguments) {
        return switch (method) {
            case "describeCluster" ->
                List.of(
                        read(method, () -> toNodes(kafka.liveBrokers)),
                        KafkaFuture.completedFuture(Node.noNode()),
                        KafkaFuture.completedFuture(source),
                        KafkaFuture.completedFuture(Set.of()));
            case "listTopics" -> List.of(read(method, this::listTopics));
            case "describeTopics" ->
                Arrays.asList(null, readEach(method, (Collection<String>) arguments[0], this::describeTopic));
            case "describeConfigs" ->
                List.of(readEach(method, (Collection<ConfigResource>) arguments[0], this::describeConfig));
            case "incrementalAlterConfigs" -> {
                ((Map<ConfigResource, Collection<AlterConfigOp>>) arguments[0])
                        .forEach((topic, changes) -> changes.forEach(change -> getTopic(topic.name())
                                .settings
                                .put(
                                        change.configEntry().name(),
                                        change.configEntry().value())));
                yield List.of(Map.of());
            }
            case "describeLogDirs" ->
                List.of(readEach(method, (Collection<Integer>) arguments[0], this::describeLogDirs));
            case "describeAcls" -> List.of(read(method, this::listAcls));
            case "describeClientQuotas" -> List.of(read(method, Map::of));
            case "describeUserScramCredentials" -> List.of(read(method, DescribeUserScramCredentialsResponseData::new));
            case "listOffsets" -> List.of(listOffsets((Map<TopicPartition, OffsetSpec>) arguments[0]));
            case "listGroups" -> List.of(KafkaFuture.completedFuture(listGroupsOrError()));
            case "describeConsumerGroups" ->
                List.of(readEach(method, (Collection<String>) arguments[0], FakeAdmin::describeGroup));
            case "listConsumerGroupOffsets" ->
                List.of(((Map<String, ?>) arguments[0])
                        .keySet().stream()
                                .collect(Collectors.toMap(
                                        CoordinatorKey::byGroupId,
                                        group -> read(method + " " + group, () -> listCommittedOffsets(group)))));
            case "listTransactions" ->
                List.of(KafkaFuture.completedFuture(Map.of(1, read(method, this::listTransactions))));
            case "describeProducers" ->
                List.of(((Collection<TopicPartition>) arguments[0])
                        .stream().collect(Collectors.toMap(partition -> partition, partition -> read(
                                        method + " " + partition, () -> listProducers(partition.topic()))
                                .thenApply(PartitionProducerState::new))));
            case "deleteTopics" -> {
                kafka.deletions.addAll((Collection<String>) arguments[0]);
                yield Arrays.asList(null, Map.of());
            }
            case "unregisterBroker" ->
                List.of(KafkaFuture.completedFuture(kafka.deletions.add("broker " + arguments[0]))
                        .thenApply(isAdded -> null));
            default -> throw new AssertionError("The fake has no method " + method);
        };
    }

    private <T> KafkaFuture<T> read(String name, Supplier<T> answer) {
        return AdminResults.complete(() -> faults.read(source, name, answer, FakeAdmin::createError));
    }

    private <K, V> Map<K, KafkaFuture<V>> readEach(String method, Collection<K> keys, Function<K, V> answer) {
        return AdminResults.completeEach(keys, key -> {
            faults.nextFault(source, method + " " + key).ifPresent(fault -> {
                throw createError(fault);
            });
            return answer.apply(key);
        });
    }

    private Map<String, TopicListing> listTopics() {
        return kafka.topics.keySet().stream()
                .filter(name -> !name.startsWith(FakeKafka.HIDDEN_PREFIX))
                .collect(Collectors.toMap(name -> name, name -> new TopicListing(name, getTopic(name).id, false)));
    }

    private FakeKafka.Topic getTopic(String name) {
        if (kafka.hasAcl() && name.startsWith(FakeKafka.HIDDEN_PREFIX)) {
            throw new TopicAuthorizationException(name);
        }
        return Optional.ofNullable(kafka.topics.get(name)).orElseThrow(UnknownTopicOrPartitionException::new);
    }

    private Config describeConfig(ConfigResource resource) {
        return new Config(Stream.ofNullable(kafka.topics.get(resource.name()))
                .flatMap(topic -> topic.settings.entrySet().stream())
                .map(setting -> new ConfigEntry(setting.getKey(), setting.getValue()))
                .toList());
    }

    private TopicDescription describeTopic(String name) {
        List<Node> replicas = toNodes(getTopic(name).replicas);
        TopicPartitionInfo partition = new TopicPartitionInfo(0, replicas.get(0), replicas, replicas);
        return new TopicDescription(name, false, List.of(partition), Set.of(), getTopic(name).id);
    }

    private Map<String, LogDirDescription> describeLogDirs(int broker) {
        Map<TopicPartition, ReplicaInfo> replicas = kafka.topics.entrySet().stream()
                .filter(topic -> topic.getValue().replicas.contains(broker))
                .collect(Collectors.toMap(
                        topic -> new TopicPartition(topic.getKey(), 0),
                        topic -> new ReplicaInfo(topic.getValue().endOffset, 0, false)));
        return Map.of("/data", new LogDirDescription(null, replicas));
    }

    private List<AclBinding> listAcls() {
        if (!kafka.hasAcl()) {
            throw new SecurityDisabledException("The fake has no authorizer");
        }
        return List.of(new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, FakeKafka.HIDDEN_PREFIX, PatternType.PREFIXED),
                new AccessControlEntry("User:convoy", "*", AclOperation.ALL, AclPermissionType.DENY)));
    }

    private Map<TopicPartition, KafkaFuture<ListOffsetsResultInfo>> listOffsets(Map<TopicPartition, OffsetSpec> specs) {
        return readEach(
                "listOffsets",
                specs.keySet(),
                partition -> new ListOffsetsResultInfo(
                        specs.get(partition) instanceof OffsetSpec.EarliestSpec
                                ? 0
                                : getTopic(partition.topic()).endOffset,
                        -1,
                        Optional.empty()));
    }

    /** The result of a group listing takes the brokers' errors as elements. */
    private List<?> listGroupsOrError() {
        try {
            return faults.read(source, "listGroups", this::listGroups, FakeAdmin::createError);
        } catch (ApiException e) {
            return List.of(e);
        }
    }

    private List<GroupListing> listGroups() {
        return kafka.topics.values().stream()
                .flatMap(topic -> topic.committedOffsets.keySet().stream())
                .distinct()
                .map(group -> new GroupListing(
                        group, Optional.of(GroupType.CLASSIC), "consumer", Optional.of(GroupState.EMPTY)))
                .toList();
    }

    private static ConsumerGroupDescription describeGroup(String group) {
        return new ConsumerGroupDescription(
                group,
                false,
                List.of(),
                "",
                GroupType.CLASSIC,
                GroupState.EMPTY,
                Node.noNode(),
                Set.of(),
                Optional.empty(),
                Optional.empty());
    }

    private Map<TopicPartition, OffsetAndMetadata> listCommittedOffsets(String group) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        kafka.topics.forEach((name, topic) -> Optional.ofNullable(topic.committedOffsets.get(group))
                .ifPresent(offset -> offsets.put(new TopicPartition(name, 0), new OffsetAndMetadata(offset))));
        return offsets;
    }

    private List<TransactionListing> listTransactions() {
        return kafka.topics.values().stream()
                .flatMap(topic -> topic.producer.stream())
                .filter(id -> !id.isEmpty())
                .map(id -> new TransactionListing(id, PRODUCER_ID, TransactionState.COMPLETE_COMMIT))
                .toList();
    }

    private List<ProducerState> listProducers(String topic) {
        return getTopic(topic).producer.stream()
                .map(id -> new ProducerState(
                        PRODUCER_ID,
                        0,
                        0,
                        0,
                        id.isEmpty() ? OptionalInt.empty() : OptionalInt.of(0),
                        OptionalLong.empty()))
                .toList();
    }

    private static List<Node> toNodes(List<Integer> brokers) {
        return brokers.stream().map(id -> new Node(id, "127.21.1." + id, 9092)).toList();
    }
}
