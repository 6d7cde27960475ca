package io.convoy.engine.cassandra.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.uuid.Uuids;
import io.convoy.engine.cassandra.baseline.LossLog;
import io.convoy.engine.cassandra.baseline.NodeHintCounts;
import io.convoy.engine.cassandra.connection.NodeCapabilities;
import io.convoy.engine.cassandra.connection.RequestKind;
import io.convoy.engine.cassandra.connection.StreamPlan;
import io.convoy.engine.cassandra.guards.KeyspaceMove;
import io.convoy.engine.cassandra.guards.KeyspaceMove.Phase;
import io.convoy.engine.cassandra.leases.InMemoryLeases;
import io.convoy.engine.cassandra.leases.RebuildStreamThrottle;
import io.convoy.engine.cassandra.leases.WithdrawnReplicas;
import io.convoy.engine.cassandra.model.KnownTools;
import io.convoy.engine.cassandra.preflight.CassandraRig;
import io.convoy.engine.cassandra.rebuild.CheckFilesHandler;
import io.convoy.engine.cassandra.rebuild.ClearRebuildHistoryHandler;
import io.convoy.engine.cassandra.rebuild.RebuildHandler;
import io.convoy.engine.cassandra.rebuild.RebuildSettings;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.engine.cassandra.ring.TopologyObserver;
import io.convoy.engine.cassandra.settings.EffectiveSettings;
import io.convoy.engine.cassandra.verify.FinishTransactionsHandler;
import io.convoy.engine.cassandra.verify.RepairKeyspaceHandler;
import io.convoy.lab.cassandraclients.KeyspaceLayout;
import io.convoy.lab.cassandraclients.LabAccounts;
import io.convoy.lab.cassandraclients.TestJmx;
import io.convoy.lab.nodes.DatacenterLayout;
import io.convoy.lab.nodes.LabCluster;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestLab;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.plan.model.CassandraStep.CheckFiles;
import io.convoy.migration.plan.model.CassandraStep.FinishTransactions;
import io.convoy.migration.plan.model.CassandraStep.ForgetRebuild;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.migration.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** Runs the steps whose mechanism differs before Cassandra 4.1 on real nodes: three old ones and one new one. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(150)
abstract class OldVersionSteps {
    private static final String OLD = "dc_old";
    private static final String NEW = "dc_new";
    private static final List<String> BOTH = List.of(OLD, NEW);
    private static final List<String> KEYSPACES = List.of("shop");
    private static final int ROWS = 1_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final DatacenterLayout oldLayout;
    private final DatacenterLayout newLayout;
    private final String oldNode;
    private final String newNode;
    private final CassandraRig rig;
    private final List<LabNode> nodes = new ArrayList<>();

    OldVersionSteps(String version) {
        oldLayout = DatacenterLayout.firstDatacenter("v" + version.replace(".", ""), OLD, "127.11.40", 3)
                .withVersion(version);
        newLayout = oldLayout.additionalDatacenter(NEW, "127.11.41", 1);
        oldNode = oldLayout.addresses().get(0);
        newNode = newLayout.addresses().get(0);
        rig = new CassandraRig(oldLayout.cluster(), oldLayout.addresses());
    }

    @BeforeAll
    @Timeout(600)
    void startNodes() {
        TestLab.stopSource();
        TestLab.lab().directory().setMachineImage(oldLayout.cluster(), LabCluster.SKIP_SCHEMA_FLUSH_SETTINGS);
        LabAccounts.createRoles(start(oldLayout), OLD);
        start(newLayout);
        await().atMost(TIMEOUT)
                .until(() -> Ring.of(rig.clusterConnections()).peersIn(NEW).size() == 1);
        replicate("system_auth", Map.of(OLD, 3, NEW, 1));
        rig.completeStep(new RepairKeyspaceHandler(rig.connections()), new RepairKeyspace("system_auth", BOTH));
        await().atMost(TIMEOUT).ignoreExceptions().until(() -> node(newNode).readClock() != null);
        changeSchema("CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc_old': 2}");
        // On 3.11, a speculative retry may read from the other datacenter, and its read repair would remove a
        // difference.
        changeSchema(
                "CREATE TABLE shop.orders (id int PRIMARY KEY, note text, payload blob) WITH speculative_retry = 'NONE'");
        changeSchema("CREATE TABLE shop.names (id int, name text, owner text, PRIMARY KEY ((id, name)))");
    }

    private LabCluster start(DatacenterLayout layout) {
        LabCluster cluster = TestLab.lab().defineCassandraCluster(layout.cluster(), layout.orders());
        nodes.addAll(cluster.nodes());
        cluster.start();
        return cluster;
    }

    @AfterAll
    void stopNodes() {
        rig.close();
        nodes.forEach(LabNode::retire);
    }

    @Test
    @Order(0)
    void theRingAndItsSettingsAreRead() {
        Topology topology = new TopologyObserver(rig.connections(), KnownTools.NONE).observe(rig.cluster());
        EffectiveSettings settings = topology.configuration().commonSettings(topology.members());

        assertThat(topology.configuration().cqlFailures()).isEmpty();
        assertThat(topology.configuration().jmxFailures()).isEmpty();
        assertThat(topology.members())
                .hasSize(4)
                .allMatch(member -> member.isUp() && member.activities().isEmpty());
        assertThat(topology.snitch()).isEqualTo("GossipingPropertyFileSnitch");
        assertThat(topology.clients())
                .as("Convoy's own connections are left out")
                .isEmpty();
        assertThat(topology.clientUsage().totalCounts()).hasSize(4);
        assertThat(settings.hasValue("authenticator", "PasswordAuthenticator")).isTrue();
        assertThat(settings.portableSettings())
                .containsEntry("authorizer", "CassandraAuthorizer")
                .containsEntry("write_request_timeout_in_ms", "10000")
                .containsEntry("start_native_transport", "true")
                .doesNotContainKeys("listen_address", "memtable_heap_space_in_mb");
        assertThat(node(oldNode).countConnections()).isPositive();
        assertThat(node(oldNode).readCoordinatedRequests(RequestKind.READ)).containsKey("system_auth.roles");
    }

    @Test
    @Order(1)
    void aRebuildThatAnotherProcessResumesCopiesEveryRowThatAQuorumHad() {
        Random random = new Random(1);
        for (int id = 0; id < ROWS; id++) {
            byte[] payload = new byte[12_000];
            random.nextBytes(payload);
            write("INSERT INTO shop.orders (id, note, payload) VALUES (?, 'a', ?)", id, ByteBuffer.wrap(payload));
        }
        // With a third replica, each row is on exactly a quorum, so no single source has all rows of its ranges.
        replicate("shop", Map.of(OLD, 3, NEW, 1));
        TestJmx.throttleStreamsInMegabits(oldLayout.addresses(), 2);
        RebuildDatacenter step = new RebuildDatacenter(NEW, OLD, KEYSPACES, 1);

        Outcome outcome = rig.pollUntil(
                rebuildHandler(),
                step,
                polled -> isOver(polled) || !node(newNode).readStreams().isEmpty());

        assertThat(outcome).isInstanceOf(Outcome.Waiting.class);
        assertThat(node(newNode).readStreams()).singleElement().matches(StreamPlan::isRebuild);
        TestJmx.throttleStreamsInMegabits(oldLayout.addresses(), 0);
        assertThat(rig.continueUntil(rebuildHandler(), step, OldVersionSteps::isOver))
                .isInstanceOfSatisfying(Outcome.Done.class, done -> assertThat(done.evidence())
                        .anyMatch(line -> line.contains("no record of ended streams")));
        assertThat(rig.readIds("shop.orders", newNode, ConsistencyLevel.LOCAL_QUORUM))
                .hasSize(ROWS);
        rig.completeStep(new ClearRebuildHistoryHandler(rig.connections()), new ForgetRebuild(NEW));
        assertThat(node(newNode).readAvailableRanges()).isEmpty();
    }

    @Test
    @Order(2)
    void filesAreChecked() {
        assertThat(rig.completeStep(new CheckFilesHandler(rig.connections()), new CheckFiles(NEW, KEYSPACES)))
                .singleElement()
                .asString()
                .contains("have the checksums");
    }

    @Test
    @Order(3)
    @Timeout(300)
    void plantedDifferencesAreFoundAndGoneAfterAPass() {
        replicate("shop", Map.of(OLD, 3));
        write("UPDATE shop.orders SET note = 'changed' WHERE id = 1");
        write("DELETE FROM shop.orders WHERE id = 2");
        write("INSERT INTO shop.orders (id, note) VALUES (-1, 'missing')");
        replicate("shop", Map.of(OLD, 3, NEW, 1));
        KeyspaceMove move = beginMove();
        long streamedToOld = TestJmx.countStreamedBytes(oldLayout.addresses());

        assertThat(String.join("\n", move.complete(Phase.SAMPLE))).contains(" 3 differed", "shop.orders differs");

        move.complete(Phase.CATCH_UP);
        assertThat(move.complete(Phase.SAMPLE))
                .singleElement()
                .asString()
                .containsPattern("1,?000 rows of shop")
                .endsWith("None differed");
        assertThat(TestJmx.countStreamedBytes(oldLayout.addresses())).isEqualTo(streamedToOld);
    }

    @Test
    @Order(4)
    void aTransactionThatWasAcceptedButNotCommittedReachesTheNewDatacenter() {
        replicate("shop", Map.of(OLD, 3, NEW, 1));
        execute(SimpleStatement.newInstance(
                        "INSERT INTO shop.names (id, name, owner) VALUES (1, 'a', 'ann') IF NOT EXISTS")
                .setConsistencyLevel(ConsistencyLevel.ALL)
                .setSerialConsistencyLevel(ConsistencyLevel.LOCAL_SERIAL));
        execute(SimpleStatement.newInstance("SELECT * FROM shop.names WHERE id = 3 AND name = 'a'")
                .setConsistencyLevel(ConsistencyLevel.LOCAL_SERIAL));
        plantProposalWithId((byte) 2);

        List<String> evidence = rig.completeStep(
                new FinishTransactionsHandler(rig.connections()), new FinishTransactions(BOTH, KEYSPACES));

        assertThat(evidence).singleElement().asString().containsPattern("settled [12] uncommitted");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(rig.readIds("shop.names", newNode, ConsistencyLevel.LOCAL_QUORUM))
                        .containsOnly(1, 2));
    }

    /** Copies the committed transaction to another partition, as a proposal that two of three old nodes have accepted. */
    private void plantProposalWithId(byte id) {
        Row commit = rig.clusterConnections().cqlNode(oldNode).queryRows("SELECT * FROM system.paxos").stream()
                .filter(row -> !row.isNull("most_recent_commit"))
                .findFirst()
                .orElseThrow();
        // The key starts with the two-byte length of the id. In the update, it follows the table id and its own length.
        ByteBuffer key = copyWith(Objects.requireNonNull(commit.getByteBuffer("row_key")), 5, id);
        ByteBuffer proposal =
                copyWith(Objects.requireNonNull(commit.getByteBuffer("most_recent_commit")), 16 + 1 + 5, id);
        UUID ballot = Uuids.timeBased();
        for (String address : oldLayout.addresses().subList(0, 2)) {
            rig.clusterConnections()
                    .cqlNode(address)
                    .queryRows(
                            "INSERT INTO system.paxos (row_key, cf_id, in_progress_ballot, proposal_ballot, proposal, proposal_version) VALUES (?, ?, ?, ?, ?, ?) USING TIMESTAMP 1",
                            key,
                            Objects.requireNonNull(commit.getUuid("cf_id")),
                            ballot,
                            ballot,
                            proposal,
                            commit.getInt("most_recent_commit_version"));
        }
    }

    private static ByteBuffer copyWith(ByteBuffer bytes, int index, byte value) {
        return ByteBuffer.allocate(bytes.remaining())
                .put(bytes.duplicate())
                .put(index, value)
                .flip();
    }

    @Test
    @Order(5)
    void hintsArePendingUntilTheyAreDeliveredAndLostOnesAreCounted() {
        assertThat(NodeHintCounts.readStorageId(rig.clusterConnections().cqlNode(oldNode)))
                .isPresent();
        KeyspaceMove move = beginMove();
        Instant before = LossLog.find(move.driver().notes()).orElseThrow().at();
        TestJmx.invokeOperation(newNode, "stopGossiping");
        await().atMost(TIMEOUT).until(() -> !rig.clusterConnections()
                .storageService(oldNode)
                .liveNodes()
                .contains(newNode));
        write("INSERT INTO shop.orders (id, note) VALUES (-2, 'hinted')");
        await().atMost(TIMEOUT)
                .until(() -> node(oldNode).readHintTargetsOutside(OLD).equals(Set.of(newNode)));
        assertThat(node(oldNode).readHintTargetsOutside(NEW)).isEmpty();
        TestJmx.setAttribute(oldNode, "StorageProxy", "MaxHintWindow", 1);
        write("INSERT INTO shop.orders (id, note) VALUES (-3, 'lost')");
        TestJmx.invokeOperation(newNode, "startGossiping");

        await().atMost(TIMEOUT)
                .until(() -> node(oldNode).readHintTargetsOutside(OLD).isEmpty());

        assertThat(rig.readIds("shop.orders", newNode, ConsistencyLevel.LOCAL_QUORUM))
                .contains(-2)
                .doesNotContain(-3);

        assertThat(move.complete(Phase.CATCH_UP))
                .singleElement()
                .asString()
                .contains("hints were dropped for a node of " + NEW);
        assertThat(rig.readIds("shop.orders", newNode, ConsistencyLevel.LOCAL_QUORUM))
                .contains(-3);
        assertThat(LossLog.find(move.driver().notes()).orElseThrow().hasWrittenAfter(OLD, before))
                .isTrue();
    }

    private KeyspaceMove beginMove() {
        return KeyspaceMove.beginWithoutWriters(rig, new VerifyDatacenter(NEW, OLD, KEYSPACES));
    }

    private NodeCapabilities node(String address) {
        return rig.clusterConnections().capabilities(address);
    }

    private RebuildHandler rebuildHandler() {
        return new RebuildHandler(
                rig.connections(),
                RebuildSettings.DEFAULT,
                new RebuildStreamThrottle(new InMemoryLeases(), rig.connections()),
                new WithdrawnReplicas(new InMemoryLeases()),
                anyRun -> false);
    }

    private void replicate(String keyspace, Map<String, Integer> factors) {
        changeSchema("ALTER KEYSPACE " + keyspace + " WITH replication = "
                + new KeyspaceLayout.NetworkTopology(keyspace, factors).replicationClause());
    }

    private void changeSchema(String statement) {
        rig.clusterConnections().cqlNode(oldNode).executeSchemaChange(statement);
        rig.awaitSchemaAgreement(TIMEOUT);
    }

    private void write(String statement, Object... values) {
        execute(SimpleStatement.newInstance(statement, values).setConsistencyLevel(ConsistencyLevel.LOCAL_QUORUM));
    }

    private void execute(SimpleStatement statement) {
        rig.clusterConnections().cqlNode(oldNode).session().execute(statement.setTimeout(TIMEOUT));
    }

    private static boolean isOver(Outcome outcome) {
        return !(outcome instanceof Outcome.Waiting);
    }
}
