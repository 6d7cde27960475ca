package io.convoy.engine.cassandra.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.engine.cassandra.guards.GuardScenarios;
import io.convoy.engine.cassandra.guards.KeyspaceMove;
import io.convoy.engine.cassandra.guards.KeyspaceMove.Phase;
import io.convoy.engine.cassandra.preflight.CassandraRig;
import io.convoy.engine.cassandra.rows.RowComparison;
import io.convoy.engine.cassandra.rows.SubrangeProgress;
import io.convoy.engine.cassandra.rows.TokenSubrange;
import io.convoy.engine.cassandra.verify.RepairKeyspaceHandler;
import io.convoy.engine.cassandra.verify.VerifyDatacenterHandler;
import io.convoy.lab.cassandraclients.CqlClientConfig;
import io.convoy.lab.cassandraclients.LabAccounts;
import io.convoy.lab.cassandraclients.TestCql;
import io.convoy.lab.cassandraclients.TestJmx;
import io.convoy.lab.nodes.DatacenterLayout;
import io.convoy.lab.nodes.LabCluster;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestLab;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.Replication;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** Two real datacenters of one node each are sampled while a client writes into them without a pause; then passes and guards are tried on them. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(600)
@Tag("cassandra")
class DatacenterComparisonIT {

    private static final DatacenterLayout OLD = DatacenterLayout.firstDatacenter("twins", "dc_old", "127.11.8", 1)
            .withSettings(Map.of("materialized_views_enabled", "true"));
    private static final DatacenterLayout NEW = OLD.additionalDatacenter("dc_new", "127.11.9", 1);
    private static final VerifyDatacenter FULL_SAMPLE = new VerifyDatacenter(
            NEW.datacenter(),
            OLD.datacenter(),
            List.of(BusyTables.KEYSPACE),
            Optional.of(Map.of(BusyTables.KEYSPACE, 100)),
            Optional.empty());

    private static LabCluster source;
    private static LabCluster target;
    private static CassandraRig rig;
    private static CqlSession session;

    @BeforeAll
    static void start() {
        TestLab.lab().directory().setMachineImage(OLD.cluster(), LabCluster.SKIP_SCHEMA_FLUSH_SETTINGS);
        source = TestLab.lab().defineCassandraCluster(OLD.cluster(), OLD.orders());
        source.start();
        LabAccounts.createRoles(source, OLD.datacenter());
        target = TestLab.lab().defineCassandraCluster(NEW.cluster(), NEW.orders());
        target.start();
        rig = new CassandraRig(OLD.cluster(), OLD.addresses());
        replicate("system_auth", Map.of(OLD.datacenter(), 1, NEW.datacenter(), 1));
        rig.completeStep(
                new RepairKeyspaceHandler(rig.connections()),
                new RepairKeyspace("system_auth", List.of(OLD.datacenter(), NEW.datacenter())));
        session = TestCql.openSession(operator());
        session.execute("CREATE KEYSPACE busy WITH replication = {'class': 'NetworkTopologyStrategy', 'dc_old': 1,"
                + " 'dc_new': 1}");
        BusyTables.createTables(session);
        assertThat(session.getMetadata().getKeyspace(BusyTables.KEYSPACE))
                .as("the driver waits for schema agreement only in a keyspace that it follows")
                .isPresent();
        rig.awaitSchemaAgreement(Duration.ofMinutes(1));
        BusyTables.fillTables(session);
    }

    @AfterAll
    static void end() {
        session.close();
        rig.close();
        source.nodes().forEach(LabNode::retire);
        target.nodes().forEach(LabNode::retire);
    }

    @Test
    @Order(0)
    void aComparisonResumesWithinAPartitionAfterItsLastRow() {
        CqlNode left = rig.clusterConnections().cqlNode(OLD.addresses().get(0));
        CqlNode right = rig.clusterConnections().cqlNode(NEW.addresses().get(0));
        RowComparison comparison = RowComparison.of(left, BusyTables.KEYSPACE, "lines", Long.MAX_VALUE)
                .orElseThrow();
        int partitions = 8;
        long lastToken = session.execute("SELECT DISTINCT token(id) FROM busy.lines")
                .all()
                .get(partitions - 1)
                .getLong(0);
        TokenSubrange range = new TokenSubrange(Long.MIN_VALUE, lastToken);
        SubrangeProgress progress = SubrangeProgress.notStarted();
        assertThat(comparison
                        .advance(progress, range, left, right, Instant.now(), System.nanoTime())
                        .rows())
                .as("a poll that is out of time compares its first page, in which the static row counts, and no more")
                .isEqualTo(15);
        while (!progress.ended() && progress.failures() == 0) {
            // After four failed reads, a page has one row, so the comparison resumes at every position.
            while (progress.failures() < 4) {
                progress = progress.withFailure("It timed out");
            }
            progress = comparison.advance(progress, range, left, right, Instant.now(), System.nanoTime());
        }

        assertThat(progress.lastFailure()).isEmpty();
        assertThat(progress.isEqual()).isTrue();
        assertThat(progress.rows()).isEqualTo((long) partitions * BusyTables.ROWS_PER_PARTITION);
    }

    @Test
    @Order(1)
    @Timeout(1500) // The nightly tier writes for ten minutes.
    void writesToHotPartitionsCauseNoFalseDifference() {
        try (BusyTables busy = BusyTables.startWriting(operator())) {
            Instant end = Instant.now().plus(Duration.ofSeconds(Long.getLong("convoy.writing", 10)));
            while (Instant.now().isBefore(end) || busy.writeCount() <= 2_000) {
                assertNoRowDiffers();
            }
        }
    }

    @Test
    @Order(2)
    void exactlyThePlantedDifferencesAreFoundAndPulledWhileAClientWrites() {
        replicate(BusyTables.KEYSPACE, Map.of(OLD.datacenter(), 1));
        session.execute("UPDATE busy.lines SET amount = 4711 WHERE id = 20 AND day = 1 AND line = 'l7'");
        session.execute("INSERT INTO busy.lines (id, day, line, amount) VALUES (21, 77, 'missing', 1)");
        session.execute("DELETE FROM busy.lines WHERE id = 22 AND day = 1 AND line = 'l7'");
        session.execute(
                "UPDATE busy.lines USING TTL 99000 SET price = (7, 'EUR') WHERE id = 23 AND day = 1 AND line = 'l7'");
        session.execute("UPDATE busy.lines SET shop = 'there' WHERE id = 24");
        session.execute("UPDATE busy.lines SET tags = tags + {'more'} WHERE id = 25 AND day = 1 AND line = 'l7'");
        session.execute("UPDATE busy.sums SET hits = hits + 1 WHERE id = 26 AND day = 1");
        session.execute("INSERT INTO busy.marks (id) VALUES (4711)");
        replicate(BusyTables.KEYSPACE, Map.of(OLD.datacenter(), 1, NEW.datacenter(), 1));

        try (BusyTables busy = BusyTables.startWriting(operator())) {
            KeyspaceMove move = KeyspaceMove.begin(rig, FULL_SAMPLE);
            long streamedToOld = TestJmx.countStreamedBytes(OLD.addresses());
            long streamedToNew = TestJmx.countStreamedBytes(NEW.addresses());

            // Each statement has changed one row of a table, and five rows of the view have changed with them.
            assertThat(String.join("\n", move.complete(Phase.SAMPLE)))
                    .contains(" 13 differed", "busy.lines differs", "busy.sums differs", "busy.by_amount differs")
                    .contains("0x00001267 (the row itself: only in dc_old)");
            assertThat(move.complete(Phase.CATCH_UP))
                    .singleElement()
                    .asString()
                    .contains("has pulled", "sampled rows of busy");

            assertThat(TestJmx.countStreamedBytes(OLD.addresses())).isEqualTo(streamedToOld);
            assertThat(TestJmx.countStreamedBytes(NEW.addresses())).isGreaterThan(streamedToNew);
            assertThat(busy.writeCount()).isPositive();
        }
        assertNoRowDiffers();
    }

    @Test
    @Order(3)
    void aPassIsDueOnlyIfANodeCanHaveMissedAWrite() {
        KeyspaceMove move = beginMove("system_auth");
        assertThat(move.complete(Phase.CATCH_UP)).containsExactly("No pass from dc_old was due");

        TestJmx.setAttribute(OLD.addresses().get(0), "StorageProxy", "HintedHandoffEnabled", false);
        try {
            assertThat(move.complete(Phase.CATCH_UP))
                    .singleElement()
                    .asString()
                    .contains("has pulled", "can drop hints");
        } finally {
            TestJmx.setAttribute(OLD.addresses().get(0), "StorageProxy", "HintedHandoffEnabled", true);
        }
    }

    /** The lower limit saves writing 100,000 tombstones. */
    @Test
    @Order(4)
    void aPartitionWithTooManyTombstonesIsPulledAlthoughItCannotBeSampled() {
        session.execute("CREATE KEYSPACE feeds WITH replication = {'class': 'NetworkTopologyStrategy', 'dc_old': 1}");
        session.execute("CREATE TABLE feeds.t (id int, entry int, PRIMARY KEY (id, entry))");
        rig.awaitSchemaAgreement(Duration.ofMinutes(1));
        session.execute(
                "DELETE FROM feeds.t WHERE id = 7 AND entry IN ?",
                IntStream.range(0, 1_200).boxed().toList());
        session.execute("INSERT INTO feeds.t (id, entry) VALUES (7, 5000)");
        replicate("feeds", Map.of(OLD.datacenter(), 1, NEW.datacenter(), 1));

        TestJmx.setAttribute(OLD.addresses().get(0), "StorageService", "TombstoneFailureThreshold", 1_000);
        try {
            KeyspaceMove move = beginMove("feeds");
            assertThat(move.complete(Phase.SAMPLE))
                    .anyMatch(line -> line.startsWith("Table feeds.t could not be read"));
            move.complete(Phase.CATCH_UP);
            assertThat(rig.readIds("feeds.t", NEW.addresses().get(0), ConsistencyLevel.LOCAL_QUORUM))
                    .containsExactly(7);
        } finally {
            TestJmx.setAttribute(OLD.addresses().get(0), "StorageService", "TombstoneFailureThreshold", 100_000);
            session.execute("DROP KEYSPACE feeds");
        }
    }

    @Test
    @Order(4)
    void manyRowsThatOnlyTheNewSideHasStopTheSample() {
        session.execute("CREATE KEYSPACE surplus WITH replication = {'class': 'NetworkTopologyStrategy', 'dc_new': 1}");
        session.execute("CREATE TABLE surplus.t (id int, entry int, v int, PRIMARY KEY (id, entry))");
        rig.awaitSchemaAgreement(Duration.ofMinutes(1));
        session.execute(SimpleStatement.newInstance(
                        "UPDATE surplus.t SET v = 1 WHERE id = 1 AND entry IN ?",
                        IntStream.range(0, 30).boxed().toList())
                .setConsistencyLevel(ConsistencyLevel.ALL));
        replicate("surplus", Map.of(OLD.datacenter(), 1, NEW.datacenter(), 1));

        Outcome outcome = beginMove("surplus").pollUntil(Phase.SAMPLE, polled -> !(polled instanceof Outcome.Waiting));

        assertThat(StepObjections.listIn(outcome))
                .extracting(StepObjection::name)
                .containsExactly("table:surplus.t");
        assertThat(rig.readIds("surplus.t", OLD.addresses().get(0), ConsistencyLevel.LOCAL_QUORUM))
                .isEmpty();
        session.execute("DROP KEYSPACE surplus");
    }

    /** The simulated repairs rely on this. */
    @Test
    @Order(4)
    void aRepairStreamsATombstonePastItsGracePeriod() {
        session.execute("CREATE KEYSPACE purged WITH replication = {'class': 'NetworkTopologyStrategy', 'dc_old': 1}");
        session.execute("CREATE TABLE purged.t (id int PRIMARY KEY) WITH gc_grace_seconds = 0");
        rig.awaitSchemaAgreement(Duration.ofMinutes(1));
        session.execute("DELETE FROM purged.t WHERE id = 1");
        Instant purgeable = Instant.now().plusSeconds(2);
        replicate("purged", Map.of(OLD.datacenter(), 1, NEW.datacenter(), 1));
        session.execute(SimpleStatement.newInstance("INSERT INTO purged.t (id) VALUES (1) USING TIMESTAMP 1")
                .setConsistencyLevel(ConsistencyLevel.ALL));
        await().until(() -> Instant.now().isAfter(purgeable));
        assertThat(rig.readIds("purged.t", NEW.addresses().get(0), ConsistencyLevel.LOCAL_QUORUM))
                .containsExactly(1);

        rig.completeStep(
                new RepairKeyspaceHandler(rig.connections()),
                new RepairKeyspace("purged", List.of(OLD.datacenter(), NEW.datacenter())));

        assertThat(rig.readIds("purged.t", OLD.addresses().get(0), ConsistencyLevel.LOCAL_QUORUM))
                .isEmpty();
        assertThat(rig.readIds("purged.t", NEW.addresses().get(0), ConsistencyLevel.LOCAL_QUORUM))
                .isEmpty();
        session.execute("DROP KEYSPACE purged");
    }

    @Test
    @Order(5)
    void anUndisturbedKeyspaceGetsOnlyTheLastPass() {
        guards().moveAnUndisturbedKeyspace();
    }

    @Test
    @Order(5)
    void aMissedCounterUpdateIsPulledBeforeTheWithdrawal() {
        guards().missACounterUpdateAfterTheSample();
    }

    @Test
    @Order(5)
    void aKeyspaceThatNoStepMovesStopsThePointOfNoReturnAndTheDecommission() {
        guards().createAKeyspaceThatNoStepMoves();
    }

    @Test
    @Order(5)
    void theCutoverWaitsUntilALateKeyspaceIsReplicatedAndFilled() {
        guards().fillAKeyspaceThatWasCreatedDuringTheRebuild();
    }

    @Test
    @Order(5)
    void aKeyspaceIsRepairedBeforeItLeavesSimpleStrategy() {
        guards().leaveSimpleStrategyWithoutARepair();
    }

    @Test
    @Order(6)
    void onlyTheTableWhoseGracePeriodAnOutageOutlastsIsEmptiedAndPulledAgain() {
        guards().outlastTheGracePeriodOfOneTable();
    }

    @Test
    @Order(6)
    void aRollbackPullsAWriteWhoseHintIsPaused() {
        guards().pauseTheDeliveryOfAHint();
    }

    @Test
    @Order(7)
    void aRollbackKeepsTheNewReplicasUntilTheOldOnesHaveEveryWrite() {
        guards().rollBackAfterTheOldNodeMissedWrites();
    }

    @Test
    @Order(8)
    void aDisabledNativeTransportIsSeenOverJmx() {
        String node = NEW.addresses().get(0);
        assertThat(rig.clusterConnections().storageService(node).isNativeTransportDisabled())
                .isFalse();
        TestJmx.invokeOperation(node, "stopNativeTransport");
        assertThat(rig.clusterConnections().storageService(node).isNativeTransportDisabled())
                .isTrue();
    }

    private static GuardScenarios guards() {
        return new GuardScenarios(rig, source, target, new SetReplicationHandler(rig.connections()));
    }

    private static KeyspaceMove beginMove(String keyspace) {
        return KeyspaceMove.beginWithoutWriters(
                rig, new VerifyDatacenter(NEW.datacenter(), OLD.datacenter(), List.of(keyspace)));
    }

    private static void assertNoRowDiffers() {
        assertThat(rig.completeStep(new VerifyDatacenterHandler(rig.connections()), FULL_SAMPLE))
                .singleElement()
                .asString()
                .endsWith("None differed");
    }

    private static CqlClientConfig operator() {
        return LabAccounts.operatorLogin(OLD.addresses(), OLD.datacenter());
    }

    private static void replicate(String keyspace, Map<String, Integer> factors) {
        rig.completeStep(
                new SetReplicationHandler(rig.connections()),
                new SetReplication(keyspace, Replication.perDatacenter(factors)));
    }
}
