package io.convoy.engine.kafka.connection;

import io.convoy.ReadFaults;
import io.convoy.Stubs;
import io.convoy.engine.kafka.model.PaymentsClusterFixture;
import io.convoy.inventory.model.Cluster;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;

/**
 * Connects the cluster of {@link PaymentsClusterFixture} to {@link FakeKafka}. Only Kafka's own clients are replaced,
 * so all of Convoy's adapters run.
 */
public final class FakeKafkaConnections {

    private static final Cluster CLUSTER = PaymentsClusterFixture.cluster();
    private static final KafkaConnection SHARED = KafkaConnection.forCluster(CLUSTER);

    private FakeKafkaConnections() {}

    /** Returns the operations on one cluster, including those that need a consumer. */
    @SuppressWarnings("unchecked")
    public static TopicAndGroupAdmin openTopicAdmin(String name, FakeKafka kafka, ReadFaults faults) {
        Admin admin = Stubs.create(Admin.class, new FakeAdmin(name, kafka, faults));
        return new TopicAndGroupAdmin(
                admin,
                toLiveCluster(admin),
                (purpose, overrides, reader) ->
                        reader.test(Stubs.create(Consumer.class, new FakeConsumer(name, kafka, faults))));
    }

    /** Returns connections with the admin client of a move within one cluster. */
    public static KafkaConnections forSharedCluster(FakeKafka kafka, ReadFaults faults) {
        KafkaConnections connections = UnusedConnections.create();
        cacheAdmin(connections, CLUSTER.name().value(), SHARED, new FakeAdmin("cluster", kafka, faults));
        return connections;
    }

    /** Returns connections with the admin clients of a move between two clusters. */
    public static KafkaConnections forTwoClusters(FakeKafka source, FakeKafka destination, ReadFaults faults) {
        KafkaConnections connections = UnusedConnections.create();
        Map.of("dc_old", source, "dc_new", destination)
                .forEach((datacenter, kafka) -> cacheAdmin(
                        connections,
                        CLUSTER.name() + " " + datacenter,
                        KafkaConnection.forDatacenter(CLUSTER, datacenter),
                        new FakeAdmin(datacenter, kafka, faults)));
        return connections;
    }

    /** Puts a client into the private cache of the connections, so that they open none themselves. */
    @SuppressWarnings("unchecked")
    private static void cacheAdmin(
            KafkaConnections connections, String key, KafkaConnection connection, FakeAdmin fake) {
        Admin admin = Stubs.create(Admin.class, fake);
        try {
            Constructor<?> cachedClient = Class.forName(KafkaConnections.class.getName() + "$CachedClient")
                    .getDeclaredConstructor(KafkaConnection.class, LiveCluster.class, Admin.class);
            cachedClient.setAccessible(true);
            Field cache = KafkaConnections.class.getDeclaredField("clients");
            cache.setAccessible(true);
            ((Map<String, Object>) cache.get(connections))
                    .put(key, cachedClient.newInstance(connection, toLiveCluster(admin), admin));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("KafkaConnections caches its clients in another way", e);
        }
    }

    static LiveCluster toLiveCluster(Admin admin) {
        // The fake completes every future before it returns, so no call has to wait.
        return new LiveCluster(admin, Duration.ZERO, new KafkaErrorTranslator(SHARED, () -> {}));
    }
}
