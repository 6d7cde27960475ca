package io.convoy.manual;

import static io.convoy.manual.ShopClients.SHOP_SCRIPT;

import io.convoy.lab.nodes.TestLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Follows the Cassandra half of {@code docs/getting-started/first-migration.md} on stock Cassandra 4.1 with a host for each node, host names, TLS and JMX through ssh, while gocql and Python clients work, and then the {@link AftercareWalkthrough} and the {@link OldDataWalkthrough}. */
@ExtendWith(OnLabHosts.class)
@Tag("manual")
class FirstCassandraMoveIT {

    private static final List<String> OLD_NODES = List.of("10.2.1.1", "10.2.1.2", "10.2.1.3");
    private static final String LOST_NODE = "10.2.1.3";
    private static final List<String> NEW_NODES = List.of("10.2.2.1", "10.2.2.2", "10.2.2.3");
    private static final String OLD_DATACENTER = "us-east";
    private static final String NEW_DATACENTER = "europe-west3";

    @RegisterExtension
    final OperatorShell shell = new OperatorShell("orders");

    /** A move takes minutes, so one run reports all that is wrong. */
    private final SoftAssertions softly = new SoftAssertions();

    private @Nullable AftercareWalkthrough aftercare;

    private final LabHosts network = new LabHosts(shell);

    @BeforeEach
    void downloadServerAndClients() {
        TestLab.stopSource();
        OrdersCluster.download(shell);
        ShopClients.build(shell);
    }

    @AfterEach
    void stopMonitoring() {
        Optional.ofNullable(aftercare).ifPresent(AftercareWalkthrough::close);
    }

    @Test
    void anOperatorMovesASecuredClusterWithOnlyTheManual() throws Exception {
        ExampleTools.requireAnsible(shell);
        ExampleTools.requireOpenTofu(shell);
        network.addNumbered("orders-us-", 1, OLD_NODES);
        network.addNumbered("orders-eu-", 1, NEW_NODES);
        OrdersCluster.install(shell, OLD_NODES, NEW_NODES);
        List<String> acknowledged = new ArrayList<>(OrdersCluster.start(shell, OLD_NODES));
        ShopClients oldClients = ShopClients.start(shell, OLD_NODES.get(0), OLD_DATACENTER, "filtered");
        shell.replaceExampleValue(
                "/etc/cassandra", host("${node.address}").resolve("conf").toString());
        shell.replaceExampleValue(
                "/etc/convoy/secrets", shell.root().resolve("cassandra").toString());
        shell.replaceExampleValue(
                "/var/lib/cassandra", host("${node.address}").resolve("data").toString());
        Walkthrough page = shell.followPage("docs/getting-started/first-migration.md", "Before you start", "Cassandra");
        RunObserver run = new RunObserver(shell, "orders");
        aftercare = new AftercareWalkthrough(shell, run, softly, OLD_DATACENTER, OLD_NODES);
        StrayClients strays = new StrayClients(shell, run, softly);
        strays.startReaderWithDefaultPolicy(OLD_NODES.get(0));

        page.runThrough("cp -r");
        ExampleTools.writeSiteFiles(shell, "cassandra/service");
        page.runThrough("convoy import --discover");
        softly.assertThat(shell.run("cat orders.yaml")).contains(OLD_NODES).contains(OLD_DATACENTER, "env:ORDERS_JMX");
        softly.assertThat(page.runThrough("convoy network")).containsPattern("us-east .*europe-west3 .*7000");
        softly.assertThat(shell.run("convoy assess")).contains("1 ready, 0 blocked");
        network.closePort(NEW_NODES.get(1), 7000);
        aftercare.startWaveAgainstAnOpenControl(page);
        assertProbeFindsTheClosedPort(run);
        strays.assertReaderStopsTheRunBeforeItMissesARow();
        strays.runJobDuringTheRebuild(NEW_NODES.get(0));
        run.awaitStep("-cutover");
        strays.assertEvidenceHasTheReaderAndTheJob();
        assertEachNodeIsListedOnce(run);
        softly.assertThat(page.runThrough("convoy today")).contains("orders");
        assertNewNodesRunTheWrittenFiles();
        assertToolsAcceptTheWrittenVariables();
        page.runUpTo("convoy answer");
        oldClients.awaitMoreWrites();
        ShopClients newClients = ShopClients.start(shell, NEW_NODES.get(0), NEW_DATACENTER, "local");
        oldClients.stop();
        page.runThrough("convoy answer");
        run.awaitBegun("-prove-no-clients-us-east");
        network.crash(LOST_NODE);
        declareTheDeadMachineLost(run);

        String pointOfNoReturn = run.awaitStep("-point-of-no-return");
        strays.assertLateJobStopsThePointOfNoReturn(OLD_NODES.get(0));
        softly.assertThat(page.runThrough("convoy explain")).contains(pointOfNoReturn);
        shell.replaceExampleValue("300-point-of-no-return", pointOfNoReturn);
        softly.assertThat(page.runThrough("convoy answer")).contains("orders: SUCCEEDED");

        run.awaitLifecycle("DELETED", "orders-us-1", "orders-us-2");
        run.awaitLifecycle("RUNNING", "orders-eu-1", "orders-eu-2", "orders-eu-3");
        softly.assertThat(page.runThrough("convoy status"))
                .contains("3 nodes; gcp/europe-west3")
                .containsPattern("orders-eu-1 .* RUNNING")
                .containsPattern("orders-eu-2 .* RUNNING")
                .containsPattern("orders-eu-3 .* RUNNING")
                .containsPattern("orders-us-1 .* DELETED")
                .containsPattern("orders-us-2 .* DELETED");
        page.runToEnd();
        newClients.awaitMoreWrites();
        newClients.stop();
        softly.assertThat(oldClients.readProblems())
                .as("the old clients' problems")
                .isEmpty();
        softly.assertThat(newClients.readProblems())
                .as("the new clients' problems")
                .isEmpty();
        acknowledged.addAll(oldClients.acknowledgedIds());
        ShopRows moved = ShopRows.withIds(acknowledged);
        acknowledged.addAll(newClients.acknowledgedIds());
        assertOldNodesAreStopped();
        assertNewNodesHave(moved, ShopRows.withIds(acknowledged));
        assertLoginsAreAsBefore();
        aftercare.passChecks(OLD_NODES, NEW_DATACENTER, NEW_NODES, acknowledged);
        String newNode = NEW_NODES.get(0) + " " + NEW_DATACENTER;
        OldDataWalkthrough oldData = new OldDataWalkthrough(shell, softly, OLD_NODES.subList(0, 2));
        oldData.recoverTable(newNode, moved);
        oldData.assertNodeCannotRejoin();
        oldData.deleteData();
        aftercare.settleTheRestAndReport(newNode);
        softly.assertThat(shell.execute(
                        "grep -rlE '(admin|jmx|convoy|store)-secret' convoy.log changeplans new-nodes provisioners/state "
                                + "orders-evidence.html"))
                .as("files that hold a password")
                .isEqualTo(new OperatorShell.Result(1, ""));
        softly.assertAll();
    }

    private void assertProbeFindsTheClosedPort(RunObserver run) {
        softly.assertThat(run.awaitExplanation("cannot reach orders-eu-2.internal on port 7000"))
                .contains("orders-us-1.internal");
        softly.assertThat(host(NEW_NODES.get(0)).resolve("system.log")).doesNotExist();
        network.heal();
    }

    private void assertEachNodeIsListedOnce(RunObserver run) throws IOException {
        run.awaitLifecycle(
                "RUNNING", "orders-us-1", "orders-us-2", "orders-us-3", "orders-eu-1", "orders-eu-2", "orders-eu-3");
        softly.assertThat(run.getJson("/clusters/orders/status").path("nodes").size())
                .isEqualTo(6);
    }

    /** The cutover has been answered, and an old machine has vanished. One statement must be all that the operator has to do. */
    private void declareTheDeadMachineLost(RunObserver run) {
        softly.assertThat(shell.run("convoy node lost orders orders-us-2", 1)).contains("is not lost");
        softly.assertThat(run.awaitToday("A node is down"))
                .contains("orders-us-3")
                .doesNotContain("convoy node lost");
        softly.assertThat(run.awaitExplanation("A node is down"))
                .contains("orders-us-3")
                .doesNotContain("It is moving");
        shell.run("convoy node lost orders orders-us-3 --reason 'its disk has failed'");
    }

    private void assertNewNodesRunTheWrittenFiles() throws IOException {
        for (int i = 0; i < NEW_NODES.size(); i++) {
            Path written = shell.directory().resolve("new-nodes/orders-eu-" + (i + 1));
            for (String file : List.of("cassandra.yaml", "cassandra-rackdc.properties")) {
                softly.assertThat(host(NEW_NODES.get(i)).resolve("conf").resolve(file))
                        .hasContent(
                                Files.readString(written.resolve(file)).replaceAll("\\$\\{env:\\w+}", "store-secret"));
            }
        }
    }

    private void assertToolsAcceptTheWrittenVariables() {
        softly.assertThat(shell.run(
                        "LC_ALL=C.UTF-8 ansible-playbook -i new-nodes/ansible-inventory.json --limit orders-eu-1"
                                + " --check -e verb=stop provisioners/ansible/playbook.yml"))
                .containsPattern("orders-eu-1 +: .*unreachable=0 +failed=0");
        softly.assertThat(shell.run("cd provisioners/opentofu && tofu init -no-color"
                        + " && tofu plan -no-color -var-file=../../new-nodes/convoy.auto.tfvars.json"))
                .contains("orders-eu-1.internal", "orders-eu-2.internal", "orders-eu-3.internal", "6 to add");
    }

    private void assertOldNodesAreStopped() {
        softly.assertThat(host(LOST_NODE).resolve("data")).isNotEmptyDirectory();
        softly.assertThat(shell.run("convoy evidence orders"))
                .contains("lost, not wiped", "A node is down")
                .doesNotContain("overridden");
        for (String node : OLD_NODES.subList(0, 2)) {
            softly.assertThat(shell.pidDirectory().resolve(node)).doesNotExist();
        }
    }

    /** Every replica must have the moved rows. For later writes, Cassandra promises only a quorum. */
    private void assertNewNodesHave(ShopRows moved, ShopRows acknowledged) {
        for (String node : NEW_NODES) {
            softly.assertThat(moved.findAbsentFrom(ShopRows.read(shell, "dump " + node + " unused LOCAL_ONE")))
                    .as("moved rows that %s lacks", node)
                    .isEmpty();
        }
        // These reads come last, because they repair the replicas.
        for (String node : NEW_NODES) {
            String target = node + " " + NEW_DATACENTER;
            ShopRows read = ShopRows.read(shell, "dump " + target + " LOCAL_QUORUM");
            softly.assertThat(acknowledged.findAbsentFrom(read))
                    .as("rows that a quorum lacks")
                    .isEmpty();
            softly.assertThat(read.findAbsentFrom(acknowledged))
                    .as("rows that were not acknowledged")
                    .isEmpty();
            softly.assertThat(shell.run(SHOP_SCRIPT + "tokens " + target)).isEqualToIgnoringNewLines("16");
        }
    }

    private void assertLoginsAreAsBefore() {
        for (String node : NEW_NODES) {
            String login = SHOP_SCRIPT + "login " + node + " " + NEW_DATACENTER;
            softly.assertThat(shell.run(login, 1)).contains("requires authentication");
            softly.assertThat(shell.run(login + " billing")).contains("item of old-0");
        }
    }

    private Path host(String address) {
        return shell.root().resolve("hosts").resolve(address);
    }
}
