package io.convoy.engine.kafka.connection;

import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.engine.kafka.model.Replicas;
import io.convoy.engine.kafka.placement.SourceAndDestination;
import io.convoy.engine.kafka.reassignment.SimulatedCluster;
import io.convoy.inventory.model.KafkaSecurity;
import java.lang.reflect.InvocationHandler;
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

    /** Returns a cluster that only collects the partitions whose reassignments it is asked to change. */
    public static LiveCluster recordReassignments(List<String> partitions) {
        return connect((admin, method, arguments) -> {
            ((Map<?, ?>) arguments[0]).keySet().forEach(partition -> partitions.add(partition.toString()));
            return AdminResults.ofMethod("alterPartitionReassignments", List.of(Map.of()));
        });
    }

    public LiveCluster liveCluster() {
        return connect(this::handleAdminCall);
    }

    private static LiveCluster connect(InvocationHandler handler) {
        Admin admin =
                (Admin) Proxy.newProxyInstance(Admin.class.getClassLoader(), new Class<?>[] {Admin.class}, handler);
        KafkaConnection connection = new KafkaConnection("access", "host:9092", Optional.empty(), KafkaSecurity.NONE);
        return new LiveCluster(admin, Duration.ofMinutes(1), new KafkaErrorTranslator(connection, () -> {}));
    }

    /** Returns the topic's settings as a mutable map, which the test may change. */
    public Map<String, String> settingsOf(String topic) {
        return settingsOf(new ConfigResource(ConfigResource.Type.TOPIC, topic));
    }

    private Map<String, String> settingsOf(ConfigResource resource) {
        return settings.computeIfAbsent(resource, ignored -> new HashMap<>());
    }

    /** Returns the values of all settings of all topics and brokers. */
    public List<String> allSettingValues() {
        return settings.values().stream()
                .flatMap(resourceSettings -> resourceSettings.values().stream())
                .toList();
    }

    @SuppressWarnings("unchecked")
    private Object handleAdminCall(Object admin, Method method, Object[] arguments) {
        List<?> resultArguments =
                switch (method.getName()) {
                    case "describeCluster" ->
                        Stream.of(nodes.values(), Node.noNode(), "id", Set.of())
                                .map(KafkaFuture::completedFuture)
                                .toList();
                    case "listPartitionReassignments" -> List.of(KafkaFuture.completedFuture(listReassignments()));
                    case "describeTopics" ->
                        Arrays.asList(
                                null,
                                AdminResults.completeEach((Collection<String>) arguments[0], this::describeTopic));
                    case "describeConfigs" ->
                        List.of(AdminResults.completeEach(
                                (Collection<ConfigResource>) arguments[0], this::describeConfig));
                    case "incrementalAlterConfigs" ->
                        List.of(alterConfigs((Map<ConfigResource, Collection<AlterConfigOp>>) arguments[0]));
                    case "describeLogDirs", "alterPartitionReassignments" -> List.of(Map.of());
                    case "electLeaders" -> List.of(KafkaFuture.completedFuture(Map.of()));
                    default -> throw new AssertionError(admin.getClass() + " was asked " + method.getName());
                };
        return AdminResults.ofMethod(method.getName(), resultArguments);
    }

    private Map<TopicPartition, PartitionReassignment> listReassignments() {
        return cluster.reassigningPartitions().stream()
                .collect(Collectors.toMap(
                        state -> new TopicPartition(
                                state.id().topic(), state.id().partition()),
                        state -> new PartitionReassignment(
                                toIntegers(state.replicas().assigned()),
                                toIntegers(state.replicas().adding()),
                                toIntegers(state.replicas().removing()))));
    }

    private TopicDescription describeTopic(String name) {
        return new TopicDescription(
                name,
                false,
                topics.getOrDefault(name, List.of()).stream()
                        .map(this::describePartition)
                        .toList());
    }

    private TopicPartitionInfo describePartition(PartitionId id) {
        Replicas replicas = cluster.kafka().partition(id).replicas();
        return new TopicPartitionInfo(
                id.partition(),
                nodes.get(replicas.leader().orElseThrow()),
                replicas.assigned().stream().map(nodes::get).toList(),
                replicas.inSync().stream().map(nodes::get).toList());
    }

    private Config describeConfig(ConfigResource resource) {
        return new Config(settingsOf(resource).entrySet().stream()
                .map(setting -> new ConfigEntry(
                        setting.getKey(),
                        setting.getValue(),
                        ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG,
                        false,
                        false,
                        List.of(),
                        ConfigEntry.ConfigType.STRING,
                        ""))
                .toList());
    }

    private Map<ConfigResource, ?> alterConfigs(Map<ConfigResource, Collection<AlterConfigOp>> changes) {
        changes.forEach((resource, operations) -> operations.forEach(operation -> settingsOf(resource)
                .compute(
                        operation.configEntry().name(),
                        (key, oldValue) -> operation.opType() == AlterConfigOp.OpType.SET
                                ? operation.configEntry().value()
                                : null)));
        return Map.of();
    }

    private static List<Integer> toIntegers(Collection<BrokerId> brokers) {
        return brokers.stream().map(BrokerId::value).toList();
    }
}
