package io.convoy.cli.demo;

import io.convoy.base.ByteSize;
import io.convoy.base.ClusterName;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.lab.cassandraclients.CassandraWitness;
import io.convoy.lab.cassandraclients.ClientRoute;
import io.convoy.lab.cassandraclients.DataLoader;
import io.convoy.lab.cassandraclients.KeyspaceLayout;
import io.convoy.lab.cassandraclients.LabAccounts;
import io.convoy.lab.cassandraclients.LoadOrder;
import io.convoy.lab.cassandraclients.TableDropper;
import io.convoy.lab.nodes.Lab;
import io.convoy.lab.nodes.LabCluster;
import io.convoy.lab.servers.TestClusterSettings;
import io.convoy.provision.NodeOrder;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The Cassandra cluster {@code orders} of {@code inventory/demo.yaml}: three nodes in three racks, with data in several
 * keyspaces.
 */
public final class DemoSource implements DemoCluster {

    public static final ClusterName CLUSTER = new ClusterName("orders");
    static final String OLD = "dc_old";
    static final String NEW = "dc_new";

    private static final int NODES = 3;
    private static final String OLD_BLOCK = "127.1.1.";
    private static final String NEW_BLOCK = "127.1.2.";

    private final Lab lab;

    DemoSource(Lab lab) {
        this.lab = lab;
    }

    @Override
    public void start() {
        lab.directory().configure(CLUSTER, LabCluster.NEVER_KILLED);
        LabCluster cluster = lab.cassandra(CLUSTER, orders());
        cluster.start();
        LabAccounts.create(cluster, OLD);
    }

    @Override
    public void fill(ByteSize data) {
        LoadOrder order = new LoadOrder(
                List.of(
                        KeyspaceLayout.inDatacenter("orders", OLD, NODES),
                        // Older clusters often still have a SimpleStrategy keyspace, which the plan converts.
                        new KeyspaceLayout.Simple("archive", NODES)),
                data);
        DataLoader.load(operator(), order, progress -> {});
        CassandraWitness.createSchema(operator(), Map.of(OLD, NODES));
        TableDropper.createSchema(operator(), KeyspaceLayout.inDatacenter(TableDropper.KEYSPACE, OLD, NODES));
    }

    @Override
    public String name() {
        return CLUSTER.value();
    }

    @Override
    public String story() {
        return "3 real Cassandra nodes on " + oldAddresses() + " → 3 new ones";
    }

    @Override
    public Map<String, String> secrets() {
        return Map.of("ORDERS_CQL", operatorSecret(), "CONVOY_CASSANDRA_PASSWORD", randomPassword());
    }

    @Override
    public DemoUsers use(ConvoyClient convoy) {
        return clients(convoy);
    }

    static DemoClients clients(ConvoyClient convoy) {
        return DemoClients.start(convoy, CLUSTER, clientOfOld(), DemoSource::clientOfNew);
    }

    static String randomPassword() {
        byte[] bytes = new byte[16];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /**
     * Returns the operator's {@code user:password}, as the value for the environment variable that the inventory names.
     */
    static String operatorSecret() {
        return operator().user() + ":" + operator().password();
    }

    private static ClientRoute operator() {
        return LabAccounts.operator(oldAddresses(), OLD);
    }

    static ClientRoute clientOfOld() {
        return LabAccounts.application(oldAddresses(), OLD);
    }

    static ClientRoute clientOfNew() {
        return LabAccounts.application(newAddresses(), NEW);
    }

    static List<String> oldAddresses() {
        return addresses(OLD_BLOCK);
    }

    static List<String> newAddresses() {
        return addresses(NEW_BLOCK);
    }

    private static List<String> addresses(String block) {
        return IntStream.rangeClosed(1, NODES)
                .mapToObj(number -> block + number)
                .toList();
    }

    static List<NodeOrder> orders() {
        return IntStream.rangeClosed(1, NODES).mapToObj(DemoSource::order).toList();
    }

    private static NodeOrder order(int number) {
        return new NodeOrder(
                CLUSTER,
                CLUSTER + "-" + number,
                new NodeOrder.Placement(OLD, "r" + number, Optional.empty()),
                Optional.of(OLD_BLOCK + number),
                "cassandra",
                LabCluster.USUAL_VERSION,
                TestClusterSettings.of(CLUSTER.value(), oldAddresses()));
    }
}
