package io.convoy.engine.cassandra.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.convoy.engine.cassandra.baseline.InMemoryComparisonBaselines;
import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.engine.cassandra.guards.FastClock;
import io.convoy.engine.cassandra.guards.GuardScenarios;
import io.convoy.engine.cassandra.preflight.CassandraRig;
import io.convoy.engine.cassandra.rows.ReplicaSample;
import io.convoy.engine.cassandra.rows.RowComparison;
import io.convoy.engine.cassandra.rows.SubrangeProgress;
import io.convoy.engine.cassandra.rows.TokenSubrange;
import io.convoy.engine.cassandra.verify.ComparisonAfterCrash;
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

/** Two real datacenters of one node each are compared while a client writes into them without a pause; then the guards are tried on them. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(600)
@Tag("cassandra")
class DatacenterComparisonIT {

    private static final InMemoryComparisonBaselines MARKS = new InMemoryComparisonBaselines();
    private static final DatacenterLayout OLD = DatacenterLayout.firstDatacenter("twins", "dc_old", "127.11.8", 1)
            .withSettings(Map.of("materialized_views_enabled", "true"));
    private static final DatacenterLayout NEW = OLD.additionalDatacenter("dc_new", "127.11.9", 1);
    private static final VerifyDatacenter COMPARISON =
            new VerifyDatacenter(NEW.datacenter(), OLD.datacenter(), List.of(BusyTables.KEYSPACE));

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
        RowComparison comparison =
                RowComparison.of(left, BusyTables.KEYSPACE, "lines").orElseThrow();
        // Each poll advances by one row but reads a whole page, so the range is limited to a few partitions.
        int partitions = 8;
        long lastToken = session.execute("SELECT DISTINCT token(id) FROM busy.lines")
                .all()
                .get(partitions - 1)
                .getLong(0);
        TokenSubrange range = new TokenSubrange(Long.MIN_VALUE, lastToken);
        SubrangeProgress progress = SubrangeProgress.notStarted();
        while (!progress.ended() && progress.failures() == 0) {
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
                Outcome outcome = rig.pollUntil(handler(), COMPARISON, DatacenterComparisonIT::isOver);

                assertThat(outcome).isInstanceOf(Outcome.Done.class);
            }
        }
    }

    @Test
    @Order(2)
    void exactlyThePlantedDifferencesAreFoundWhileAClientWrites() {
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
            Outcome outcome = rig.pollUntil(handler(), COMPARISON, DatacenterComparisonIT::isOver);

            assertThat(outcome).isInstanceOfSatisfying(Outcome.Failed.class, failed -> assertThat(failed.reason())
                    .contains("6 rows of busy.lines, with")
                    .doesNotContain("busy.sums")
                    .contains("1 row of busy.marks, with the key 0x00001267 (the row itself: only in dc_old)")
                    .contains("rows of busy.by_amount, with"));
            assertThat(busy.writeCount()).isPositive();
        }
    }

    @Test
    @Order(3)
    void theComparisonResumesAndSucceedsAfterARepair() {
        try (CassandraRig repairRig = new CassandraRig(OLD.cluster(), OLD.addresses())) {
            repairRig.completeStep(
                    new RepairKeyspaceHandler(repairRig.connections()),
                    new RepairKeyspace(BusyTables.KEYSPACE, List.of(OLD.datacenter(), NEW.datacenter())));
        }

        assertThat(rig.continueUntil(handler(), COMPARISON, DatacenterComparisonIT::isOver))
                .isInstanceOf(Outcome.Done.class);
    }

    @Test
    @Order(3)
    void dataIsNotComparedAgainIfNoNodeCanHaveMissedAWrite() {
        List<String> roles = List.of("system_auth");
        VerifyDatacenter again =
                new VerifyDatacenter(NEW.datacenter(), OLD.datacenter(), roles, Optional.empty(), Optional.of(true));
        rig.completeStep(handler(), new VerifyDatacenter(NEW.datacenter(), OLD.datacenter(), roles));

        assertThat(rig.completeStep(handler(), again))
                .singleElement()
                .asString()
                .startsWith("The Merkle trees of system_auth were not compared again");

        TestJmx.setAttribute(OLD.addresses().get(0), "StorageProxy", "HintedHandoffEnabled", false);
        assertThat(rig.completeStep(handler(), again))
                .as("a node that keeps nothing for others")
                .contains("All replicas of system_auth have equal Merkle trees")
                .anyMatch(line -> line.contains("were changed before this comparison"));
        TestJmx.setAttribute(OLD.addresses().get(0), "StorageProxy", "HintedHandoffEnabled", true);
    }

    @Test
    @Order(4)
    void aCounterIsFoundAndRepairedThoughNothingElseDiffers() {
        replicate(BusyTables.KEYSPACE, Map.of(OLD.datacenter(), 1));
        session.execute("UPDATE busy.sums SET hits = hits + 1 WHERE id = 27 AND day = 1");
        replicate(BusyTables.KEYSPACE, Map.of(OLD.datacenter(), 1, NEW.datacenter(), 1));

        long token = session.execute("SELECT token(id) FROM busy.sums WHERE id = 27")
                .all()
                .get(0)
                .getLong(0);
        assertThat(rig.completeStep(new FastClock().wrap(handler()), COMPARISON))
                .anyMatch(line -> line.contains("token " + token) && line.contains("counters differed"));
    }

    /** The lower limit saves writing 100,000 tombstones. */
    @Test
    @Order(4)
    void aPartitionWithTooManyTombstonesIsRepairedAndComparedByItsTrees() {
        session.execute("CREATE KEYSPACE feeds WITH replication = {'class': 'NetworkTopologyStrategy', 'dc_old': 1}");
        session.execute("CREATE TABLE feeds.t (id int, entry int, PRIMARY KEY (id, entry))");
        rig.awaitSchemaAgreement(Duration.ofMinutes(1));
        session.execute(
                "DELETE FROM feeds.t WHERE id = 7 AND entry IN ?",
                IntStream.range(0, 1_200).boxed().toList());
        session.execute("INSERT INTO feeds.t (id, entry) VALUES (7, 5000)");
        replicate("feeds", Map.of(OLD.datacenter(), 1, NEW.datacenter(), 1));
        IntStream.range(10, 30)
                .forEach(id ->
                        session.execute(SimpleStatement.newInstance("INSERT INTO feeds.t (id, entry) VALUES (?, 1)", id)
                                .setConsistencyLevel(ConsistencyLevel.ALL)));
        CqlNode left = rig.clusterConnections().cqlNode(OLD.addresses().get(0));
        CqlNode right = rig.clusterConnections().cqlNode(NEW.addresses().get(0));
        assertThat(RowComparison.of(left, "feeds", "t")
                        .orElseThrow()
                        .sampleReplicas(
                                new TokenSubrange(Long.MIN_VALUE, Long.MAX_VALUE), List.of(left, right), Instant.now()))
                .isEqualTo(new ReplicaSample(21, 1));
        long token = session.execute("SELECT token(id) FROM feeds.t WHERE id = 7")
                .all()
                .get(0)
                .getLong(0);

        TestJmx.setAttribute(OLD.addresses().get(0), "StorageService", "TombstoneFailureThreshold", 1_000);
        try {
            assertThat(rig.completeStep(
                            handler(), new VerifyDatacenter(NEW.datacenter(), OLD.datacenter(), List.of("feeds"))))
                    .anyMatch(line -> line.startsWith("Table feeds.t, at token " + token + ":")
                            && line.contains("equal Merkle trees"));
            assertThat(rig.readIds("feeds.t", NEW.addresses().get(0), ConsistencyLevel.LOCAL_QUORUM))
                    .hasSize(21);
        } finally {
            TestJmx.setAttribute(OLD.addresses().get(0), "StorageService", "TombstoneFailureThreshold", 100_000);
            session.execute("DROP KEYSPACE feeds");
        }
    }

    @Test
    @Order(4)
    void rangesWhoseTreesDifferAreRepairedAfterACrash() {
        session.execute("CREATE KEYSPACE crashed WITH replication = {'class': 'NetworkTopologyStrategy', 'dc_old': 1}");
        session.execute("CREATE TABLE crashed.t (id int PRIMARY KEY)");
        rig.awaitSchemaAgreement(Duration.ofMinutes(1));
        List<Integer> ids = IntStream.range(0, 10).boxed().toList();
        ids.forEach(id -> session.execute("INSERT INTO crashed.t (id) VALUES (?)", id));
        replicate("crashed", Map.of(OLD.datacenter(), 1, NEW.datacenter(), 1));
        assertThat(rig.readIds("crashed.t", NEW.addresses().get(0), ConsistencyLevel.LOCAL_QUORUM))
                .isEmpty();

        List<String> evidence = rig.completeStep(
                new ComparisonAfterCrash(handler()),
                new VerifyDatacenter(NEW.datacenter(), OLD.datacenter(), List.of("crashed")));

        assertThat(evidence).anyMatch(line -> line.contains("differing Merkle trees were repaired"));
        assertThat(rig.readIds("crashed.t", NEW.addresses().get(0), ConsistencyLevel.LOCAL_QUORUM))
                .containsExactlyInAnyOrderElementsOf(ids);
        session.execute("DROP KEYSPACE crashed");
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
    void aKeyspaceWhoseComparisonStillHoldsIsWithdrawnWithoutAnotherOne() {
        guards().withdrawAnUnchangedKeyspace();
    }

    @Test
    @Order(5)
    void aMissedCounterUpdateIsRepairedBeforeTheWithdrawal() {
        guards().missACounterUpdateAfterTheComparison();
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
    void aHintWhoseDeliveryIsPausedStopsARollbackUntilItArrives() {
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

    private static boolean isOver(Outcome outcome) {
        return !(outcome instanceof Outcome.Waiting);
    }

    private static VerifyDatacenterHandler handler() {
        return new VerifyDatacenterHandler(rig.connections(), MARKS);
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
