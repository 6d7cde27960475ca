package io.convoy.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.engine.kafka.model.TopicChurn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Follows the Kafka half of {@code docs/getting-started/first-migration.md} on stock Kafka 2.8 and ZooKeeper 3.5, while Java and librdkafka clients
 * work. The test is the operator: it starts and stops what Convoy asks for, and makes two mistakes that Convoy must notice.
 * Each server has its own host. The inventory has host names, while the old brokers advertise IP addresses.
 */
@ExtendWith(OnLabHosts.class)
@Tag("manual")
@Tag("release")
class FirstKafkaMoveIT {

    private static final String OLD_ZOOKEEPER = "10.9.9.1";
    private static final List<String> OLD_BROKERS = List.of("10.9.1.1", "10.9.1.2");
    private static final List<String> NEW_BROKERS = List.of("10.9.2.1", "10.9.2.2");
    private static final List<String> NEW_ZOOKEEPERS = List.of("10.9.3.1", "10.9.3.2", "10.9.3.3");
    private static final Pattern FORK_FILE = Pattern.compile("DIR/(\\S+/zoo\\.cfg)");

    @RegisterExtension
    final OperatorShell shell = new OperatorShell("clicks");

    private final RunObserver run = new RunObserver(shell, "clicks");
    private final KafkaHosts hosts = new KafkaHosts(shell);
    private final LabHosts network = new LabHosts(shell);
    private final KafkaNetworkFaults faults = new KafkaNetworkFaults(shell, network, run);

    @BeforeEach
    void downloadKafka() {
        shell.run("\"$TEST_SCRIPTS/kafka/run-class\" -version");
    }

    @Test
    void anOperatorMovesASecuredClusterOffASharedZooKeeperWithOnlyTheManual() throws Exception {
        shell.requireTool("/usr/bin/python3 -c 'import confluent_kafka'", "python3-confluent-kafka");
        network.add("old-zookeeper", OLD_ZOOKEEPER);
        network.add("web", "10.9.5.1");
        network.addNumbered("clicks-us-", 1, OLD_BROKERS);
        network.addNumbered("clicks-eu-", 1, NEW_BROKERS);
        network.addNumbered("zookeeper-", 2, NEW_ZOOKEEPERS);
        shell.run("\"$TEST_SCRIPTS/kafka/start-old-cluster\" " + OLD_ZOOKEEPER + " " + String.join(" ", OLD_BROKERS));
        List<String> oldRecords = ClicksData.populateCluster(OLD_BROKERS);
        ClicksClients oldClients = ClicksClients.start(shell, OLD_BROKERS, 1);
        faults.startBlindClients(OLD_BROKERS);
        shell.replaceExampleValue("/srv", shell.root().resolve("hosts").toString());
        Walkthrough page = shell.followPage("docs/getting-started/first-migration.md", "Before you start", "Kafka");

        try (OtherTenant tenant = OtherTenant.createIn(OLD_ZOOKEEPER)) {
            planAndStart(page);
            startNewZooKeeperServers(page);
            network.closePort(NEW_BROKERS.get(1), 19092);
            startNewBrokers(page);
            faults.assertClosedPortStopsTheRunBeforeAnyPartitionMoves();
            run.awaitStep("-confirm-new-brokers");
            assertThat(page.runThrough("convoy explain")).contains("clicks-eu-1.internal:19094", "10.9.5.1");
            page.runThrough("convoy answer");
            faults.assertLeadersReturnToBlindClients();
            ClicksClients newClients = moveClientsWhileTopicsAreCreated(page, oldClients);
            passThePointOfNoReturn(page);
            retireOldBrokers(page);
            forkZooKeeper(page);

            assertThat(page.runThrough("convoy watch")).contains("SUCCEEDED");
            assertInventoryDescribesTheNewSide(page);
            page.runToEnd();
            tenant.assertUntouched();
            for (String server : NEW_ZOOKEEPERS) {
                OtherTenant.assertAbsentFrom(server);
            }

            hosts.stop("old-zookeeper");
            ClicksData.createTopic(NEW_BROKERS, "after-the-move");
            newClients.awaitMoreWrites();
            newClients.stopWhenConsumed(oldClients);
            assertNothingIsLost(oldRecords, List.of(oldClients, newClients));
        }
        assertThat(shell.run(dump("audit", "guest"), 1)).contains("TOPIC_AUTHORIZATION_FAILED");
        assertNoSecretIn("convoy.log changeplans clicks-evidence.html");
    }

    private void planAndStart(Walkthrough page) {
        page.runThrough("convoy import --discover");
        assertThat(shell.run("cat clicks.yaml")).contains(OLD_BROKERS).contains(OLD_ZOOKEEPER + ":12181", "/clicks");
        assertThat(page.runThrough("cat new-nodes"))
                .contains("log.retention.hours=8760", "CLIENT://clicks-eu-1.internal:19094");
        assertNoSecretIn("new-nodes");
        assertThat(page.runThrough("convoy network"))
                .containsPattern("us-east .*europe-west3 .*19092")
                .contains("19094", "12181", "12888", "13888");
        assertThat(shell.run("convoy assess")).contains("1 ready, 0 blocked");
        page.runThrough("convoy wave start");
        assertThat(shell.run("curl --silent --fail -H 'Accept: text/csv' $CONVOY_URL/api/v1/waves/pilot/network"))
                .contains("clicks,clients,,europe-west3,clicks-eu-1.internal clicks-eu-2.internal,tcp,19094,");
    }

    private void startNewZooKeeperServers(Walkthrough page) {
        run.awaitExplanation("Start zookeeper 3.5.9");
        assertThat(page.runThrough("convoy today")).contains(NEW_ZOOKEEPERS).contains("12181", "zoo.cfg", "myid");
        for (String server : List.of("zookeeper-2", "zookeeper-3", "zookeeper-4")) {
            hosts.installFile(server, server + "/zoo.cfg", "zoo.cfg");
            hosts.installFile(server, server + "/myid", "zookeeper/myid");
            hosts.start(server);
        }
    }

    /** The second broker lacks the retention at first, with which it would delete the old records. */
    private void startNewBrokers(Walkthrough page) {
        run.awaitExplanation("Start kafka 2.8.2");
        assertThat(page.runThrough("convoy explain"))
                .contains("clicks-eu-1.internal", "clicks-eu-2.internal")
                .contains("19094", "server.properties");
        hosts.installFile("clicks-eu-1", "clicks-eu-1/server.properties", "server.properties");
        hosts.installFile("clicks-eu-2", "clicks-eu-2/server.properties", "server.properties");
        shell.run("sed -i '/^log.retention.hours=/d' \"$TEST_ROOT/hosts/clicks-eu-2/server.properties\"");
        hosts.start("clicks-eu-1");
        hosts.start("clicks-eu-2");

        assertThat(run.awaitExplanation("log.retention"))
                .contains("clicks-eu-2")
                .doesNotContain("clicks-eu-1");
        assertThat(shell.run("ls \"$TEST_ROOT\"/hosts/clicks-eu-?/kafka")).doesNotContain("audit-", "clicks-0");
        hosts.stop("clicks-eu-2");
        hosts.installFile("clicks-eu-2", "clicks-eu-2/server.properties", "server.properties");
        hosts.start("clicks-eu-2");
    }

    /** Kafka places each topic on old brokers too. Convoy must move it while the run goes on and then waits at a gate. */
    private ClicksClients moveClientsWhileTopicsAreCreated(Walkthrough page, ClicksClients oldClients)
            throws Exception {
        run.awaitExplanation("of group reports");
        try (TopicChurn churn = new TopicChurn(ClicksData.clientSettings(NEW_BROKERS))) {
            ClicksClients newClients = moveClients(page, oldClients);
            faults.assertVanishedGroupsHaveNotMoved();
            run.awaitStep("-point-of-no-return");
            int topics = churn.stop();
            await().atMost(Duration.ofMinutes(5)).until(() -> churn.haveLeft(topics, OLD_BROKERS));
            churn.assertEveryPartitionHasItsRecord();
            return newClients;
        }
    }

    private ClicksClients moveClients(Walkthrough page, ClicksClients oldClients) {
        assertThat(page.runThrough("convoy explain")).contains("of group reports");
        oldClients.awaitMoreWrites();
        oldClients.stop();
        faults.stopBlindClients();
        assertThat(oldClients.findLongestPause())
                .as("the longest pause of a healthy producer")
                .isLessThan(Duration.ofSeconds(60));
        ClicksClients newClients = ClicksClients.start(shell, NEW_BROKERS, 2);
        page.runThrough("convoy answer");
        return newClients;
    }

    private void passThePointOfNoReturn(Walkthrough page) {
        String step = run.awaitStep("-point-of-no-return");
        assertThat(page.runThrough("convoy evidence"))
                .contains("no critical difference", "Not checked on", "Convoy moved the leaders back");
        assertThat(page.runThrough("convoy explain")).contains(step);
        shell.replaceExampleValue("080-point-of-no-return", step);
        page.runThrough("convoy answer");
    }

    private void retireOldBrokers(Walkthrough page) {
        List<String> brokers = List.of("clicks-us-1", "clicks-us-2");
        run.awaitExplanation("Stop kafka on");
        assertThat(page.runThrough("convoy explain")).contains(brokers).contains("19094");
        brokers.forEach(hosts::stop);
        run.awaitExplanation("delete its data");
        brokers.forEach(hosts::wipe);
        page.runThrough("convoy answer");
    }

    /** One server comes back with its old file at first. */
    private void forkZooKeeper(Walkthrough page) {
        run.awaitExplanation("Stop zookeeper-4");
        assertThat(page.runThrough("convoy explain")).contains("zookeeper-4", "keep its data");
        hosts.stop("zookeeper-4");
        run.awaitExplanation("Stop zookeeper-3");
        hosts.stop("zookeeper-3");

        installForkFile("zookeeper-3", run.awaitExplanation("Start zookeeper-3"));
        hosts.start("zookeeper-3");
        installForkFile("zookeeper-2", run.awaitExplanation("Restart zookeeper-2"));
        hosts.stop("zookeeper-2");
        hosts.start("zookeeper-2");

        run.awaitExplanation("Start zookeeper-4");
        hosts.start("zookeeper-4");
        installForkFile("zookeeper-4", run.awaitExplanation("zookeeper-4 came back with the old"));
        hosts.stop("zookeeper-4");
        hosts.start("zookeeper-4");
    }

    /** Installs the file that Convoy's instruction names. */
    private void installForkFile(String server, String instruction) {
        hosts.installFile(
                server,
                FORK_FILE
                        .matcher(instruction)
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group(1),
                "zoo.cfg");
    }

    private void assertInventoryDescribesTheNewSide(Walkthrough page) {
        run.awaitLifecycle("RUNNING", "clicks-eu-1", "clicks-eu-2");
        assertThat(page.runThrough("convoy status"))
                .contains("gcp/europe-west3")
                .containsPattern("clicks-eu-1 .* RUNNING")
                .containsPattern("clicks-eu-2 .* RUNNING");
        assertThat(shell.run("curl --silent --fail \"$CONVOY_URL/api/v1/clusters/clicks\""))
                .contains("clicks-eu-1.internal", "clicks-eu-2.internal")
                .contains(NEW_ZOOKEEPERS)
                .doesNotContain(OLD_BROKERS)
                .doesNotContain("clicks-us-1")
                .doesNotContain(OLD_ZOOKEEPER);
    }

    private void assertNothingIsLost(List<String> oldRecords, List<ClicksClients> clients) {
        List<String> acknowledged = new ArrayList<>(faults.listAcknowledgedValues());
        for (ClicksClients generation : clients) {
            assertThat(generation.readErrors()).isEmpty();
            acknowledged.addAll(generation.acknowledgedValues());
        }
        assertThat(shell.run(dump("clicks", "web")).lines().sorted().toList())
                .as("each acknowledged record, once")
                .isEqualTo(acknowledged.stream().sorted().toList());
        assertThat(shell.run(dump("audit", "web")).lines().toList()).isEqualTo(oldRecords);
    }

    private static String dump(String topic, String user) {
        return "\"$TEST_SCRIPTS/kafka/clicks.py\" dump " + ClicksData.bootstrapServers(NEW_BROKERS) + " " + topic + " "
                + user;
    }

    private void assertNoSecretIn(String files) {
        assertThat(shell.execute("grep -rlE '(broker|convoy|web)-secret' " + files))
                .as("files that hold a password")
                .isEqualTo(new OperatorShell.Result(1, ""));
    }
}
