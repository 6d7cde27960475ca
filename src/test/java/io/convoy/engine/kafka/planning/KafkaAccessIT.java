package io.convoy.engine.kafka.planning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.convoy.common.base.SecretReference;
import io.convoy.engine.kafka.brokers.JoinBrokersHandler;
import io.convoy.engine.kafka.connection.KafkaAccessException;
import io.convoy.engine.kafka.connection.KafkaRig;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.partitions.ProducerLatency;
import io.convoy.engine.kafka.sharedcluster.SharedClusterPlanBuilder;
import io.convoy.engine.kafka.twoclusters.KafkaClusterPair;
import io.convoy.engine.kafka.twoclusters.LabSteps;
import io.convoy.inventory.applications.ApplicationCatalog;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.KafkaSecurity.Mechanism;
import io.convoy.lab.nodes.LabNode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.plan.document.PlanSerializer;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.KafkaStep.JoinBrokers;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests a real broker that authenticates by SCRAM over TLS, PLAIN and certificates, and Convoy's messages when it
 * refuses a login.
 */
@Timeout(900)
@Tag("kafka")
class KafkaAccessIT {

    private static final SecuredListeners LISTENERS = KafkaClusterPair.LISTENERS;

    /** Made by each test. */
    @SuppressWarnings("NullAway.Init")
    private KafkaRig rig;

    @BeforeAll
    static void start() throws Exception {
        KafkaClusterPair.startSource(KafkaClusterPair.AUTHORIZER);
        KafkaClusterPair.createTopic("payments", 2, Map.of());
        KafkaClusterPair.createTopic("compacted", 1, Map.of("cleanup.policy", "compact"));
    }

    @AfterAll
    static void end() {
        KafkaClusterPair.deleteNodes();
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @Test
    void aClusterThatAcceptsTheLoginIsInspectedAndPlanned() {
        for (Access access : List.of(
                LISTENERS.scramAccess(SecuredListeners.LOGIN),
                LISTENERS.plainAccess(SecuredListeners.LOGIN, Mechanism.PLAIN),
                LISTENERS.mutualTlsAccess(Optional.of(SecuredListeners.storeReference("client.p12", "store"))))) {
            ChangePlan plan = planned(access);

            assertThat(plan.isBlocked()).as("%s", plan.findings()).isFalse();
            assertThat(plan.findings()).noneMatch(finding -> finding.subject().equals("access"));
            assertThat(PlanSerializer.toYaml(plan)).doesNotContain(SecuredListeners.PASSWORD, "store-password");
            rig.close();
        }
    }

    @Test
    void aTargetAtWhichAClusterAnswersBlocksThePlanEvenIfItRefusesTheLogin() throws Exception {
        SecuredListeners.writeSecret("stranger", "convoy-user:not-the-password");
        Access access = LISTENERS.scramAccess(SecuredListeners.LOGIN);

        for (Access occupied : List.of(access, LISTENERS.scramAccess(SecuredListeners.secretReference("stranger")))) {
            assertThat(planned(access, Optional.of(occupied)).findings())
                    .filteredOn(finding -> finding.severity() == Severity.BLOCKER)
                    .extracting(Finding::message)
                    .singleElement()
                    .asString()
                    .contains(occupied.contactPoints().get(0).toString(), "unless target.existing is set")
                    .doesNotContain("not-the-password");
            rig.close();
        }
    }

    @Test
    void aWrongPasswordBlocksThePlanAndACorrectedOneIsReloaded() throws Exception {
        SecuredListeners.writeSecret("rotated", "convoy-user:not-the-password");
        SecretReference rotated = SecuredListeners.secretReference("rotated");

        assertBlocked(LISTENERS.scramAccess(rotated), "refused the login of access.credentials (" + rotated + ")");
        assertThatThrownBy(() -> rig.connections().getCluster(rig.cluster()).readState())
                .isInstanceOf(KafkaAccessException.class);

        SecuredListeners.writeSecret("rotated", "convoy-user:" + SecuredListeners.PASSWORD);
        assertThat(rig.connections().getCluster(rig.cluster()).readState().brokers())
                .hasSize(1);
    }

    @Test
    void otherAccessErrorsAreNamedToo() throws Exception {
        SecuredListeners.writeSecret("wrong", "not-the-password");

        assertBlocked(
                LISTENERS.plainAccess(SecuredListeners.LOGIN, Mechanism.SCRAM_SHA_256),
                "enabled mechanisms are [PLAIN]");
        assertBlocked(LISTENERS.scramAccessTrusting("clients.p12"), "Convoy used access.trustStore (file:");
        assertBlocked(LISTENERS.mutualTlsAccess(Optional.empty()), "no access.keyStore");
        assertBlocked(
                LISTENERS.mutualTlsAccess(Optional.of(SecuredListeners.storeReference("client.p12", "wrong"))),
                "access.keyStorePassword (" + SecuredListeners.secretReference("wrong") + "), cannot be used");
        assertBlocked(LISTENERS.scramAccessTrusting("nowhere.p12"), "nowhere.p12), with");
        assertBlocked(
                LISTENERS.scramAccess(new SecretReference("env:CONVOY_HAS_NO_SUCH")),
                "access.credentials (env:CONVOY_HAS_NO_SUCH) cannot be used");
    }

    @Test
    void aBrokerWithoutTheInterBrokerListenerDoesNotStartAndOneWithOtherListenersGetsNoPartition() {
        rig = new KafkaRig(KafkaClusterPair.SOURCE, KafkaClusterPair.DESTINATION)
                .withTargetSettings(KafkaClusterPair.targetSettings(KafkaClusterPair.AUTHORIZER));
        LabSteps steps = new LabSteps(SharedClusterPlanBuilder.build("lab", rig.readMigration()), rig.cluster());
        ProvisionNodes provision = steps.findStep("provision-dc_to", ProvisionNodes.class);
        PlannedNode first = provision.nodes().get(0);
        assertThat(provision.settings())
                .containsEntry("inter.broker.listener.name", "PLAINTEXT")
                .containsEntry("listener.name.scram.sasl.enabled.mechanisms", "SCRAM-SHA-512");
        assertThat(PlanSerializer.toYaml(steps.plan())).doesNotContain(SecuredListeners.PASSWORD, "store-password");

        ProvisionState without = steps.provisionUntil(
                ProvisionState.Failed.class,
                provision,
                first,
                Map.of("advertised.listeners", "MUTUAL://" + NodeOrder.ADDRESS_PLACEHOLDER + ":9096"));
        assertThat(without.toString())
                .contains("inter.broker.listener.name must be a listener name defined in advertised.listeners");
        steps.deleteNode(provision, first);

        String listeners = "PLAINTEXT://%1$s:9092,CONTROLLER://%1$s:9093,SCRAM://%1$s:9094,MUTUAL://%1$s:9096"
                .formatted(NodeOrder.ADDRESS_PLACEHOLDER);
        steps.provisionUntil(
                ProvisionState.Present.class,
                provision,
                first,
                Map.of(
                        "listeners", listeners,
                        "advertised.listeners", listeners,
                        "listener.name.mutual.ssl.client.auth", "none"));
        JoinBrokers join = steps.findStep("join-dc_to", JoinBrokers.class);
        Outcome outcome = rig.pollUntil(
                new JoinBrokersHandler(rig.connections()),
                new JoinBrokers(join.datacenter(), join.brokers().subList(0, 1), join.settings()),
                Outcome.Blocked.class::isInstance);
        // Its certificate is that of the old broker, so the other tests must not be sent to it.
        steps.deleteNode(provision, first);
        await().atMost(Duration.ofMinutes(3))
                .ignoreExceptions()
                .until(() -> rig.connections()
                                .getCluster(rig.cluster())
                                .readLiveBrokers()
                                .ids()
                                .size()
                        == 1);

        assertThat(outcome.toString())
                .contains("dc-to-1: listener PLAIN is not set, expected SASL_PLAINTEXT")
                .contains("dc-to-1: listener.name.mutual.ssl.client.auth is none, expected required")
                .doesNotContain("listener SCRAM");
    }

    @Test
    void aCanaryMeasuresProducerLatencyUntilItIsStopped() {
        KafkaView view = viewWithCanary("payments");
        await().atMost(Duration.ofMinutes(3))
                .until(() -> readLatency(view).maxWait().isPresent());
        LabNode broker = KafkaClusterPair.sourceNode();

        broker.freeze();
        try {
            await().atMost(Duration.ofMinutes(3)).until(() -> stallMillis(view) > 700);
        } finally {
            broker.thaw();
        }

        await().atMost(Duration.ofMinutes(3)).until(() -> stallMillis(view) < 300);
        rig.canaries().stopMeasuring(rig.cluster());
        await().atMost(Duration.ofMinutes(3)).until(KafkaAccessIT::noCanaryLives);
    }

    @Test
    void aCanaryThatCannotWriteReportsWhyAndCreatesNoTopic() {
        KafkaView view = viewWithCanary("compacted");
        await().atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(readLatency(view).failure())
                        .hasValueSatisfying(why -> assertThat(why).contains("none is acknowledged", "compacted-0")));
        rig.close();

        KafkaView other = viewWithCanary("nowhere");

        assertThat(readLatency(other)).isEqualTo(ProducerLatency.LatencyReading.failed("there is no topic nowhere"));
        assertThat(rig.readView().hasTopic("nowhere")).isFalse();
    }

    @Test
    void aCanaryWhoseLoginIsRefusedReportsItAndStopsRetrying() throws Exception {
        KafkaView view = viewWithCanary("payments");
        rig.close();
        SecuredListeners.writeSecret("rotated", "convoy-user:not-the-password");
        rig = new KafkaRig(KafkaClusterPair.SOURCE, KafkaClusterPair.DESTINATION)
                .withAccess(LISTENERS.scramAccess(SecuredListeners.secretReference("rotated")), Optional.empty())
                .withCanary("payments");

        await().atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(readLatency(view).failure()).hasValueSatisfying(why -> assertThat(why)
                        .contains("none is acknowledged: Authentication failed")
                        .doesNotContain("not-the-password")));
        await().atMost(Duration.ofMinutes(3)).until(KafkaAccessIT::noCanaryLives);
        assertThat(readLatency(view).failure()).isPresent();
        assertThat(noCanaryLives()).isTrue();
    }

    @Test
    void aTopicThatAnAclHidesBlocksPlansTheMoveAndEveryDeletion() throws Exception {
        rig = AclScenarios.rigWithOrdinaryLogin();
        try (AclScenarios scenarios = new AclScenarios(rig)) {
            scenarios.hideTopic();
        }
    }

    @Test
    void missingRightsAndAGroupThatConvoyMayNotDescribeAreNamedWhenPlanning() throws Exception {
        rig = AclScenarios.rigWithOrdinaryLogin();
        try (AclScenarios scenarios = new AclScenarios(rig)) {
            scenarios.withholdPermissions();
        }
    }

    private static boolean noCanaryLives() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .noneMatch(name -> name.equals("kafka-canary") || name.startsWith("kafka-producer-network-thread"));
    }

    private KafkaView viewWithCanary(String topic) {
        rig = new KafkaRig(KafkaClusterPair.SOURCE, KafkaClusterPair.DESTINATION)
                .withAccess(LISTENERS.scramAccess(SecuredListeners.LOGIN), Optional.empty())
                .withCanary(topic);
        return rig.readView();
    }

    private long stallMillis(KafkaView view) {
        return readLatency(view).maxWait().orElseThrow().toMillis();
    }

    private ProducerLatency.LatencyReading readLatency(KafkaView view) {
        return rig.canaries().readLatency(rig.cluster(), view);
    }

    private ChangePlan planned(Access access) {
        return planned(access, Optional.empty());
    }

    private ChangePlan planned(Access access, Optional<Access> targetAccess) {
        rig = new KafkaRig(KafkaClusterPair.SOURCE, KafkaClusterPair.DESTINATION, MirrorMakerPlanBuilder.STRATEGY)
                .withAccess(access, targetAccess)
                .withTargetSettings(KafkaClusterPair.targetSettings(KafkaClusterPair.AUTHORIZER));
        return TwoClusterPlanner.forMirrorMaker(
                        PlanningSnapshotReader.forTwoClusters(rig.connections(), Clock.systemUTC()),
                        ApplicationCatalog.NONE)
                .createPlan("lab", rig.cluster());
    }

    private void assertBlocked(Access access, String because) {
        if (rig != null) {
            rig.close();
        }
        ChangePlan plan = planned(access);

        assertThat(plan.findings())
                .filteredOn(finding -> finding.severity() == Severity.BLOCKER)
                .extracting(Finding::message)
                .singleElement()
                .asString()
                .contains(because)
                .doesNotContain("not-the-password", SecuredListeners.PASSWORD, "store-password");
    }
}
