package io.convoy.engine.kafka.twoclusters;

import static io.convoy.engine.kafka.existing.TestAcls.acl;
import static io.convoy.engine.kafka.existing.TestAcls.acls;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.common.base.TestProofs;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.KafkaRig;
import io.convoy.engine.kafka.connection.OwnedTopics;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.existing.CheckExistingClusterHandler;
import io.convoy.engine.kafka.existing.ClearDestinationHandler;
import io.convoy.engine.kafka.existing.ExistingClusterCheck;
import io.convoy.engine.kafka.existing.LedgerInventory;
import io.convoy.engine.kafka.existing.TenantCluster;
import io.convoy.engine.kafka.guards.AccessProof;
import io.convoy.engine.kafka.guards.DrainedClusterGuard;
import io.convoy.engine.kafka.guards.GuardProbe;
import io.convoy.engine.kafka.guards.MirrorProof;
import io.convoy.engine.kafka.guards.MirrorRollbackGuard;
import io.convoy.engine.kafka.guards.NewTopicTask;
import io.convoy.engine.kafka.guards.PlanPosition;
import io.convoy.engine.kafka.guards.RepeatedCopyProof;
import io.convoy.engine.kafka.guards.RepeatedCopyTask;
import io.convoy.engine.kafka.measurements.MeasureOffsetsHandler;
import io.convoy.engine.kafka.planning.DrainOutPlanBuilder;
import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.engine.kafka.planning.TestKafkaPlans;
import io.convoy.inventory.model.Cluster;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.nodes.TestLab;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.guard.DeletionGuard;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Fact;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.KafkaStep;
import io.convoy.migration.plan.model.TwoClusterStep.CheckExistingCluster;
import io.convoy.migration.plan.model.TwoClusterStep.ClearDestination;
import io.convoy.migration.plan.model.TwoClusterStep.CopyAccess;
import io.convoy.migration.plan.model.TwoClusterStep.DrainTopics;
import io.convoy.migration.plan.model.TwoClusterStep.MakeTopics;
import io.convoy.migration.plan.model.TwoClusterStep.MirrorTopics;
import io.convoy.migration.provision.ProvisionerSelector;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** Plans, begins and rolls back moves into a real cluster that has a topic policy, restricted rights and another tenant. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(600)
@Tag("kafka")
class ExistingTargetIT {

    private static final String OPTIONS = """
            principals: {"User:legacy": "User:shop"}
            topicSettings: {segment.bytes: default}
            """;
    private static final ProvisionerSelector PROVISIONERS = new ProvisionerSelector(TestLab::provisioner);

    private static TenantCluster destination;
    private static Admin source;

    private final List<KafkaRig> rigs = new ArrayList<>();

    @BeforeAll
    static void startBothClusters() throws Exception {
        destination = TenantCluster.start("shop*", () -> {
            KafkaClusterPair.startSource(KafkaClusterPair.AUTHORIZER);
            return true;
        });
        source = KafkaClusterPair.createAdmin(KafkaClusterPair.SOURCE);
        KafkaClusterPair.createTopic("shop.orders", 2, Map.of("segment.bytes", "2000000", "compression.type", "gzip"));
        send(KafkaClusterPair.SOURCE, "shop.orders");
        commit(source, "shop-app", "shop.orders", 1);
        source.createAcls(acls(
                        "legacy ALLOW ALL TOPIC *",
                        "legacy ALLOW READ TOPIC shop*",
                        "legacy ALLOW READ GROUP *",
                        "legacy ALLOW ALL CLUSTER kafka-cluster",
                        "legacy DENY ALL TOPIC shop.pii*",
                        "* DENY DELETE TOPIC *"))
                .all()
                .get();
        source.alterClientQuotas(List.of(new ClientQuotaAlteration(
                        new ClientQuotaEntity(Map.of("user", "other")),
                        List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1.0)))))
                .all()
                .get();
        // Convoy's login could change and delete this topic of another tenant.
        createInDestination("shopping");
        send(TenantCluster.LAYOUT, "shopping");
        commit(destination.admin(), "shoppers", "shopping", 0);
        destination
                .admin()
                .createAcls(acls("shop ALLOW READ TOPIC shop.orders", "convoy ALLOW CREATE TOPIC heartbeats"))
                .all()
                .get();
    }

    @AfterEach
    void closeConnections() {
        rigs.forEach(KafkaRig::close);
    }

    @AfterAll
    static void stopBothClusters() {
        source.close();
        KafkaClusterPair.deleteNodes();
        destination.close();
    }

    @Test
    @Order(1)
    void planningNamesEveryObstacleAndChangesNothing() throws Exception {
        KafkaClusterPair.createTopic("shopping", 1, Map.of());
        commit(source, "shoppers", "shopping", 0);
        commit(source, "audit", "shopping", 0);
        AclBinding denial = acl("convoy DENY WRITE TOPIC mm2-status*");
        destination.admin().createAcls(List.of(denial)).all().get();
        List<String> before = destination.describeAll();

        assertThat(new Move(MirrorMakerPlanBuilder.STRATEGY, "reservedPrefixes: [shop]").describeBlockers())
                .contains(
                        "already has these topics: shopping",
                        "already has these groups: shoppers",
                        "shop.orders (segment.bytes must be at least 50 MiB)",
                        "READ in dc_to on the groups: audit",
                        "WRITE on TOPIC mm2-status.ledger-dc_from.internal",
                        "with these prefixes: shop");
        KafkaClusterPair.createTopic("other-payments", 1, Map.of());
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(new Move(DrainOutPlanBuilder.STRATEGY, OPTIONS).describeBlockers())
                        .contains("in dc_to on the topics: other-payments"));

        assertThat(destination.describeAll()).isEqualTo(before);
        destination.admin().deleteAcls(List.of(denial.toFilter())).all().get();
        source.deleteConsumerGroups(List.of("shoppers", "audit")).all().get();
        deleteTopics(source, "shopping", "other-payments");
    }

    @Test
    @Order(2)
    void aDrainOutGrantsAndDeletesOnlyWhatIsItsOwn() throws Exception {
        List<String> before = destination.describeAll();
        KafkaClusterPair.createTopic("shop.returns", 1, Map.of());
        Move move = new Move(DrainOutPlanBuilder.STRATEGY, OPTIONS);
        move.prepareDestination();

        assertThat(destination.describeAll())
                .containsAll(before)
                .filteredOn(line -> line.startsWith("shop.orders "))
                .singleElement()
                .asString()
                .contains(" retention.ms=604800000", "compression.type=gzip")
                .doesNotContain("segment.bytes");
        try (Admin client = Admin.create(TenantCluster.loginAs("shop"))) {
            assertThat(client.listTopics().names().get()).containsExactlyInAnyOrder("shop.orders", "shop.returns");
        }
        assertThat(move.at("consumers-read-both", Direction.FORWARD).check(new AccessProof(move.connections)))
                .isEmpty();
        move.rig.completeStep(
                new MeasureOffsetsHandler(move.connections),
                move.steps.findStep("measure-before", KafkaStep.MeasureOffsets.class));
        assertThat(move.rig.notes().listMeasurements().toString())
                .contains("shop.orders")
                .doesNotContain("shopping", "other-");

        move.connections
                .getTopicAdminForSide(move.rig.cluster(), "dc_to")
                .configureTopics(Map.of("shop.orders", Map.of("retention.ms", "9000000")), TestProofs.EVERYTHING);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> destination.describeAll().toString().contains("retention.ms=9000000"));
        assertThat(move.rig.completeStep(
                        new MakeTopicsHandler(move.connections), move.steps.findStep("make-topics", MakeTopics.class)))
                .contains("Changed: retention.ms of shop.orders from 9000000 to 604800000");

        createDeniedTopicAfterClientsHaveMoved(move);

        // Another tenant takes over a name, and a moved producer writes a record.
        deleteTopics(destination.admin(), "shop.returns");
        createInDestination("shop.returns");
        send(TenantCluster.LAYOUT, "shop.returns");
        send(TenantCluster.LAYOUT, "shop.orders");
        assertThat(move.at("consumers-read-both", Direction.FORWARD).listObjections(new TopicsProof(move.connections)))
                .containsExactly("existing-topic:shop.returns");
        GuardProbe guard = move.probe(new DrainedClusterGuard(move.connections, PROVISIONERS));
        assertThat(guard.listObjections("make-topics", Direction.BACK)).containsExactly("topic:shop.orders");
        commit(destination.admin(), "shop-app", "shop.orders", 1);
        move.rig.completeStep(new DrainTopicsHandler(move.connections), new DrainTopics("dc_to", Duration.ZERO));

        assertThat(move.rollBack(guard))
                .last()
                .asString()
                .startsWith("Left alone")
                .endsWith("shop.returns");
        deleteTopics(destination.admin(), "shop.returns");
        deleteTopics(source, "shop.returns", "shop.pii");
        assertThat(destination.describeAll()).isEqualTo(before);
    }

    @Test
    @Order(3)
    void mirrorMakerFollowsNewTopicsButNeverWritesToAnotherTenants() throws Exception {
        List<String> before = destination.describeAll();
        Move move = new Move(MirrorMakerPlanBuilder.STRATEGY, OPTIONS);
        move.prepareDestination();
        for (String topic : List.of("shopping", "shop.late")) {
            KafkaClusterPair.createTopic(topic, 1, Map.of());
            send(KafkaClusterPair.SOURCE, topic);
        }
        move.steps.provisionNodes("start-mirror");
        MirrorMakerReconciler reconciler = new MirrorMakerReconciler(PROVISIONERS, move.connections);
        await().atMost(Duration.ofMinutes(3)).until(() -> {
            PlanPosition at = move.at("follow-groups", Direction.FORWARD);
            TestChecks.poll(new NewTopicTask(move.connections, reconciler), at.position(), at.context());
            return OwnedTopics.load(move.rig.notes()).ids().containsKey("shop.late");
        });

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(move.checkPrecondition("mirror-topics", Direction.FORWARD)
                                .toString())
                        .contains("existing-topic:shopping"));
        move.rig.pollUntil(
                new MirrorTopicsHandler(move.connections, reconciler),
                new MirrorTopics("dc_from", "dc_to", 0),
                KafkaRig.reportsProgress("1 of 3 records of 1 partitions"));

        assertThat(countRecords(move, "shop.late")).isEqualTo(1);
        assertThat(countRecords(move, "shopping")).isEqualTo(1);
        assertThat(destination.readCodec("shop.late")).isEqualTo("none");
        assertThat(destination.readCodec("shop.orders")).isEqualTo("gzip");
        copyRecreatedTopicAgain(move, reconciler);
        awaitWriteAccess(move, "stop-consumers", false);
        lowerRetentionOfOldTopic(move);
        awaitWriteAccess(move, "switch-producers", true);
        TestLab.lab().directory().findNode("ledger", "mirror-1").orElseThrow().retire();
        assertThat(move.rollBack(move.probe(new MirrorRollbackGuard(move.connections, PROVISIONERS))))
                .hasSize(1);
        assertThat(destination.describeAll()).isEqualTo(before);
    }

    @Test
    @Order(4)
    void anotherClusterAtTheAddressesIsNeitherFilledNorCleared() {
        Move move = new Move(DrainOutPlanBuilder.STRATEGY, OPTIONS);
        Cluster redirected = LedgerInventory.withTarget(
                "existing: true\ndatacenters: [{name: dc_to}]\naccess: {contactPoints: ['127.22.1.1:9092']}");

        for (Direction direction : Direction.values()) {
            PlanPosition at =
                    PlanPosition.at(move.plan, "make-topics", direction, redirected, move.rig.notes(), Instant.now());
            assertThat(TestChecks.check(new ExistingClusterCheck(move.connections), at.position(), at.context()))
                    .get()
                    .isInstanceOf(Outcome.Blocked.class)
                    .asString()
                    .contains("where the plan expects");
        }
    }

    @Test
    @Order(5)
    void anEqualTopicThatAnotherTenantCreatesFirstIsNotAdopted() throws Exception {
        Move move = new Move(DrainOutPlanBuilder.STRATEGY, OPTIONS);
        MakeTopicsHandler handler = new MakeTopicsHandler(move.connections);
        MakeTopics step = move.steps.findStep("make-topics", MakeTopics.class);
        move.rig.pollUntil(handler, step, KafkaRig.reportsProgress("Creating the topics"));
        TenantTopics topics =
                TenantTopics.of(move.rig.cluster(), move.connections.getTopicAdminForSide(move.rig.cluster(), "dc_to"));
        topics.destination()
                .createTopics(
                        topics.tryCreating(topics.listDesired(
                                        move.connections
                                                .getTopicAdminForSide(move.rig.cluster(), "dc_from")
                                                .listTopics(),
                                        step))
                                .accepted(),
                        (name, id) -> {});

        assertThat(move.rig
                        .pollUntil(handler, step, outcome -> !(outcome instanceof Outcome.Waiting))
                        .toString())
                .contains("existing-topic:shop.orders");
        assertThat(OwnedTopics.load(move.rig.notes()).ids()).isEmpty();

        // After a waiver the topic outlasts a rollback, and so must its denials.
        for (String topic : source.listTopics().names().get()) {
            for (String type : List.of("existing-topic", "topic-settings")) {
                Waiver.save(
                        move.rig.notes(),
                        new Waiver(StepObjection.waivable(type, topic, ""), "ours", "ann", Instant.now()));
            }
        }
        move.rig.completeStep(handler, step);
        move.rig.completeStep(
                new CopyAccessHandler(move.connections), move.steps.findStep("copy-access", CopyAccess.class));
        move.rig.completeStep(new ClearDestinationHandler(move.connections), new ClearDestination("dc_to"));
        assertThat(destination.describeAll())
                .contains("acl:User:shop/DENY/DELETE/TOPIC/LITERAL/shop.orders")
                .doesNotContain("acl:User:shop/ALLOW/ALL/TOPIC/LITERAL/shop.orders");
    }

    private static void createDeniedTopicAfterClientsHaveMoved(Move move) throws Exception {
        KafkaClusterPair.createTopic("shop.pii", 1, Map.of());
        PlanPosition gate = move.at("switch-producers", Direction.FORWARD);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> gate.check(new TopicsProof(move.connections)).isEmpty()
                        && OwnedTopics.load(move.rig.notes()).ids().containsKey("shop.pii"));

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(gate.listObjections(new AccessProof(move.connections)))
                        .contains("acl:User:shop/DENY/ALL/TOPIC/LITERAL/shop.pii"));

        try (Admin client = Admin.create(TenantCluster.loginAs("shop"))) {
            assertThat(client.listTopics().names().get())
                    .contains("shop.orders")
                    .doesNotContain("shop.pii");
        }
    }

    /** MirrorMaker alone would keep the old topic's record, and skip the first of the new one. */
    private static void copyRecreatedTopicAgain(Move move, MirrorMakerReconciler reconciler) throws Exception {
        MirrorProof proof = new MirrorProof(move.connections, reconciler);
        move.at("stop-consumers", Direction.FORWARD).check(proof);
        deleteTopics(source, "shop.late");
        KafkaClusterPair.createTopic("shop.late", 1, Map.of());
        for (int count = 0; count < 3; count++) {
            send(KafkaClusterPair.SOURCE, "shop.late");
        }
        move.at("stop-consumers", Direction.FORWARD).check(proof);
        assertThat(move.at("stop-consumers", Direction.FORWARD)
                        .check(new RepeatedCopyProof())
                        .toString())
                .contains("shop.late");

        await().atMost(Duration.ofMinutes(4))
                .pollInterval(Duration.ofSeconds(1))
                .ignoreException(UnreachableKafkaException.class)
                .untilAsserted(() -> {
                    PlanPosition gate = move.at("stop-consumers", Direction.FORWARD);
                    TestChecks.poll(
                            new RepeatedCopyTask(move.connections, reconciler), gate.position(), gate.context());
                    gate.check(new TopicsProof(move.connections));
                    assertThat(gate.check(proof).or(() -> gate.check(new RepeatedCopyProof())))
                            .as("%s", RepeatedCopies.load(move.rig.notes()))
                            .isEmpty();
                    assertThat(readTimestamps(move, "dc_to", "shop.late"))
                            .hasSize(3)
                            .isEqualTo(readTimestamps(move, "dc_from", "shop.late"));
                });
        assertThat(countRecords(move, "shop.orders")).isEqualTo(1);
    }

    private static List<Long> readTimestamps(Move move, String side, String topic) {
        List<Long> timestamps = new ArrayList<>();
        move.connections
                .getTopicAdminForSide(move.rig.cluster(), side)
                .readTopic(topic, entry -> timestamps.add(entry.timestamp()));
        return timestamps;
    }

    /** Runs the preparation of a step, and waits until the broker reports whether the moved principal may write. */
    private static void awaitWriteAccess(Move move, String step, boolean mayWrite) {
        try (Admin client = Admin.create(TenantCluster.loginAs("shop"))) {
            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                PlanPosition at = move.at(step, Direction.FORWARD);
                assertThat(TestChecks.check(new WriteGrantReleaser(move.connections), at.position(), at.context()))
                        .isEmpty();
                assertThat(client.describeTopics(
                                        List.of("shop.orders"),
                                        new DescribeTopicsOptions().includeAuthorizedOperations(true))
                                .allTopicNames()
                                .get()
                                .values())
                        .allMatch(topic -> topic.authorizedOperations().contains(AclOperation.WRITE) == mayWrite);
            });
        }
    }

    private static void lowerRetentionOfOldTopic(Move move) throws Exception {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "shop.late");
        source.incrementalAlterConfigs(Map.of(
                        topic,
                        List.of(new AlterConfigOp(
                                new ConfigEntry("retention.ms", "3600000"), AlterConfigOp.OpType.SET))))
                .all()
                .get();
        TopicsProof proof = new TopicsProof(move.connections);
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertThat(
                        move.at("stop-consumers", Direction.FORWARD).listObjections(proof))
                .contains("retention:shop.late"));

        assertThat(move.at("switch-producers", Direction.FORWARD).listObjections(proof))
                .containsExactly("existing-topic:shopping");
        assertThat(destination.describeAll())
                .filteredOn(line -> line.startsWith("shop.late "))
                .singleElement()
                .asString()
                .contains(" retention.ms=604800000", "delete.retention.ms=86400000");
    }

    /** One plan and its run. */
    private final class Move {

        final KafkaRig rig;
        final KafkaConnections connections;
        final ChangePlan plan;
        final LabSteps steps;

        Move(String strategy, String options) {
            rig = new KafkaRig(
                    LedgerInventory.withTarget("strategy: " + strategy + "\n" + TenantCluster.targetYaml() + options));
            rigs.add(rig);
            connections = rig.connections();
            plan = TestKafkaPlans.planLive(rig.cluster(), connections);
            steps = new LabSteps(plan, rig.cluster());
        }

        String describeBlockers() {
            return plan.findings().stream()
                    .filter(finding -> finding.severity() == Finding.Severity.BLOCKER)
                    .map(Finding::message)
                    .collect(Collectors.joining("\n"));
        }

        /** Creates the topics, loses their ids as a crash would, and copies the ACLs. */
        void prepareDestination() throws Exception {
            assertThat(describeBlockers()).isEmpty();
            assertThat(plan.facts())
                    .contains(new Fact(
                            "target.cluster.id",
                            destination.admin().describeCluster().clusterId().get(),
                            Fact.Weight.BINDING));
            rig.completeStep(
                    new CheckExistingClusterHandler(connections),
                    steps.findStep("check-dc_to", CheckExistingCluster.class));
            MakeTopicsHandler handler = new MakeTopicsHandler(connections);
            MakeTopics step = steps.findStep("make-topics", MakeTopics.class);
            rig.pollUntil(handler, step, KafkaRig.reportsProgress("Creating the topics"));
            OwnedTopics beforeCrash = OwnedTopics.load(rig.notes());
            assertThat(beforeCrash.ids()).isEmpty();
            rig.pollUntil(handler, step, outcome -> !OwnedTopics.load(rig.notes())
                    .ids()
                    .isEmpty());
            beforeCrash.save(rig.notes());
            rig.completeStep(handler, step);
            PositionRecorder.record(at("copy-access", Direction.FORWARD).position(), rig.notes());
            rig.completeStep(new CopyAccessHandler(connections), steps.findStep("copy-access", CopyAccess.class));
        }

        PlanPosition at(String step, Direction direction) {
            return PlanPosition.at(plan, step, direction, rig.cluster(), rig.notes(), Instant.now());
        }

        Optional<Outcome> checkPrecondition(String step, Direction direction) {
            PlanPosition at = at(step, direction);
            return TestChecks.check(new ExistingClusterCheck(connections), at.position(), at.context());
        }

        GuardProbe probe(DeletionGuard guard) {
            return new GuardProbe(plan, rig.cluster(), rig.notes(), guard);
        }

        /** Checks the guard now and with a time after the quiet period, and then clears the destination. */
        List<String> rollBack(GuardProbe probe) {
            ClearDestination step = steps.findUndoStep("make-topics", ClearDestination.class);
            assertThat(checkPrecondition("make-topics", Direction.BACK)).isEmpty();
            assertThat(probe.checkGuard("make-topics", Direction.BACK)).isPresent();
            PlanPosition later = PlanPosition.at(
                    plan,
                    "make-topics",
                    Direction.BACK,
                    rig.cluster(),
                    rig.notes(),
                    Instant.now().plus(Duration.ofHours(1)));
            assertThat(probe.guard().check(step, later.position(), later.context()))
                    .isEmpty();
            List<String> evidence = rig.completeStep(new ClearDestinationHandler(connections), step);
            assertThat(probe.guard().check(step, later.position(), later.context()))
                    .isEmpty();
            return evidence;
        }
    }

    private static int countRecords(Move move, String topic) {
        List<Object> records = new ArrayList<>();
        move.connections.getTopicAdminForSide(move.rig.cluster(), "dc_to").readTopic(topic, records::add);
        return records.size();
    }

    private static void createInDestination(String topic) throws Exception {
        destination
                .admin()
                .createTopics(List.of(new NewTopic(topic, 1, (short) 1)))
                .all()
                .get();
    }

    private static void deleteTopics(Admin admin, String... topics) throws Exception {
        admin.deleteTopics(List.of(topics)).all().get();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> Collections.disjoint(admin.listTopics().names().get(), List.of(topics)));
    }

    private static void send(KafkaLayout cluster, String topic) throws Exception {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", cluster.bootstrapServers()),
                new StringSerializer(),
                new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, 0, "key", "value")).get();
        }
    }

    /** Retries, because the broker may not know a topic that has just been created. */
    private static void commit(Admin admin, String group, String topic, long offset) {
        await().atMost(Duration.ofMinutes(1)).ignoreExceptions().untilAsserted(() -> admin.alterConsumerGroupOffsets(
                        group, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)))
                .all()
                .get());
    }
}
