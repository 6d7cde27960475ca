package io.convoy.kafka.client;

import io.convoy.inventory.model.KafkaSecurity;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.PartitionId;
import io.convoy.kafka.model.PartitionState;
import io.convoy.kafka.model.Replicas;
import io.convoy.kafka.placement.SourceAndDestination;
import io.convoy.kafka.reassignment.SimulatedCluster;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;

/**
 * A fake Kafka admin client for a simulated cluster of any size. It answers the calls that a reassignment makes between
 * two full cluster reads. It stores configuration changes but moves no replicas.
 */
public final class SimulatedAdmin {

    private final SimulatedCluster cluster;
    private final Map<BrokerId, Node> nodes = new HashMap<>();
    private final Map<String, List<PartitionId>> topics;
    private final Map<ConfigResource, Map<String, String>> settings = new HashMap<>();

    public SimulatedAdmin(SimulatedCluster cluster, SourceAndDestination sides) {
        this.cluster = cluster;
        Stream.concat(sides.sources().stream(), sides.destinations().stream())
                .forEach(broker -> nodes.put(broker.id(), new Node(broker.id().value(), "host", 9092)));
        this.topics = cluster.kafka().partitions().stream()
                .map(PartitionState::id)
                .collect(Collectors.groupingBy(PartitionId::topic));
    }

    public LiveCluster live() {
        Admin admin = (Admin)
                Proxy.newProxyInstance(Admin.class.getClassLoader(), new Class<?>[] {Admin.class}, this::answer);
        KafkaConnection way = new KafkaConnection("access", "host:9092", Optional.empty(), KafkaSecurity.NONE);
        return new LiveCluster(admin, Duration.ofMinutes(1), new KafkaErrorTranslator(way, () -> {}));
    }

    /** Returns the topic's settings as a mutable map, which the test may change. */
    public Map<String, String> settingsOf(String topic) {
        return settingsOf(new ConfigResource(ConfigResource.Type.TOPIC, topic));
    }

    private Map<String, String> settingsOf(ConfigResource resource) {
        return settings.computeIfAbsent(resource, unset -> new HashMap<>());
    }

    /** Returns the values of all settings of all topics and brokers. */
    public List<String> values() {
        return settings.values().stream().flatMap(own -> own.values().stream()).toList();
    }

    @SuppressWarnings("unchecked")
    private Object answer(Object admin, Method call, Object[] given) throws ReflectiveOperationException {
        List<?> parts =
                switch (call.getName()) {
                    case "describeCluster" ->
                        Stream.of(nodes.values(), Node.noNode(), "id", Set.of())
                                .map(KafkaFuture::completedFuture)
                                .toList();
                    case "listPartitionReassignments" -> List.of(KafkaFuture.completedFuture(running()));
                    case "describeTopics" -> Arrays.asList(null, each((Collection<String>) given[0], this::topic));
                    case "describeConfigs" -> List.of(each((Collection<ConfigResource>) given[0], this::config));
                    case "incrementalAlterConfigs" ->
                        List.of(alter((Map<ConfigResource, Collection<AlterConfigOp>>) given[0]));
                    case "describeLogDirs", "alterPartitionReassignments" -> List.of(Map.of());
                    case "electLeaders" -> List.of(KafkaFuture.completedFuture(Map.of()));
                    default -> throw new AssertionError(admin.getClass() + " was asked " + call.getName());
                };
        // Kafka's result classes have no public constructors.
        Constructor<?> result = Arrays.stream(call.getReturnType().getDeclaredConstructors())
                .filter(way -> way.getParameterCount() == parts.size())
                .findFirst()
                .orElseThrow();
        result.setAccessible(true);
        return result.newInstance(parts.toArray());
    }

    private static <K, V> Map<K, KafkaFuture<V>> each(Collection<K> keys, Function<K, V> answer) {
        return keys.stream()
                .collect(Collectors.toMap(key -> key, key -> KafkaFuture.completedFuture(answer.apply(key))));
    }

    private Map<TopicPartition, PartitionReassignment> running() {
        return cluster.moving().stream()
                .collect(Collectors.toMap(
                        state -> new TopicPartition(
                                state.id().topic(), state.id().partition()),
                        state -> new PartitionReassignment(
                                ids(state.replicas().assigned()),
                                ids(state.replicas().adding()),
                                ids(state.replicas().removing()))));
    }

    private TopicDescription topic(String name) {
        return new TopicDescription(
                name,
                false,
                topics.getOrDefault(name, List.of()).stream()
                        .map(this::partition)
                        .toList());
    }

    private TopicPartitionInfo partition(PartitionId id) {
        Replicas replicas = cluster.kafka().partition(id).replicas();
        return new TopicPartitionInfo(
                id.partition(),
                nodes.get(replicas.leader().orElseThrow()),
                replicas.assigned().stream().map(nodes::get).toList(),
                replicas.inSync().stream().map(nodes::get).toList());
    }

    private Config config(ConfigResource resource) {
        return new Config(settingsOf(resource).entrySet().stream()
                .map(set -> new ConfigEntry(
                        set.getKey(),
                        set.getValue(),
                        ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG,
                        false,
                        false,
                        List.of(),
                        ConfigEntry.ConfigType.STRING,
                        ""))
                .toList());
    }

    private Map<ConfigResource, ?> alter(Map<ConfigResource, Collection<AlterConfigOp>> changes) {
        changes.forEach((resource, operations) -> operations.forEach(operation -> settingsOf(resource)
                .compute(
                        operation.configEntry().name(),
                        (key, before) -> operation.opType() == AlterConfigOp.OpType.SET
                                ? operation.configEntry().value()
                                : null)));
        return Map.of();
    }

    private static List<Integer> ids(Collection<BrokerId> brokers) {
        return brokers.stream().map(BrokerId::value).toList();
    }
}
