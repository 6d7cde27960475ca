package io.convoy.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.cli.demo.SeedEditor;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Cassandra 4.1 with TLS and host names, whose new nodes are behind NAT and prefer their private addresses. */
final class CassandraCampaignCluster implements CampaignCluster {

    private static final String INVENTORY = """
            kind: cassandra
            version: 4.1.10
            datacenters: [<OLD>]
            access:
              contactPoints: ["old-1.internal:9042", "old-2.internal:9042"]
              credentials: env:ORDERS_CQL
              jmx: {port: 7199, credentials: env:ORDERS_JMX, command: ssh}
            target:
              strategy: cassandra-add-datacenter
              provisioner: shell
              throttle: 1MiB
              clientsQuiet: 10s
              longestFreeze: 40s
              datacenters: [<NEW>]
              settings:
                listen_interface: eth0
                rpc_address: 0.0.0.0
                broadcast_address: ${node.address}
                broadcast_rpc_address: ${node.address}
                cassandra-rackdc.properties/prefer_local: true
                data_file_directories: ["<HOST>/data/data"]
                commitlog_directory: <HOST>/data/commitlog
                hints_directory: <HOST>/data/hints
                saved_caches_directory: <HOST>/data/saved_caches
                server_encryption_options: <STORES>
                client_encryption_options: <STORES>
            """;
    private static final String STORES =
            "{keystore: '<HOST>/conf/node.p12', keystore_password: '${env:SECRET}', truststore: '<HOST>/conf/ca.p12', truststore_password: '${env:SECRET}'}";

    /** More failed requests than this are an outage, not a hiccup. The two clients send about 20 a second. */
    private static final int TOLERATED_FAILURES = 600;

    private final OperatorShell shell;
    private final int mebibytes;
    private final List<String> acknowledged = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private Optional<ShopClients> clients = Optional.empty();
    private boolean usesNewNodes;

    CassandraCampaignCluster(OperatorShell shell, int mebibytes) {
        this.mebibytes = mebibytes;
        this.shell = shell;
    }

    @Override
    public String start() throws IOException {
        LabHosts hosts = new LabHosts(shell);
        hosts.addNumbered("old-", 1, OLD_NODES);
        hosts.addBehindNat("new-1", NEW_NODES.get(0), "192.168.2.1");
        hosts.addBehindNat("new-2", NEW_NODES.get(1), "192.168.2.2");
        OrdersCluster.install(shell, OLD_NODES, NEW_NODES);
        ExampleTools.writeSiteFiles(shell, "cassandra/service");
        shell.run("""
                echo flushes_schema=true >> ../cassandra/paths
                export OLD_TOKENS=4 SECRET=store-secret ORDERS_CQL=admin:admin-secret ORDERS_JMX=ops:jmx-secret
                export CONVOY_CASSANDRA_PASSWORD=convoy-secret CONVOY_CASSANDRA_CLIENTS_RECONNECT_WAIT=5s
                export CONVOY_CASSANDRA_NODES_JMX_COMMANDS_SSH='ssh -o ConnectTimeout=5 -W 127.0.0.1:{port} {address}'
                """);
        acknowledged.addAll(OrdersCluster.start(shell, OLD_NODES));
        shell.run(ShopClients.SHOP_SCRIPT + "fill " + describeSide() + " pictures " + mebibytes);
        moveClients(false);
        return CampaignCluster.toInventory(
                INVENTORY.replace("<STORES>", STORES).replace("<HOST>", shell.root() + "/hosts/${node.address}"),
                ".internal");
    }

    @Override
    public int replicationPort() {
        return 7000;
    }

    @Override
    public void restartServers(String address) {
        shell.run("[ ! -f ../pids/%2$s ] || %son %s \"$TEST_SCRIPTS/cassandra/service\" start %2$s"
                .formatted(LabHosts.SCRIPT, address));
    }

    @Override
    public void changeSchema(int number) {
        // Cassandra may refuse this, for example while a datacenter leaves.
        shell.execute(ShopClients.SHOP_SCRIPT + "fill " + describeSide() + " table" + number + " 1");
    }

    @Override
    public void actOn(String step, boolean isUndo) throws IOException {
        if (step.equals("cutover")) {
            moveClients(!isUndo);
        } else if (step.equals("point-of-no-return")) {
            NEW_NODES.forEach(node ->
                    SeedEditor.addSeeds(shell.root().resolve("hosts/" + node + "/conf/cassandra.yaml"), NEW_NODES));
        }
    }

    private void moveClients(boolean toNewNodes) throws IOException {
        stopClients();
        usesNewNodes = toNewNodes;
        await().atMost(Duration.ofMinutes(5))
                .until(() -> shell.execute(ShopClients.SHOP_SCRIPT + "login " + describeSide() + " shop")
                                .exitCode()
                        == 0);
        clients = Optional.of(ShopClients.start(
                shell, (toNewNodes ? NEW_NODES : OLD_NODES).get(0), toNewNodes ? "europe" : "us-east", "filtered"));
    }

    private void stopClients() throws IOException {
        if (clients.isPresent()) {
            clients.get().stop();
            acknowledged.addAll(clients.get().acknowledgedIds());
            problems.addAll(clients.get().readProblems());
        }
    }

    private String describeSide() {
        return usesNewNodes ? NEW_NODES.get(0) + " europe" : OLD_NODES.get(0) + " us-east";
    }

    @Override
    public void assertDataAndAccess(boolean hasMoved) throws IOException {
        stopClients();
        assertThat(usesNewNodes).isEqualTo(hasMoved);
        ShopRows rows = ShopRows.read(shell, "dump " + describeSide() + " LOCAL_QUORUM");
        assertThat(ShopRows.withIds(acknowledged).findAbsentFrom(rows))
                .as("lost rows")
                .isEmpty();
        assertThat(problems.stream().filter(problem -> problem.contains("MISSING")))
                .isEmpty();
        assertThat(shell.run(ShopClients.SHOP_SCRIPT + "login " + describeSide(), 1))
                .contains("requires authentication");
        System.out.println(
                acknowledged.size() + " acknowledged rows are present; " + problems.size() + " requests failed");
    }

    @Override
    public boolean haveClientsSuffered() {
        return problems.size() > TOLERATED_FAILURES;
    }
}
