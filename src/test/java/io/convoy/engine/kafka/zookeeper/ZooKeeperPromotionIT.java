package io.convoy.engine.kafka.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.FakeHosts;
import io.convoy.common.base.SecretReference;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.KafkaRig;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.model.BrokerConfiguration;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.model.Traffic;
import io.convoy.engine.kafka.model.ZooKeeperServerState.ServerMode;
import io.convoy.engine.kafka.sharedcluster.SharedClusterMigration;
import io.convoy.engine.kafka.sharedcluster.SharedClusterPlanBuilder;
import io.convoy.engine.kafka.twoclusters.LabSteps;
import io.convoy.engine.kafka.zookeeper.VotePromotion.PromotionAction.Change;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.KafkaMetadata;
import io.convoy.inventory.model.KafkaMetadata.Mode;
import io.convoy.lab.kafkaclients.TopicLoadSpec;
import io.convoy.lab.kafkaclients.TopicLoader;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestLab;
import io.convoy.lab.nodes.ZooKeeperLayout;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.KafkaStep.JoinObservers;
import io.convoy.migration.plan.model.KafkaStep.LeaveServers;
import io.convoy.migration.plan.model.KafkaStep.PromoteMetadata;
import io.convoy.migration.plan.model.PlannedServer;
import io.convoy.migration.provision.PortProbe;
import io.convoy.migration.provision.RetireHandlerFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a real ensemble of one cluster moves its votes to new servers while its broker and a client keep running,
 * although every response to a reconfiguration is lost.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(900)
@Tag("kafka")
@Tag("release")
class ZooKeeperPromotionIT {

    private static final FourLetterCommands COMMANDS = ZooKeeperAccess.ANONYMOUS.commands();
    private static final String SUPER = "super:never-to-be-seen";
    private static final String CHROOT = "/visits";
    private static final List<Endpoint> NEW_SERVERS = List.of(
            new Endpoint("127.31.6.1", 2181), new Endpoint("127.31.6.2", 2181), new Endpoint("127.31.6.3", 2181));
    private static final KafkaLayout SOURCE = KafkaLayout.newCluster("visits", "dc_old", "127.31.4", 1);
    private static final KafkaLayout DESTINATION = KafkaLayout.newCluster("visits", "dc_new", "127.31.5", 1)
            .withSettings(Map.of(
                    "default.replication.factor", "1",
                    "offsets.topic.replication.factor", "1",
                    "transaction.state.log.replication.factor", "1",
                    "transaction.state.log.min.isr", "1"))
            .onZooKeeper(NEW_SERVERS.get(0) + "," + NEW_SERVERS.get(1) + "," + NEW_SERVERS.get(2) + CHROOT);

    @TempDir
    private static Path secrets;

    private static ZooKeeperLayout ensemble;
    private static KafkaRig rig;
    private static LabSteps steps;

    @BeforeAll
    static void startTheEnsemble() throws Exception {
        TestLab.stopSource();
        discard();
        ensemble = new ZooKeeperLayout(
                new ClusterName("visits"),
                "dc_old",
                "127.31.7",
                3,
                Map.of(
                        "4lw.commands.whitelist",
                        "conf,cons",
                        "reconfigEnabled",
                        "true",
                        "DigestAuthenticationProvider.superDigest",
                        DigestAuthenticationProvider.generateDigest(SUPER)));
        TestLab.lab()
                .defineZooKeeperEnsemble(ensemble.cluster(), ensemble.orders())
                .start();
        rig = rig(Optional.of(secret("right", SUPER)));
        steps = new LabSteps(SharedClusterPlanBuilder.build("lab", move(rig)), rig.cluster());
    }

    @AfterAll
    static void endEverything() {
        rig.close();
        discard();
    }

    private static void discard() {
        TestLab.lab().directory().nodes().stream()
                .filter(node -> node.description().cluster().equals("visits"))
                .forEach(LabNode::retire);
    }

    private static KafkaRig rig(Optional<SecretReference> credentials) {
        return new KafkaRig(
                SOURCE,
                DESTINATION,
                SharedClusterPlanBuilder.STRATEGY,
                new KafkaMetadata(Mode.ZOOKEEPER, ensemble.endpoints(), Optional.of(CHROOT), List.of(), credentials),
                NEW_SERVERS);
    }

    private static SecretReference secret(String name, String value) throws Exception {
        return new SecretReference(
                "file:" + Files.writeString(secrets.resolve(name), value).toAbsolutePath());
    }

    /** The plan is made without reading the brokers, because the leaving ones are not needed here. */
    private static SharedClusterMigration move(KafkaRig rig) {
        return new SharedClusterMigration(
                MigrationNodes.of(rig.cluster()),
                Optional.empty(),
                Optional.empty(),
                EnsembleReader.readMigration(rig.cluster()),
                BrokerConfiguration.UNKNOWN,
                Traffic.UNKNOWN);
    }

    @Test
    @Order(1)
    void thePlanPromotesOnlyIfZooKeeperKnowsTheSuperuserAndOtherwiseForks() throws Exception {
        long before = COMMANDS.readMembership(ensemble.endpoints().get(0)).version();
        assertThat(objections(rig(Optional.of(secret("right", SUPER))))).isEmpty();
        assertThat(objections(rig(Optional.of(secret("wrong", "super:wrong-word")))))
                .singleElement()
                .asString()
                .contains("wrong) is not the superuser")
                .doesNotContain("wrong-word");
        assertThat(objections(rig(Optional.of(new SecretReference("env:NOBODY_HAS_SET_THIS")))))
                .singleElement()
                .asString()
                .contains("NOBODY_HAS_SET_THIS");
        assertThat(tags(rig)).contains("promote-metadata", "leave-servers").doesNotContain("fork-metadata");
        assertThat(tags(rig(Optional.empty()))).contains("fork-metadata").doesNotContain("promote-metadata");
        assertThat(COMMANDS.readMembership(ensemble.endpoints().get(0)).version())
                .as("planning changes nothing")
                .isEqualTo(before);
    }

    private static List<MigrationBlocker> objections(KafkaRig rig) {
        return EnsembleReader.readMigration(rig.cluster())
                .orElseThrow()
                .promotion()
                .blockers();
    }

    private static List<String> tags(KafkaRig rig) {
        return SharedClusterPlanBuilder.build("lab", move(rig)).steps().stream()
                .map(step -> step.apply().tag())
                .toList();
    }

    @Test
    @Order(2)
    void newServersObserveAndTheBrokerUsesOnlyThem() {
        steps.provisionNodes("provision-zookeeper");

        rig.completeStep(new JoinObserversHandler(), steps.findStep("join-zookeeper", JoinObservers.class));

        TestLab.lab()
                .defineKafkaCluster(DESTINATION.cluster(), DESTINATION.orders())
                .start();
    }

    @Test
    @Order(3)
    void votesMoveOneByOneAlthoughConvoyDiesBeforeEachResponse() throws Exception {
        PromoteMetadata step = steps.findStep("promote-zookeeper", PromoteMetadata.class);
        int leader = leader(step.leaving());
        List<Change> asked = new ArrayList<>();
        long session = brokersSession();

        try (ZnodeWriter writer = new ZnodeWriter(NEW_SERVERS, CHROOT)) {
            List<String> evidence = rig.completeStep(new DyingHandlers(rig.connections(), asked), step);

            assertThat(evidence).anyMatch(line -> line.contains("127.31.6.3:2181]"));
            System.out.println("During the promotion: " + writer.summary());
            assertThat(writer.stopAndFindLost()).isEmpty();
            assertThat(writer.acknowledgedCount()).isGreaterThan(50);
        }

        assertThat(asked).hasSize(3 + 3);
        assertThat(asked.subList(0, 3)).allMatch(change -> change.joining().isPresent());
        assertThat(asked.subList(3, 6))
                .extracting(change -> change.leaving().orElseThrow())
                .containsExactlyInAnyOrder(1, 2, 3)
                .endsWith(leader);
        assertThat(NEW_SERVERS)
                .allSatisfy(server ->
                        assertThat(COMMANDS.readMembership(server).voters()).containsExactly(4, 5, 6));
        assertThat(brokersSession()).isEqualTo(session);
    }

    /** Each of them asks for one reconfiguration, which is carried out, and never hears of it. */
    private static final class DyingHandlers implements StatelessHandler<PromoteMetadata> {

        private final KafkaConnections connections;
        private final List<Change> asked;

        DyingHandlers(KafkaConnections connections, List<Change> asked) {
            this.connections = connections;
            this.asked = asked;
        }

        @Override
        public Class<PromoteMetadata> stepType() {
            return PromoteMetadata.class;
        }

        @Override
        public Outcome advance(PromoteMetadata step, StepContext context) {
            try {
                return new PromoteMetadataHandler(connections, this::carryOutAndDie).advance(step, context);
            } catch (Killed e) {
                return Outcome.waiting("another Convoy starts", Duration.ZERO);
            }
        }

        private void carryOutAndDie(Change change, List<Endpoint> servers, ZooKeeperAccess access) {
            asked.add(change);
            try {
                PromoteMetadataHandler.reconfigureAsSuperuser(change, servers, access);
            } catch (UnreachableKafkaException e) {
                // As the leader answers when it gives up its vote.
            }
            throw new Killed();
        }
    }

    private static final class Killed extends RuntimeException {}

    @Test
    @Order(4)
    void clientsOfAnOldServerAreNamedBeforeItStops() throws Exception {
        PromoteMetadata step = steps.findStep("promote-zookeeper", PromoteMetadata.class);
        PromoteMetadataHandler handler = new PromoteMetadataHandler(rig.connections());
        ZooKeeper straggler = new ZooKeeper(ensemble.endpoints().get(0).toString(), 15_000, event -> {});
        straggler.exists("/", false);

        Outcome outcome = rig.pollUntil(handler, step, any -> true);

        straggler.close();
        assertThat(outcome).isInstanceOfSatisfying(Outcome.Blocked.class, blocked -> assertThat(blocked.reason())
                .contains("127.0.0.1"));
        rig.completeStep(handler, step);
    }

    @Test
    @Order(5)
    void oldServersFollowWhileTheyRunAndAreNotTreatedAsGone() {
        LeaveServers step = steps.findStep("leave-zookeeper", LeaveServers.class);

        Outcome outcome = rig.pollUntil(new LeaveServersHandler(), step, any -> true);

        assertThat(outcome).isInstanceOfSatisfying(Outcome.Waiting.class, waiting -> assertThat(
                        waiting.progress().detail())
                .contains("127.31.7.1:2181")
                .contains("still run"));
        // Each server rejoins the new leader at its own pace after the last reconfiguration.
        await().atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(SeparationProbe.readEnsembleState(COMMANDS, step.servers(), List.of())
                                .findProblems())
                        .anyMatch(doubt -> doubt.contains("zk_synced_non_voting_followers=3")));
    }

    @Test
    @Order(6)
    void theClusterSurvivesWhenTheOldServersStop() {
        ZooKeeperMembership membership = new ZooKeeperMembership(
                new EnsembleProbe(), new FakeHosts(), PortProbe.withTimeout(Duration.ofSeconds(30)));
        rig.completeStep(
                RetireHandlerFactory.create(TestLab.provisioner(), membership, run -> List.of()),
                steps.findStep("retire-zookeeper", RetireNodes.class));

        rig.completeStep(new LeaveServersHandler(), steps.findStep("leave-zookeeper", LeaveServers.class));

        TopicLoader.load(DESTINATION.bootstrapServers(), new TopicLoadSpec("after", 1, 1, ByteSize.parse("1MiB")));
        assertThat(TestLab.lab().directory().nodes().stream()
                        .filter(node -> node.description().cluster().equals("visits"))
                        .filter(node -> node.description().software().equals("zookeeper"))
                        .count())
                .isEqualTo(3);
    }

    private static int leader(List<PlannedServer> servers) {
        return servers.stream()
                .filter(server -> COMMANDS.readState(server.parsedEndpoint()).hasMode(ServerMode.LEADER))
                .findFirst()
                .orElseThrow()
                .id();
    }

    private static long brokersSession() throws Exception {
        ZooKeeper client = new ZooKeeper(NEW_SERVERS.get(0).toString(), 15_000, event -> {});
        try {
            return client.exists(CHROOT + "/brokers/ids/1", false).getEphemeralOwner();
        } finally {
            client.close();
        }
    }
}
