package io.convoy.engine.kafka.connection;

import io.convoy.ReadFaults;
import io.convoy.common.base.HostResolver;
import io.convoy.inventory.model.Cluster;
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
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.internals.KafkaFutureImpl;

/** Simulated Kafka clusters behind the real admin interface, each of whose reads passes through {@link ReadFaults}. */
public final class FaultyBrokers implements KafkaConnector {

    private final ReadFaults faults;
    private final HostResolver resolver;
    private final Map<String, Server> serversByAddress = new HashMap<>();

    /**
     * One cluster with a single topic.
     *
     * @param liveBrokers the advertised host of each running broker
     */
    public record Brokers(
            String clusterId, Map<Integer, String> liveBrokers, List<Integer> replicas, List<Integer> voters) {}

    private record Server(Brokers cluster, int id) {}

    public FaultyBrokers(ReadFaults faults, HostResolver resolver) {
        this.faults = faults;
        this.resolver = resolver;
    }

    /** Makes this broker of the cluster answer at the IP addresses. */
    public FaultyBrokers run(Brokers cluster, int id, String... addresses) {
        Arrays.stream(addresses).forEach(address -> serversByAddress.put(address, new Server(cluster, id)));
        return this;
    }

    @Override
    public LiveCluster getCluster(Cluster cluster) {
        return withTemporaryConnection(KafkaConnection.forCluster(cluster), Function.identity());
    }

    @Override
    public <T> T withTemporaryConnection(KafkaConnection connection, Function<LiveCluster, T> action) {
        Brokers cluster = Arrays.stream(connection.bootstrap().split(",", -1))
                .flatMap(endpoint -> findServer(endpoint.replaceFirst(":\\d+$", "")).stream())
                .findFirst()
                .orElseThrow(() -> new UnreachableKafkaException(connection.bootstrap() + " does not answer"))
                .cluster();
        Admin admin = (Admin) Proxy.newProxyInstance(
                Admin.class.getClassLoader(),
                new Class<?>[] {Admin.class},
                (proxy, method, arguments) ->
                        construct(method.getReturnType(), answer(connection.bootstrap(), cluster, method, arguments)));
        return action.apply(
                new LiveCluster(admin, Duration.ofMinutes(1), new KafkaErrorTranslator(connection, () -> {})));
    }

    private Optional<Server> findServer(String host) {
        return resolver.resolve(host).stream().findFirst().map(serversByAddress::get);
    }

    @SuppressWarnings("unchecked")
    private Object[] answer(String source, Brokers cluster, Method method, Object[] arguments) {
        return switch (method.getName()) {
            case "describeCluster" ->
                new Object[] {
                    read(
                            source,
                            "brokers",
                            () -> toNodes(cluster, cluster.liveBrokers().keySet())),
                    KafkaFuture.completedFuture(Node.noNode()),
                    read(source, "cluster id", cluster::clusterId),
                    KafkaFuture.completedFuture(Set.of())
                };
            case "listTopics" ->
                new Object[] {read(source, "topics", () -> Map.of("t", new TopicListing("t", Uuid.ONE_UUID, false)))};
            case "describeTopics" ->
                new Object[] {
                    null, toFutures((Collection<String>) arguments[0], topic -> describeTopic(source, cluster, topic))
                };
            case "describeLogDirs" ->
                new Object[] {
                    toFutures(
                            (Collection<Integer>) arguments[0],
                            id -> read(source, "disks " + id, () -> disks(cluster, id)))
                };
            case "describeConfigs" ->
                new Object[] {
                    toFutures(
                            (Collection<ConfigResource>) arguments[0], found -> describeConfig(source, cluster, found))
                };
            case "describeMetadataQuorum" ->
                new Object[] {read(source, "quorum", cluster::voters).thenApply(FaultyBrokers::toQuorum)};
            case "listPartitionReassignments" -> new Object[] {KafkaFuture.completedFuture(Map.of())};
            case "unregisterBroker", "unregisterController" -> new Object[] {KafkaFuture.completedFuture(null)};
            default -> throw new UnsupportedOperationException(method.getName());
        };
    }

    private KafkaFuture<TopicDescription> describeTopic(String source, Brokers cluster, String topic) {
        List<Node> replicas = toNodes(cluster, cluster.replicas());
        return read(source, "partitions", () -> List.of(new TopicPartitionInfo(0, replicas.get(0), replicas, replicas)))
                .thenApply(partitions -> new TopicDescription(topic, false, partitions));
    }

    /** The request goes to the broker's advertised host, and any other broker that runs there refuses it. */
    private KafkaFuture<Config> describeConfig(String source, Brokers cluster, ConfigResource resource) {
        if (resource.type() == ConfigResource.Type.BROKER) {
            int id = Integer.parseInt(resource.name());
            if (findServer(cluster.liveBrokers().getOrDefault(id, ""))
                    .filter(server -> server.id() == id)
                    .isEmpty()) {
                return fail(new InvalidRequestException("Unexpected broker id"));
            }
        }
        return read(source, "configuration", () -> new Config(List.of()));
    }

    private static Map<String, LogDirDescription> disks(Brokers cluster, int id) {
        Map<TopicPartition, ReplicaInfo> logs = cluster.replicas().contains(id)
                ? Map.of(new TopicPartition("t", 0), new ReplicaInfo(100, 0, false))
                : Map.of();
        return Map.of("/data", new LogDirDescription(null, logs));
    }

    private static QuorumInfo toQuorum(List<Integer> voters) {
        List<QuorumInfo.ReplicaState> states = voters.stream()
                .map(id -> construct(
                        QuorumInfo.ReplicaState.class, id, Uuid.ONE_UUID, 0L, OptionalLong.of(1), OptionalLong.of(1)))
                .toList();
        return construct(QuorumInfo.class, 1, 1L, 0L, states, List.of(), Map.of());
    }

    private static List<Node> toNodes(Brokers cluster, Collection<Integer> ids) {
        return ids.stream()
                .map(id -> new Node(id, cluster.liveBrokers().getOrDefault(id, ""), 9092))
                .toList();
    }

    private static <K, V> Map<K, KafkaFuture<V>> toFutures(Collection<K> keys, Function<K, KafkaFuture<V>> reader) {
        return keys.stream().collect(Collectors.toMap(key -> key, reader));
    }

    private <T> KafkaFuture<T> read(String source, String name, Supplier<T> answer) {
        try {
            return KafkaFuture.completedFuture(faults.<T, RuntimeException>read(
                    source,
                    name,
                    answer,
                    fault -> fault == ReadFaults.Fault.TIMEOUT
                            ? new TimeoutException("no answer")
                            : new UnknownServerException("failed")));
        } catch (TimeoutException | UnknownServerException e) {
            return fail(e);
        }
    }

    private static <T> KafkaFuture<T> fail(RuntimeException error) {
        KafkaFutureImpl<T> future = new KafkaFutureImpl<>();
        future.completeExceptionally(error);
        return future;
    }

    /** Kafka's result classes have no public constructors. */
    private static <T> T construct(Class<T> type, Object... arguments) {
        Constructor<?> constructor = Arrays.stream(type.getDeclaredConstructors())
                .filter(candidate -> candidate.getParameterCount() == arguments.length)
                .findFirst()
                .orElseThrow(() -> new AssertionError(type + " has no such constructor"));
        try {
            constructor.setAccessible(true);
            return type.cast(constructor.newInstance(arguments));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(type.getName(), e);
        }
    }
}
