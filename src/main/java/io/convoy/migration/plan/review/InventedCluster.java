package io.convoy.migration.plan.review;

import io.convoy.common.base.ByteSize;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.CassandraCluster;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.KafkaCluster;
import io.convoy.inventory.model.KafkaMetadata;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.NamedNodes;
import io.convoy.inventory.model.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A sandbox's cluster with the invented details that a real planner needs. It is never stored, so nothing connects to its
 * addresses.
 *
 * @param hasFault whether the invented state should have a fault that blocks the plan
 */
public record InventedCluster(Cluster cluster, boolean hasFault) {

    private static final int HOSTS_PER_SUBNET = 250;
    private static final int ZOOKEEPER_PORT = 2181;
    private static final Duration CLIENTS_QUIET = Duration.ofDays(1);
    private static final ByteSize DEFAULT_DATA_SIZE = ByteSize.parse("100GiB");

    public static InventedCluster of(Cluster simulated, boolean hasFault) {
        List<Datacenter> datacenters = simulated.datacenters().stream()
                .map(datacenter -> withAddresses(simulated, datacenter))
                .toList();
        Function<Integer, Optional<Access>> access = port -> Optional.of(new Access(
                List.of(new Endpoint(inventAddress(datacenters.get(0).name(), 0), port)),
                Optional.empty(),
                Optional.of(new Access.Jmx(Access.Jmx.DEFAULT_PORT, Optional.empty()))));
        return new InventedCluster(
                simulated.match(
                        cassandra -> new CassandraCluster(
                                simulated.profile(),
                                datacenters,
                                access.apply(9042),
                                inventTarget(simulated, "cassandra-add-datacenter", 0)),
                        kafka -> {
                            KafkaMetadata metadata = kafka.metadata()
                                    .orElseGet(() -> kafka.version().matches("[0-3]\\..*")
                                            ? new KafkaMetadata(
                                                    KafkaMetadata.Mode.ZOOKEEPER,
                                                    inventEnsemble("zookeeper", 3),
                                                    Optional.empty(),
                                                    List.of())
                                            : KafkaMetadata.KRAFT);
                            return new KafkaCluster(
                                    simulated.profile(),
                                    datacenters,
                                    access.apply(9092),
                                    inventTarget(
                                            simulated,
                                            "kafka-shared-cluster",
                                            metadata.servers().isEmpty() ? 0 : 3),
                                    Optional.of(metadata));
                        }),
                hasFault);
    }

    private static Optional<MigrationTarget> inventTarget(Cluster simulated, String strategy, int zookeeperServers) {
        return simulated
                .target()
                .map(target -> new MigrationTarget(
                        strategy,
                        target.datacenters().stream()
                                .map(planned -> planned.withDatacenter(withAddresses(simulated, planned.datacenter())))
                                .toList(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        inventEnsemble("new-zookeeper", zookeeperServers),
                        Optional.empty(),
                        new MigrationTarget.ClientConstraints(
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.of(CLIENTS_QUIET))));
    }

    private static List<Endpoint> inventEnsemble(String network, int servers) {
        return IntStream.range(0, servers)
                .mapToObj(index -> new Endpoint(inventAddress(network, index), ZOOKEEPER_PORT))
                .toList();
    }

    private static Datacenter withAddresses(Cluster cluster, Datacenter datacenter) {
        List<Node> nodes = new ArrayList<>();
        datacenter
                .nodes(cluster.name())
                .forEach(node -> nodes.add(new Node(
                        node.name(),
                        Optional.of(inventAddress(datacenter.name(), nodes.size())),
                        node.rack(),
                        node.nodeSize())));
        return new Datacenter(datacenter.name(), datacenter.provider(), datacenter.region(), new NamedNodes(nodes));
    }

    /** Returns an address in 198.18.0.0/15, which is reserved for tests (RFC 2544). */
    public static String inventAddress(String network, int index) {
        int subnet = Math.floorMod(network.hashCode() + index / HOSTS_PER_SUBNET, 512);
        return "198." + (18 + subnet / 256) + "." + subnet % 256 + "." + (index % HOSTS_PER_SUBNET + 1);
    }

    /** Returns true for about one cluster in {@code count}, and always for the same ones. */
    public boolean isOneIn(int count) {
        return cluster.name().value().hashCode() % count == 0;
    }

    /** Returns the size of the data with all replicas. */
    public long dataBytes() {
        return cluster.dataSize().orElse(DEFAULT_DATA_SIZE).bytes();
    }
}
