package io.convoy.cli.demo;

import io.convoy.cli.client.ConvoyClient;
import io.convoy.common.base.ClusterName;
import io.convoy.lab.cassandraclients.CassandraWitness;
import io.convoy.lab.cassandraclients.CqlClientConfig;
import io.convoy.lab.cassandraclients.KeyspaceLayout;
import io.convoy.lab.cassandraclients.LabAccounts;
import io.convoy.lab.cassandraclients.TableDropper;
import io.convoy.lab.nodes.DatacenterLayout;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.nodes.Lab;
import io.convoy.lab.nodes.LabCluster;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.ZooKeeperLayout;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** The servers of {@code docs/examples/first-program/clusters.csv}, and their clients. */
final class SixClusters {

    private static final int REQUESTS_PER_SECOND = 5;
    private static final ZooKeeperLayout ENSEMBLE =
            new ZooKeeperLayout(new ClusterName("ensemble"), "zk_old", "127.160.1", 1);

    /** The first half of each cluster's addresses. */
    private static final Map<String, String> CASSANDRA =
            Map.of("carts", "127.161", "profiles", "127.162", "stock", "127.163");

    static final Map<String, DemoBrokers> KAFKA = Map.of(
            "invoices", defineBrokers("invoices", "127.164", false),
            "searches", defineBrokers("searches", "127.165", true),
            "visits", defineBrokers("visits", "127.166", true));

    static final List<String> NAMES = Stream.concat(CASSANDRA.keySet().stream(), KAFKA.keySet().stream())
            .sorted()
            .toList();

    private SixClusters() {}

    static void start(Lab lab, List<String> names) {
        if (names.contains("searches") || names.contains("visits")) {
            lab.defineZooKeeperEnsemble(ENSEMBLE.cluster(), ENSEMBLE.orders()).start();
        }
        names.parallelStream().forEach(name -> {
            DemoBrokers brokers = KAFKA.get(name);
            if (brokers == null) {
                startCassandra(lab, name);
            } else {
                lab.defineKafkaCluster(
                                brokers.source().cluster(), brokers.source().orders())
                        .start();
                brokers.createWitnessTopics(2);
            }
        });
    }

    static void delete(Lab lab) {
        lab.directory().nodes().stream()
                .filter(node -> node.address().matches("127\\.16[0-6]\\..*"))
                .forEach(LabNode::retire);
    }

    static Map<String, String> listSecrets() {
        Map<String, String> secrets =
                new HashMap<>(Map.of("CONVOY_CASSANDRA_PASSWORD", OrdersDemoCluster.randomPassword()));
        CASSANDRA
                .keySet()
                .forEach(name ->
                        secrets.put(name.toUpperCase(Locale.ROOT) + "_CQL", OrdersDemoCluster.operatorSecret()));
        return secrets;
    }

    static DemoWorkload startClients(ConvoyClient client, String name) {
        DemoBrokers brokers = KAFKA.get(name);
        return brokers != null
                ? brokers.startWorkload()
                : CassandraDemoWorkload.start(
                        client,
                        new ClusterName(name),
                        LabAccounts.applicationLogin(List.of(CASSANDRA.get(name) + ".1.1"), "old"),
                        () -> LabAccounts.applicationLogin(List.of(CASSANDRA.get(name) + ".2.1"), "new"),
                        REQUESTS_PER_SECOND);
    }

    private static void startCassandra(Lab lab, String name) {
        DatacenterLayout layout = DatacenterLayout.firstDatacenter(name, "old", CASSANDRA.get(name) + ".1", 1);
        lab.directory().setMachineImage(layout.cluster(), LabCluster.SKIP_SCHEMA_FLUSH_SETTINGS);
        LabCluster cluster = lab.defineCassandraCluster(layout.cluster(), layout.orders());
        cluster.start();
        LabAccounts.createRoles(cluster, "old");
        CqlClientConfig operator = LabAccounts.operatorLogin(layout.addresses(), "old");
        CassandraWitness.createSchema(operator, Map.of("old", 1));
        TableDropper.createSchema(operator, KeyspaceLayout.inDatacenter(TableDropper.KEYSPACE, "old", 1));
    }

    private static DemoBrokers defineBrokers(String name, String network, boolean usesZooKeeper) {
        KafkaLayout source = KafkaLayout.newCluster(name, "old", network + ".1", 1)
                .withSettings(ClicksAndViews.SINGLE_BROKER_SETTINGS)
                .withJmx();
        KafkaLayout target = KafkaLayout.newCluster(name, "new", network + ".2", 1);
        String zooKeeper = ENSEMBLE.endpoints().get(0) + "/" + name;
        return usesZooKeeper
                ? new DemoBrokers(source.onZooKeeper(zooKeeper), target.onZooKeeper(zooKeeper))
                : new DemoBrokers(source, target);
    }
}
