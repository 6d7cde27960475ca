package io.convoy.kafka.planning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.convoy.base.SecretReference;
import io.convoy.execution.run.Outcome;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.KafkaSecurity.Mechanism;
import io.convoy.kafka.brokers.JoinBrokersHandler;
import io.convoy.kafka.client.KafkaRig;
import io.convoy.kafka.client.KafkaAccessException;
import io.convoy.kafka.model.KafkaView;
import io.convoy.kafka.partitions.ProducerLatency;
import io.convoy.kafka.sharedcluster.SharedClusterPlanBuilder;
import io.convoy.kafka.twoclusters.LabSteps;
import io.convoy.kafka.twoclusters.TestPair;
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

    private static final SecuredListeners LISTENERS = TestPair.LISTENERS;

    /** Made by each test. */
    @SuppressWarnings("NullAway.Init")
    private KafkaRig rig;

    @BeforeAll
    static void start() throws Exception {
        TestPair.startSource(TestPair.AUTHORIZER);
        TestPair.createTopic("payments", 2, Map.of());
        TestPair.createTopic("compacted", 1, Map.of("cleanup.policy", "compact"));
    }

    @AfterAll
    static void end() {
        TestPair.discard();
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @Test
    void whoeverIsLetInIsSurveyedAndPlanned() {
        for (Access access : List.of(
                LISTENERS.scram(SecuredListeners.LOGIN),
                LISTENERS.plain(SecuredListeners.LOGIN, Mechanism.PLAIN),
                LISTENERS.mutual(Optional.of(SecuredListeners.store("client.p12", "store"))))) {
            ChangePlan plan = planned(access);

            assertThat(plan.isBlocked()).as("%s", plan.findings()).isFalse();
            assertThat(plan.findings()).noneMatch(finding -> finding.subject().equals("access"));
            assertThat(PlanSerializer.toYaml(plan)).doesNotContain(SecuredListeners.PASSWORD, "store-password");
            rig.close();
        }
    }

    @Test
    void aWrongPasswordBlocksThePlanByItsReferenceAndACorrectedOneIsReadAnew() throws Exception {
        SecuredListeners.write("rotated", "convoy-user:not-the-password");
        SecretReference rotated = SecuredListeners.reference("rotated");

        assertBlocked(LISTENERS.scram(rotated), "refused the login of access.credentials (" + rotated + ")");
        assertThatThrownBy(() -> rig.links().getCluster(rig.cluster()).readState()).isInstanceOf(KafkaAccessException.class);

        SecuredListeners.write("rotated", "convoy-user:" + SecuredListeners.PASSWORD);
        assertThat(rig.links().getCluster(rig.cluster()).readState().brokers()).hasSize(1);
    }

    @Test
    void whatElseIsWrongIsNamedToo() throws Exception {
        SecuredListeners.write("wrong", "not-the-password");

        assertBlocked(
                LISTENERS.plain(SecuredListeners.LOGIN, Mechanism.SCRAM_SHA_256), "enabled mechanisms are [PLAIN]");
        assertBlocked(LISTENERS.scramTrusting("clients.p12"), "Convoy used access.trustStore (file:");
        assertBlocked(LISTENERS.mutual(Optional.empty()), "no access.keyStore");
        assertBlocked(
                LISTENERS.mutual(Optional.of(SecuredListeners.store("client.p12", "wrong"))),
                "access.keyStorePassword (" + SecuredListeners.reference("wrong") + "), cannot be used");
        assertBlocked(LISTENERS.scramTrusting("nowhere.p12"), "nowhere.p12), with");
        assertBlocked(
                LISTENERS.scram(new SecretReference("env:CONVOY_HAS_NO_SUCH")),
                "access.credentials (env:CONVOY_HAS_NO_SUCH) cannot be used");
    }

    @Test
    void aBrokerWithoutTheListenerBetweenBrokersDoesNotStartAndOneWithOtherListenersGetsNoPartition() {
        rig = new KafkaRig(TestPair.SOURCE, TestPair.DESTINATION)
                .withTargetSettings(TestPair.targetSettings(TestPair.AUTHORIZER));
        LabSteps steps = new LabSteps(SharedClusterPlanBuilder.build("lab", rig.move()), rig.cluster());
        ProvisionNodes provision = steps.apply("provision-dc_to", ProvisionNodes.class);
        PlannedNode first = provision.nodes().get(0);
        assertThat(provision.settings())
                .containsEntry("inter.broker.listener.name", "PLAINTEXT")
                .containsEntry("listener.name.scram.sasl.enabled.mechanisms", "SCRAM-SHA-512");
        assertThat(PlanSerializer.toYaml(steps.plan())).doesNotContain(SecuredListeners.PASSWORD, "store-password");

        ProvisionState without = steps.until(
                ProvisionState.Failed.class,
                provision,
                first,
                Map.of("advertised.listeners", "MUTUAL://" + NodeOrder.ADDRESS_PLACEHOLDER + ":9096"));
        assertThat(without.toString())
                .contains("inter.broker.listener.name must be a listener name defined in advertised.listeners");
        steps.discard(provision, first);

        String listeners = "PLAINTEXT://%1$s:9092,CONTROLLER://%1$s:9093,SCRAM://%1$s:9094,MUTUAL://%1$s:9096"
                .formatted(NodeOrder.ADDRESS_PLACEHOLDER);
        steps.until(
                ProvisionState.Present.class,
                provision,
                first,
                Map.of(
                        "listeners", listeners,
                        "advertised.listeners", listeners,
                        "listener.name.mutual.ssl.client.auth", "none"));
        JoinBrokers join = steps.apply("join-dc_to", JoinBrokers.class);
        Outcome outcome = rig.until(
                new JoinBrokersHandler(rig.links()),
                new JoinBrokers(join.datacenter(), join.brokers().subList(0, 1), join.settings()),
                Outcome.Blocked.class::isInstance);
        // Its certificate is that of the old broker, so the other tests must not be sent to it.
        steps.discard(provision, first);
        await().atMost(Duration.ofMinutes(3))
                .ignoreExceptions()
                .until(() -> rig.links().getCluster(rig.cluster()).readLiveBrokers().ids().size() == 1);

        assertThat(outcome.toString())
                .contains("dc-to-1: listener PLAIN is not set, expected SASL_PLAINTEXT")
                .contains("dc-to-1: listener.name.mutual.ssl.client.auth is none, expected required")
                .doesNotContain("listener SCRAM");
    }

    @Test
    void aCanaryFeelsHowLongProducersWaitAndOnlyOnce() {
        KafkaView view = lookingWithCanary("payments");
        await().atMost(Duration.ofMinutes(3))
                .until(() -> felt(view).maxWait().isPresent());
        LabNode broker = TestPair.source();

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
        assertThat(rig.look().hasTopic("nowhere")).isFalse();
    }

    @Test
    void aCanaryThatIsNotLetInSaysSoAndDoesNotKeepTrying() throws Exception {
        KafkaView view = lookingWithCanary("payments");
        rig.close();
        SecuredListeners.write("rotated", "convoy-user:not-the-password");
        rig = new KafkaRig(TestPair.SOURCE, TestPair.DESTINATION)
                .reachedBy(LISTENERS.scram(SecuredListeners.reference("rotated")), Optional.empty())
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
            scenarios.withholdRights();
        }
    }

    private static boolean noCanaryLives() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .noneMatch(name -> name.equals("kafka-canary") || name.startsWith("kafka-producer-network-thread"));
    }

    private KafkaView lookingWithCanary(String topic) {
        rig = new KafkaRig(TestPair.SOURCE, TestPair.DESTINATION)
                .reachedBy(LISTENERS.scram(SecuredListeners.LOGIN), Optional.empty())
                .withCanary(topic);
        return rig.look();
    }

    private long stallMillis(KafkaView view) {
        return felt(view).maxWait().orElseThrow().toMillis();
    }

    private ProducerLatency.LatencyReading felt(KafkaView view) {
        return rig.canaries().readLatency(rig.cluster(), view);
    }

    private ChangePlan planned(Access access) {
        rig = new KafkaRig(TestPair.SOURCE, TestPair.DESTINATION, MirrorMakerPlanBuilder.STRATEGY)
                .reachedBy(access, Optional.empty())
                .withTargetSettings(TestPair.targetSettings(TestPair.AUTHORIZER));
        return TwoClusterPlanner.forMirrorMaker(PlanningSnapshotReader.forTwoClusters(rig.links()))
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
