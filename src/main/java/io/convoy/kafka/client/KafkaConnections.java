package io.convoy.kafka.client;

import io.convoy.inventory.model.Cluster;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Caches one admin client for each Kafka cluster, and creates consumers and producers on demand. */
@Singleton
public final class KafkaConnections {

    /** The client id by which brokers identify Convoy. */
    public static final String CLIENT_ID = "convoy";

    private static final Duration ANSWER = Duration.ofSeconds(15);

    /**
     * The timeout for one request, after which another broker is tried. A broker whose controller has just left the
     * quorum may not know the new leader and never replies.
     */
    private static final Duration ONE_BROKER = Duration.ofSeconds(4);

    /**
     * The fetch size per broker. It is small because all responses in flight share one memory limit (see {@code
     * docs/decisions}, decision 16).
     */
    private static final int FETCH_BYTES = 1 << 20;

    private static final Duration CLOSE = Duration.ofSeconds(2);

    private final Map<String, Link> links = new ConcurrentHashMap<>();
    private final ClientSettings settings;

    KafkaConnections() {
        this(System.getenv());
    }

    /**
     * Creates an empty cache of clients.
     *
     * @param environment the variables in which {@code env:} references to secrets are looked up
     */
    KafkaConnections(Map<String, String> environment) {
        this.settings = new ClientSettings(environment);
    }

    private record Link(KafkaConnection way, LiveCluster cluster, Admin admin) {}

    /** Returns the client for an inventory cluster, connected through any of its old or new addresses. */
    public LiveCluster to(Cluster cluster) {
        return link(cluster.name().value(), KafkaConnection.to(cluster)).cluster();
    }

    /**
     * Returns the topic and group operations for an inventory cluster, on the same connection as {@link #getCluster}.
     */
    public ClusterEndpointAdmin whole(Cluster cluster) {
        return endpoint(link(cluster.name().value(), KafkaConnection.to(cluster)));
    }

    /**
     * Returns the topic and group operations for one side of a two-cluster migration, using only the addresses of that
     * datacenter.
     */
    public ClusterEndpointAdmin side(Cluster cluster, String datacenter) {
        return endpoint(link(cluster.name() + " " + datacenter, KafkaConnection.to(cluster, datacenter)));
    }

    private ClusterEndpointAdmin endpoint(Link link) {
        return new ClusterEndpointAdmin(link.admin(), link.cluster()::answer, () -> reader(link.way()));
    }

    /** Connects to a cluster that is not in the inventory, runs the action, and closes the connection. */
    public <T> T once(KafkaConnection way, Function<LiveCluster, T> look) {
        Link link = open(way.place(), way);
        try {
            return look.apply(link.cluster());
        } finally {
            link.admin().close(CLOSE);
        }
    }

    private Link link(String of, KafkaConnection way) {
        return links.compute(of, (name, known) -> {
            if (known != null && known.way().equals(way)) {
                return known;
            }
            if (known != null) {
                known.admin().close(CLOSE);
            }
            return open(name, way);
        });
    }

    private Consumer<byte[], byte[]> reader(KafkaConnection way) {
        Map<String, Object> all = settings.of(way);
        all.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        all.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
        all.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        all.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        all.put(ConsumerConfig.FETCH_MAX_BYTES_CONFIG, FETCH_BYTES);
        return made(way, () -> new KafkaConsumer<>(all, new ByteArrayDeserializer(), new ByteArrayDeserializer()));
    }

    /** Creates a producer that uses {@code acks=all} and gives up on a record after 30 seconds. */
    public Producer<byte[], byte[]> producer(KafkaConnection way) {
        Map<String, Object> all = settings.of(way);
        all.put(ProducerConfig.ACKS_CONFIG, "all");
        all.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, false);
        all.put(ProducerConfig.LINGER_MS_CONFIG, 0);
        all.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, (int) CLOSE.toMillis());
        all.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, (int) ANSWER.toMillis());
        all.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, 2 * (int) ANSWER.toMillis());
        return made(way, () -> new KafkaProducer<>(all, new ByteArraySerializer(), new ByteArraySerializer()));
    }

    private Link open(String of, KafkaConnection way) {
        Map<String, Object> all = settings.of(way);
        all.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, (int) ONE_BROKER.toMillis());
        all.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, (int) ANSWER.toMillis());
        Admin admin = made(way, () -> Admin.create(all));
        return new Link(way, new LiveCluster(admin, ANSWER, new Refusals(way, () -> letGo(of, admin))), admin);
    }

    private static <T> T made(KafkaConnection way, Supplier<T> client) {
        try {
            return client.get();
        } catch (KafkaException e) {
            // The cause is dropped, because its message might quote a secret from the client's configuration.
            throw new NotLetInException("Convoy cannot create a Kafka client from the inventory's '" + way.place()
                    + "' for " + way.asked());
        }
    }

    /** Closes the admin client and removes it from the cache, so that the next caller gets a new connection. */
    private void letGo(String of, Admin admin) {
        links.computeIfPresent(of, (name, known) -> known.admin() == admin ? null : known);
        admin.close(Duration.ZERO);
    }

    @PreDestroy
    void close() {
        links.values().forEach(link -> link.admin().close(CLOSE));
    }
}
