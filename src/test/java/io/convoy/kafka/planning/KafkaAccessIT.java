package io.convoy.kafka.planning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.convoy.base.SecretReference;
import io.convoy.execution.run.Outcome;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.KafkaSecurity.Mechanism;
import io.convoy.kafka.brokers.JoinBrokersHandler;
import io.convoy.kafka.client.KafkaAccessException;
import io.convoy.kafka.client.KafkaRig;
import io.convoy.kafka.model.KafkaView;
import io.convoy.kafka.partitions.ProducerLatency;
import io.convoy.kafka.sharedcluster.SharedClusterPlanBuilder;
import io.convoy.kafka.twoclusters.KafkaClusterPair;
import io.convoy.kafka.twoclusters.LabSteps;
import io.convoy.lab.nodes.LabNode;
import io.convoy.plan.form.PlanSerializer;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.Finding.Severity;
import io.convoy.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.plan.model.KafkaStep.JoinBrokers;
import io.convoy.plan.model.PlannedNode;
import io.convoy.provision.NodeOrder;
import io.convoy.provision.ProvisionState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A real broker that lets in by SCRAM over TLS, by PLAIN, and by certificates; and what Convoy says when it does not. */
@Timeout(900)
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
    void whoeverIsLetInIsSurveyedAndPlanned() {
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
    void aWrongPasswordBlocksThePlanByItsReferenceAndACorrectedOneIsReadAnew() throws Exception {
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
    void whatElseIsWrongIsNamedToo() throws Exception {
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
    void aBrokerWithoutTheListenerBetweenBrokersDoesNotStartAndOneWithOtherListenersGetsNoPartition() {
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
    void aCanaryFeelsHowLongProducersWaitAndOnlyOnce() {
        KafkaView view = lookingWithCanary("payments");
        await().atMost(Duration.ofMinutes(3)).until(() -> felt(view).maxWait().isPresent());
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
    void aCanaryThatCannotWriteSaysWhyAndMakesNoTopic() {
        KafkaView view = lookingWithCanary("compacted");
        await().atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(felt(view).failure())
                        .hasValueSatisfying(why -> assertThat(why).contains("none is acknowledged", "compacted-0")));
        rig.close();

        KafkaView other = lookingWithCanary("nowhere");

        assertThat(felt(other)).isEqualTo(ProducerLatency.LatencyReading.failed("there is no topic nowhere"));
        assertThat(rig.readView().hasTopic("nowhere")).isFalse();
    }

    @Test
    void aCanaryThatIsNotLetInSaysSoAndDoesNotKeepTrying() throws Exception {
        KafkaView view = lookingWithCanary("payments");
        rig.close();
        SecuredListeners.writeSecret("rotated", "convoy-user:not-the-password");
        rig = new KafkaRig(KafkaClusterPair.SOURCE, KafkaClusterPair.DESTINATION)
                .withAccess(LISTENERS.scramAccess(SecuredListeners.secretReference("rotated")), Optional.empty())
                .withCanary("payments");

        await().atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(felt(view).failure()).hasValueSatisfying(why -> assertThat(why)
                        .contains("none is acknowledged: Authentication failed")
                        .doesNotContain("not-the-password")));
        await().atMost(Duration.ofMinutes(3)).until(KafkaAccessIT::noCanaryLives);
        assertThat(felt(view).failure()).isPresent();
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

    private KafkaView lookingWithCanary(String topic) {
        rig = new KafkaRig(KafkaClusterPair.SOURCE, KafkaClusterPair.DESTINATION)
                .withAccess(LISTENERS.scramAccess(SecuredListeners.LOGIN), Optional.empty())
                .withCanary(topic);
        return rig.readView();
    }

    private long stallMillis(KafkaView view) {
        return felt(view).maxWait().orElseThrow().toMillis();
    }

    private ProducerLatency.LatencyReading felt(KafkaView view) {
        return rig.canaries().readLatency(rig.cluster(), view);
    }

    private ChangePlan planned(Access access) {
        rig = new KafkaRig(KafkaClusterPair.SOURCE, KafkaClusterPair.DESTINATION, MirrorMakerPlanBuilder.STRATEGY)
                .withAccess(access, Optional.empty())
                .withTargetSettings(KafkaClusterPair.targetSettings(KafkaClusterPair.AUTHORIZER));
        return TwoClusterPlanner.forMirrorMaker(PlanningSnapshotReader.forTwoClusters(rig.connections()))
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
