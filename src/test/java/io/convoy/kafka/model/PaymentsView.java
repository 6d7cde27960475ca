package io.convoy.kafka.model;

import io.convoy.base.ByteSize;
import io.convoy.inventory.binding.InventoryReader;
import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.KafkaCluster;
import io.convoy.kafka.client.KafkaRig;
import io.convoy.kafka.client.Quorum;
import io.convoy.kafka.client.Quorum.QuorumReplica;
import io.convoy.kafka.model.KafkaView.LiveBroker;
import io.convoy.kafka.sharedcluster.SharedClusterMigration;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.common.Uuid;

/**
 * Provides the cluster of {@code inventory/demo-kafka.yaml}, and variants of its observed state before the migration.
 */
public final class PaymentsView {

    private PaymentsView() {}

    public static Cluster cluster() {
        return cluster(file());
    }

    private static Cluster cluster(String file) {
        return new InventoryReader(ByteSize.parse("1MiB"))
                .readFleet(file.getBytes(StandardCharsets.UTF_8), ImportFormat.YAML, "demo-kafka")
                .clusters()
                .get(0);
    }

    private static String file() {
        try {
            return Files.readString(Path.of("inventory", "demo-kafka.yaml"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a migration in which the old and new controllers run on dedicated nodes. */
    public static SharedClusterMigration withControllersApart() {
        String old = "          - {name: dc-old-3, address: 127.21.1.3, rack: dc_old-r3}\n";
        String fresh = "            - {name: dc-new-3, address: 127.21.2.3, rack: dc_new-r3}\n";
        String text = file().replace(old, old + "        controllers: [{name: old-c, address: 127.21.3.1, rack: r1}]\n")
                .replace(fresh, fresh + "          controllers: [{name: new-c, address: 127.21.4.1, rack: r1}]\n");
        Quorum quorum = new Quorum(
                101,
                List.of(new QuorumReplica(101, new Uuid(1, 1))),
                List.of(new QuorumReplica(1, new Uuid(1, 2))),
                Set.of(new RaftVoterEndpoint("CONTROLLER", "127.21.3.1", 9093)),
                Map.of(101, "127.21.3.1"),
                Set.of());
        return with(cluster(text), view(), Optional.of(quorum));
    }

    public static SharedClusterMigration healthy() {
        return with(view(), Optional.of(quorum(new Uuid(1, 1))));
    }

    /** Returns the healthy migration with the given client traffic. */
    public static SharedClusterMigration writtenTo(Traffic traffic) {
        SharedClusterMigration move = healthy();
        return new SharedClusterMigration(
                move.nodes(), move.observed(), move.quorum(), move.zookeeper(), move.sourceConfiguration(), traffic);
    }

    /** Returns the healthy migration with a canary topic. */
    public static SharedClusterMigration withCanary(String topic) {
        SharedClusterMigration move = healthy();
        return new SharedClusterMigration(
                MigrationNodes.of(KafkaRig.withCanary((KafkaCluster) cluster(), topic)),
                move.observed(),
                move.quorum(),
                move.zookeeper(),
                move.sourceConfiguration(),
                move.traffic());
    }

    /** Returns the healthy migration with additional settings in the old brokers' configuration file. */
    public static SharedClusterMigration whoseFileSays(Map<String, String> settings) {
        SharedClusterMigration move = healthy();
        Map<String, String> all = new TreeMap<>(move.sourceConfiguration().settings());
        all.putAll(settings);
        return new SharedClusterMigration(
                move.nodes(),
                move.observed(),
                move.quorum(),
                move.zookeeper(),
                new BrokerConfiguration(all, Set.of()),
                move.traffic());
    }

    public static SharedClusterMigration inZooKeeper() {
        return with(view(), Optional.empty());
    }

    public static SharedClusterMigration withStaticQuorum() {
        return with(view(), Optional.of(quorum(Uuid.ZERO_UUID)));
    }

    public static KafkaView with(List<LiveBroker> brokers, List<PartitionState> partitions) {
        return new KafkaView("cluster", brokers, partitions);
    }

    public static List<LiveBroker> brokers() {
        return IntStream.rangeClosed(1, 3)
                .mapToObj(id -> new LiveBroker(
                        new BrokerId(id), "127.21.1." + id, MigrationNodes.DEFAULT_PORT, Optional.of("dc_old-r" + id)))
                .toList();
    }

    public static PartitionState partition(int number, int... replicas) {
        List<BrokerId> brokers = IntStream.of(replicas).mapToObj(BrokerId::new).toList();
        return new PartitionState(
                new PartitionId("payments", number),
                Replicas.withoutReassignment(brokers, Optional.of(brokers.get(0)), Set.copyOf(brokers)),
                ByteSize.parse("1GiB"),
                2);
    }

    /** Returns a migration with the given observed state and a dynamic controller quorum. */
    public static SharedClusterMigration seen(KafkaView view) {
        return with(view, Optional.of(quorum(new Uuid(1, 1))));
    }

    private static SharedClusterMigration with(KafkaView view, Optional<Quorum> quorum) {
        return with(cluster(), view, quorum);
    }

    private static SharedClusterMigration with(Cluster cluster, KafkaView view, Optional<Quorum> quorum) {
        return new SharedClusterMigration(
                MigrationNodes.of(cluster),
                Optional.of(view),
                quorum,
                Optional.empty(),
                new BrokerConfiguration(
                        Map.of(
                                "controller.listener.names",
                                "CONTROLLER",
                                "default.replication.factor",
                                "3",
                                "listeners",
                                "PLAINTEXT://127.21.1.1:9092,CONTROLLER://127.21.1.1:9093",
                                "log.dirs",
                                "/data",
                                "min.insync.replicas",
                                "2"),
                        Set.of()),
                Traffic.UNKNOWN);
    }

    private static KafkaView view() {
        return with(brokers(), List.of(partition(0, 1, 2, 3), partition(1, 2, 3, 1)));
    }

    private static Quorum quorum(Uuid directory) {
        List<QuorumReplica> voters = IntStream.rangeClosed(1, 3)
                .mapToObj(id -> new QuorumReplica(id, directory))
                .toList();
        return new Quorum(1, voters, List.of(), Set.of(new RaftVoterEndpoint("CONTROLLER", "127.21.1.1", 9093)));
    }
}
