package io.convoy.cli.demo;

import static io.convoy.cli.demo.ExistingClusterRig.FILES;
import static io.convoy.cli.demo.ExistingClusterRig.FROM;
import static io.convoy.cli.demo.ExistingClusterRig.NEW;
import static io.convoy.cli.demo.ExistingClusterRig.OLD;
import static io.convoy.cli.demo.ExistingClusterRig.TO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.engine.kafka.existing.TenantCluster;
import io.convoy.engine.kafka.services.ConnectWorker;
import io.convoy.engine.kafka.twoclusters.KafkaClusterPair;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The packaged Convoy moves a shop, and the audit that reads its orders, into an existing cluster with each strategy. */
@Tag("nightly")
@Timeout(1800)
class ExistingClusterMovesIT {
    private static final String TOPIC = "orders";
    private static final int UNLIMITED = Integer.MAX_VALUE;
    private static final String APPLICATIONS = """
            applications:
              - {name: shop, owner: {team: sales}, clusters: [ledger], writes: [orders]}
              - {name: audit, owner: {team: finance}, clusters: [ledger], groups: [audit]}
            """;

    private final NumberProducer shop = new NumberProducer(TOPIC);
    private final ClientProcess audit = new ClientProcess(FILES, "audit");
    private final ClientProcess secondAudit = new ClientProcess(FILES, "audit");
    private final ExistingClusterRig rig = new ExistingClusterRig(shop, audit, secondAudit);
    private TenantCluster destination;
    private List<String> tenant;

    @BeforeEach
    void startClustersAndClients() throws Exception {
        destination = rig.startClusters();
        tenant = destination.describeTenant();
        KafkaClusterPair.createTopic(TOPIC, NumberProducer.PARTITIONS, Map.of());
        shop.start(OLD, 0);
        audit.startReader(OLD, TOPIC, UNLIMITED);
        audit.awaitCount(1);
    }

    @AfterEach
    void stopEverything() {
        rig.close();
    }

    @Test
    void aCrashingConsumerAndAFirewalledProducerAreNamedGoBackAndMoveAtTheSecondAttempt() throws Exception {
        TestConvoy convoy = rig.startConvoy("strategy: kafka-mirror-maker");
        convoy.client().putYaml("/applications", APPLICATIONS.getBytes(StandardCharsets.UTF_8));
        RunOperator operator = RunOperator.start(convoy, 1);
        ApplicationOwners owners = new ApplicationOwners(convoy, operator);

        operator.followTo("move-consumers");
        moveCrashingConsumer(owners);
        operator.confirmCurrentStep();
        operator.followTo("move-applications");

        moveFirewalledProducer(owners);

        assertSuccessWithoutLoss(operator, audit);
    }

    private ConnectWorker startConnect() throws Exception {
        KafkaClusterPair.createTopic(ConnectWorker.TOPIC, 1, Map.of());
        ConnectWorker connect = new ConnectWorker(FILES.resolve("connect"), "127.22.1.1");
        rig.addClient(connect);
        connect.start(OLD);
        connect.createSource("RUNNING");
        connect.createSink();
        connect.passLine("before");
        return connect;
    }

    @Test
    void kafkaConnectMovesAsAnApplicationAndRepeatsNothing() throws Exception {
        ConnectWorker connect = startConnect();
        TestConvoy convoy = rig.startConvoy(
                "strategy: kafka-mirror-maker\nservices: [{name: files, kind: connect, url: '" + connect.url() + "'}]");
        String applications = APPLICATIONS
                + "  - {name: lines, owner: {team: data}, clusters: [ledger], groups: [files], writes: [lines]}";
        convoy.client().putYaml("/applications", applications.getBytes(StandardCharsets.UTF_8));
        RunOperator operator = RunOperator.start(convoy, 1);
        ApplicationOwners owners = new ApplicationOwners(convoy, operator);
        operator.followTo("move-consumers");
        owners.awaitDetail("lines", "Moves after the point of no return");
        operator.confirmCurrentStep();
        operator.followTo("move-applications");

        owners.answer("lines", "STOP", FROM, connect::stop);
        owners.answer("lines", "START", TO, () -> connect.start(NEW));
        connect.passLine("after");
        owners.awaitDetail("lines", "Group connect-writer continues in 1 partition at exactly its next record");
        assertThat(connect.readOutput()).containsExactly("before", "after");
    }

    private void moveCrashingConsumer(ApplicationOwners owners) throws Exception {
        owners.answer("audit", "STOP", FROM, audit::stop);
        owners.answer("audit", "START", TO, () -> audit.crashAtFirstRecord(NEW, TOPIC));
        owners.awaitObjection("audit", "group:audit");

        owners.goBack("audit");
        owners.answer("audit", "STOP", TO, () -> {});
        owners.answer("audit", "START", FROM, () -> audit.startReader(OLD, TOPIC, UNLIMITED));
        audit.awaitCount(shop.count());

        owners.answer("audit", "STOP", FROM, audit::stop);
        owners.answer("audit", "START", TO, () -> audit.startReader(NEW, TOPIC, UNLIMITED));
        owners.awaitProven("audit");
    }

    /** A port that never answers stands in for the firewall. Either way, no request reaches a broker. */
    private void moveFirewalledProducer(ApplicationOwners owners) throws Exception {
        owners.answer("shop", "STOP", FROM, shop::stop);
        try (ServerSocket firewall = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            owners.answer("shop", "START", TO, () -> shop.start("localhost:" + firewall.getLocalPort(), 0));
            owners.awaitObjection("shop", "progress:shop");

            owners.goBack("shop");
            owners.answer("shop", "STOP", TO, () -> assertThatThrownBy(shop::stop)
                    .hasCauseInstanceOf(TimeoutException.class));
        }
        owners.answer("shop", "START", FROM, () -> shop.start(OLD, 0));
        audit.awaitCount(shop.count() + 1);

        owners.answer("shop", "STOP", FROM, shop::stop);
        owners.answer("shop", "START", TO, () -> shop.start(NEW, 0));
        owners.awaitProven("shop");
    }

    @Test
    void aDrainOutRunsToItsEnd() throws Exception {
        RunOperator operator = RunOperator.start(rig.startConvoy("strategy: kafka-drain-out\norderMatters: true"), 1);

        operator.followTo("consumers-read-both");
        secondAudit.startReader(NEW, TOPIC, UNLIMITED);
        operator.followTo("stop-producers");
        shop.stop();
        operator.followTo("start-producers");
        shop.start(NEW, 0);
        operator.followTo("leave-" + FROM);
        audit.stop();

        assertSuccessWithoutLoss(operator, secondAudit);
    }

    private void assertSuccessWithoutLoss(RunOperator operator, ClientProcess reader) throws Exception {
        assertThat(operator.followToEnd().path("state").asText()).isEqualTo("SUCCEEDED");
        shop.stop();
        reader.awaitCount(shop.count());
        reader.stop();
        assertThat(reader.assertConsecutive()).isEqualTo(shop.count());
        assertThat(destination.describeTenant()).isEqualTo(tenant);
    }
}
