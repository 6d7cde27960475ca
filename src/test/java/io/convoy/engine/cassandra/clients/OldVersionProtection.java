package io.convoy.engine.cassandra.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.UnauthorizedException;
import io.convoy.common.base.ClusterName;
import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.engine.cassandra.connection.StorageService;
import io.convoy.engine.cassandra.guards.FastClock;
import io.convoy.engine.cassandra.leases.InMemoryLeases;
import io.convoy.engine.cassandra.leases.RebuildStreamThrottle;
import io.convoy.engine.cassandra.leases.WithdrawnReplicas;
import io.convoy.engine.cassandra.model.AdaptiveConcurrencyLimit;
import io.convoy.engine.cassandra.model.ClientConsistencyUsage;
import io.convoy.engine.cassandra.model.CrossDatacenterLevel;
import io.convoy.engine.cassandra.model.KnownTools;
import io.convoy.engine.cassandra.preflight.CassandraRig;
import io.convoy.engine.cassandra.probe.CassandraSchemaGuard;
import io.convoy.engine.cassandra.probe.CassandraStatusProbe;
import io.convoy.engine.cassandra.rebuild.RebuildHandler;
import io.convoy.engine.cassandra.rebuild.RebuildSettings;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.ring.SchemaReader;
import io.convoy.inventory.model.Cluster;
import io.convoy.lab.cassandraclients.CqlClientConfig;
import io.convoy.lab.cassandraclients.LabAccounts;
import io.convoy.lab.cassandraclients.TestCql;
import io.convoy.lab.cassandraclients.TestJmx;
import io.convoy.lab.nodes.DatacenterLayout;
import io.convoy.lab.nodes.LabCluster;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestLab;
import io.convoy.lab.servers.LabCassandraProbe;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.nodestatus.NodeLifecycle;
import io.convoy.migration.nodestatus.ObservedNode;
import io.convoy.migration.plan.model.CassandraStep.ProveNoClients;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.migration.schema.freeze.DropGrant;
import io.convoy.migration.schema.freeze.NodeGuardrails;
import io.convoy.migration.schema.permits.FreezeProtection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/**
 * Tests the schema freeze and the checks for clients on a Cassandra version without guardrails, with one old and one new
 * node.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(300)
abstract class OldVersionProtection {

    private static final ClusterName CLUSTER = new ClusterName("protected");
    private static final String OLD = "127.83.1.1";
    private static final String NEW = "127.83.2.1";
    private static final String TABLE = " (id int PRIMARY KEY, v text) WITH compression = {'enabled': false}"
            + " AND compaction = {'class': 'SizeTieredCompactionStrategy', 'enabled': 'false'}";

    private final String version;
    private final String nameOfJob;
    private final InMemoryLeases leases = new InMemoryLeases();
    private LabCluster nodes;
    private CassandraRig rig;
    private NodeClientSampler sampler;
    private boolean hasGateOpened;

    OldVersionProtection(String version, String nameOfJob) {
        this.version = version;
        this.nameOfJob = nameOfJob;
    }

    @BeforeAll
    @Timeout(600)
    void startNodes() {
        TestLab.stopSource();
        Map<String, String> settings = new HashMap<>(LabCluster.SKIP_SCHEMA_FLUSH_SETTINGS);
        // A revocation takes effect within the test only if Convoy clears the caches.
        settings.putAll(Map.of("permissions_validity_in_ms", "3600000", "auto_snapshot", "false"));
        DatacenterLayout old = DatacenterLayout.firstDatacenter(CLUSTER.value(), "dc_old", "127.83.1", 1)
                .withVersion(version)
                .withSettings(settings);
        nodes = TestLab.lab()
                .defineCassandraCluster(
                        CLUSTER,
                        Stream.of(old, old.additionalDatacenter("dc_new", "127.83.2", 1))
                                .flatMap(layout -> layout.orders().stream())
                                .toList());
        nodes.start();
        LabAccounts.createRolesInEachDatacenter(new TreeMap<>(Map.of("dc_old", OLD, "dc_new", NEW)).descendingMap());
        rig = new CassandraRig(CLUSTER, List.of(OLD));
        sampler = new NodeClientSampler(rig.connections(), KnownTools.NONE);
        Ring.of(rig.clusterConnections());
        sampleLevels();
        execute(
                "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc_old': 1}",
                "CREATE TABLE shop.orders" + TABLE,
                "CREATE TABLE shop.staging" + TABLE,
                "CREATE ROLE \"Owners\"",
                "CREATE ROLE job WITH PASSWORD = 'laboratory' AND LOGIN = true",
                "GRANT ALL ON KEYSPACE shop TO \"Owners\"",
                "GRANT \"Owners\" TO job");
    }

    @AfterAll
    void stopNodes() {
        if (rig != null) {
            rig.close();
        }
        nodes.nodes().forEach(LabNode::retire);
    }

    @Test
    @Order(1)
    void aDropFailsAStreamWhichIsRepeatedAndConvoysOwnRequestsAreNoClients() {
        writeFiles("staging");
        writeRows("orders", 0, 10);
        execute(
                "ALTER KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc_old': 1, 'dc_new': 1}");
        rig.awaitSchemaAgreement(Duration.ofMinutes(1));
        startSlowRebuild();

        execute("DROP TABLE shop.staging");
        limitStreams(200);

        assertThat(finishRebuild()).anyMatch(line -> line.startsWith("shop.staging was dropped during the copy"));
        ClientActivity activity = ClientActivity.between(
                ClientSample.empty(Instant.EPOCH),
                sampleNewNode(),
                ClientActivity.OwnReads.NONE,
                Set.of(),
                client -> false);
        assertThat(activity.requests()).isEmpty();
        assertThat(readNewNode()).hasSize(10);
    }

    @Test
    @Order(2)
    void truncatedRowsThatAStreamBringsBackAreDeletedAndTheKeyspaceIsCopiedAgain() {
        writeFiles("orders");
        startSlowRebuild();

        execute("TRUNCATE shop.orders");
        limitStreams(200);
        await("the truncated rows on the new node")
                .atMost(Duration.ofMinutes(2))
                .until(() -> !readNewNode().isEmpty());
        writeRows("orders", 5_000, 5_005);
        rig.continueUntil(createRebuildHandler(), rebuild(), outcome -> readNewReplicas() == 0);
        assertThat(new WithdrawnReplicas(leases).listDatacentersByKeyspace(CLUSTER))
                .isEqualTo(Map.of("shop", "dc_new"));
        // Only the second copy can bring these rows to the new node.
        writeRows("orders", 5_005, 5_010);

        assertThat(finishRebuild()).anyMatch(line -> line.startsWith("shop.orders was truncated during the copy"));
        assertThat(readNewReplicas()).isEqualTo(1);
        assertThat(leases.listLeases(CLUSTER)).isEmpty();
        assertThat(readNewNode())
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(5_000, 5_010).boxed().toList());

        truncateAfterAGateHasOpened();
    }

    private void truncateAfterAGateHasOpened() {
        hasGateOpened = true;
        writeFiles("orders");
        startSlowRebuild();
        execute("TRUNCATE shop.orders");
        limitStreams(200);
        FastClock clock = new FastClock();
        Outcome stop = rig.continueUntil(
                clock.wrap(createRebuildHandler()),
                rebuild(),
                outcome -> readNewReplicas() == 0 || !(outcome instanceof Outcome.Waiting));

        assertThat(StepObjections.listIn(stop)).extracting(StepObjection::name).containsExactly("table:shop.orders");
        assertThat(readNewNode()).as("the rows that came back").isNotEmpty();
        execute("TRUNCATE shop.orders");
        writeRows("orders", 5_000, 5_010);
        rig.continueUntil(clock.wrap(createRebuildHandler()), rebuild(), Outcome.Done.class::isInstance);
        assertThat(readNewNode()).hasSize(10);
        hasGateOpened = false;
    }

    @Test
    @Order(3)
    void theFreezeRevokesInheritedAndAutomaticDropPermissionsAndRestoresThem() {
        CassandraSchemaGuard guard = new CassandraSchemaGuard(rig.connections());
        Cluster cluster = rig.cluster();
        try (CqlSession job = connectJob(OLD, "dc_old")) {
            job.execute(slow("CREATE TABLE shop.\"Own\" (id int PRIMARY KEY)"));
            job.execute("INSERT INTO shop.\"Own\" (id) VALUES (1)");
            List<String> before = readPermissions();
            List<DropGrant> grants = guard.listDropGrants(cluster);
            assertThat(grants)
                    .containsExactly(
                            new DropGrant("Owners", "data/shop", true), new DropGrant("job", "data/shop/Own", true));
            assertThat(guard.readGuardrails(cluster)).hasSize(2).noneMatch(NodeGuardrails::enforced);

            guard.revoke(cluster, grants);

            assertThat(guard.enforce(cluster))
                    .hasSize(2)
                    .allMatch(node -> node.enforced() && node.protection() == FreezeProtection.REVOKED_PERMISSIONS);
            for (String statement :
                    List.of("DROP TABLE shop.\"Own\"", "DROP TABLE shop.orders", "DROP KEYSPACE shop")) {
                assertThatThrownBy(() -> job.execute(statement)).isInstanceOf(UnauthorizedException.class);
            }
            job.execute("INSERT INTO shop.\"Own\" (id) VALUES (2)");

            List<DropGrant> stored = new ArrayList<>(grants);
            stored.addAll(
                    List.of(new DropGrant("job", "data/shop/staging", false), new DropGrant("gone", "data", false)));
            assertThat(guard.grantAgain(cluster, stored)).isEqualTo(grants);
            assertThat(readPermissions()).isEqualTo(before);
            job.execute(slow("DROP TABLE shop.\"Own\""));
        }

        guard.revoke(cluster, guard.listDropGrants(cluster));
        execute("REVOKE ALL ON KEYSPACE shop FROM \"Owners\"");
        assertThat(guard.grantAgain(cluster, List.of(new DropGrant("Owners", "data/shop", true))))
                .isEmpty();
        assertThat(guard.listDropGrants(cluster)).isEmpty();
        execute("GRANT ALL ON KEYSPACE shop TO \"Owners\"");
    }

    @Test
    @Order(4)
    void anIdleClientAndAShortLivedWriterAreSeenButConvoyIsNot() {
        ProveNoClientsHandler handler = new ProveNoClientsHandler(sampler);
        ProveNoClients proof = new ProveNoClients("dc_new", Duration.ofMillis(200));
        ClientSample beforeJob = sampleNewNode();
        try (CqlSession job = connectJob(NEW, "dc_new")) {
            job.execute(SimpleStatement.newInstance("INSERT INTO shop.orders (id) VALUES (1)")
                    .setConsistencyLevel(ConsistencyLevel.LOCAL_ONE));

            assertThat(StepObjections.listIn(rig.pollUntil(handler, proof, outcome -> true)))
                    .extracting(StepObjection::name)
                    .containsExactly("client:" + nameOfJob);
        }

        assertThat(rig.completeStep(handler, proof)).contains("No client was connected at the last sample");
        ClientActivity activity = ClientActivity.between(
                beforeJob, sampleNewNode(), ClientActivity.OwnReads.POSSIBLE, Set.of(), client -> false);
        assertThat(activity.requests().values()).containsExactly(1L);
        assertThat(activity.hasUnknownSender()).isTrue();
    }

    @Test
    @Order(5)
    void quorumAndTransactionsAreFoundOnlyWhereAClientUsesThem() {
        try (CqlSession job = connectJob(OLD, "dc_old")) {
            for (int id = 0; id < 200; id++) {
                job.execute(SimpleStatement.newInstance("INSERT INTO shop.orders (id) VALUES (?)", id)
                        .setConsistencyLevel(ConsistencyLevel.QUORUM));
            }
            job.execute("INSERT INTO shop.orders (id) VALUES (-1) IF NOT EXISTS");
        }

        ClientConsistencyUsage usage =
                await().atMost(Duration.ofMinutes(1)).until(this::sampleLevels, ClientConsistencyUsage::isKnown);

        assertThat(usage.recentCounts()).containsOnlyKeys(OLD, NEW);
        assertThat(usage.requestsPerMinute(CrossDatacenterLevel.QUORUM)).containsOnlyKeys(OLD);
        assertThat(usage.requestsPerMinute(CrossDatacenterLevel.SERIAL)).containsOnlyKeys(OLD);
        assertThat(usage.requestsPerMinute(CrossDatacenterLevel.ALL)).isEmpty();
        assertThat(usage.transactionKeyspaces()).containsExactly("shop");
    }

    @Test
    @Order(6)
    void theStreamLimitIsSetInMegabitsAndRestored() {
        RebuildStreamThrottle throttle = new RebuildStreamThrottle(leases, rig.connections());
        LabCassandraProbe probe = new LabCassandraProbe(OLD);

        throttle.applyLimits(
                rig.cluster(), StepDriver.RUN, List.of(OLD), Optional.of(50L << 20), AdaptiveConcurrencyLimit.INITIAL);
        assertThat(probe.readStorageServiceAttribute("InterDCStreamThroughputMbPerSec"))
                .contains(419);
        assertThat(probe.readStorageServiceAttribute("StreamThroughputMbPerSec"))
                .contains(419);

        throttle.restoreAllSettings(rig.cluster());
        assertThat(probe.readStorageServiceAttribute("InterDCStreamThroughputMbPerSec"))
                .contains(200);
        assertThat(probe.readStorageServiceAttribute("StreamThroughputMbPerSec"))
                .contains(200);
    }

    @Test
    @Order(7)
    @Tag("nightly")
    void theStatusShowsBothEndsOfAStreamAsNotFullyAvailable() {
        writeFiles("orders");
        startSlowRebuild();

        assertThat(observeNodes())
                .extracting(ObservedNode::lifecycle, ObservedNode::fullyAvailable)
                .containsExactly(tuple(NodeLifecycle.RUNNING, false), tuple(NodeLifecycle.REBUILDING, false));

        limitStreams(200);
        finishRebuild();
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(observeNodes()).hasSize(2).allMatch(ObservedNode::fullyAvailable));
    }

    private void startSlowRebuild() {
        limitStreams(1);
        rig.pollUntil(
                createRebuildHandler(),
                rebuild(),
                outcome -> rig.clusterConnections().capabilities(NEW).readStreams().stream()
                        .anyMatch(stream -> stream.isRunning() && stream.bytes().received() > 0));
    }

    /** Continues the rebuild with a new handler, as after a restart of Convoy, and returns its evidence. */
    private List<String> finishRebuild() {
        Outcome end =
                rig.continueUntil(createRebuildHandler(), rebuild(), outcome -> !(outcome instanceof Outcome.Waiting));
        assertThat(end).isInstanceOf(Outcome.Done.class);
        return ((Outcome.Done) end).evidence();
    }

    private RebuildHandler createRebuildHandler() {
        return new RebuildHandler(
                rig.connections(),
                RebuildSettings.DEFAULT,
                new RebuildStreamThrottle(leases, rig.connections()),
                new WithdrawnReplicas(leases),
                anyRun -> hasGateOpened);
    }

    private static RebuildDatacenter rebuild() {
        return new RebuildDatacenter("dc_new", "dc_old", List.of("shop"), 1);
    }

    private static void limitStreams(int megabits) {
        TestJmx.setAttribute(OLD, "StorageService", "StreamThroughputMbPerSec", megabits);
    }

    /** Writes 4 MB in sixteen files, which take half a minute to stream at one megabit a second. */
    private void writeFiles(String table) {
        for (int file = 0; file < 16; file++) {
            writeRows(table, file * 8, (file + 1) * 8);
            rig.clusterConnections()
                    .jmxNode(OLD)
                    .call(beans -> beans.invoke(
                            StorageService.toObjectName("org.apache.cassandra.db:type=StorageService"),
                            "forceKeyspaceFlush",
                            new Object[] {"shop", new String[] {table}},
                            new String[] {String.class.getName(), String[].class.getName()}));
        }
    }

    /** Writes rows of random text, because streams are compressed. */
    private void writeRows(String table, int firstId, int endId) {
        for (int id = firstId; id < endId; id++) {
            byte[] value = new byte[24_000];
            new Random(id).nextBytes(value);
            oldNode()
                    .session()
                    .execute(SimpleStatement.newInstance(
                            "INSERT INTO shop." + table + " (id, v) VALUES (?, ?)",
                            id,
                            Base64.getEncoder().encodeToString(value)));
        }
    }

    private List<ObservedNode> observeNodes() {
        return new CassandraStatusProbe(rig.connections()).observeNodes(rig.cluster());
    }

    private Set<Integer> readNewNode() {
        return rig.readIds("shop.orders", NEW, ConsistencyLevel.LOCAL_ONE);
    }

    private int readNewReplicas() {
        return SchemaReader.readReplication(oldNode(), "shop").orElseThrow().replicasIn("dc_new");
    }

    private List<String> readPermissions() {
        return Stream.of("role_permissions", "resource_role_permissons_index")
                .flatMap(table -> oldNode().queryRowsAtLocalQuorum("SELECT * FROM system_auth." + table).stream())
                .map(row -> row.getFormattedContents())
                .toList();
    }

    private ClientSample sampleNewNode() {
        ClientSample sample = sampler.sampleDatacenter(rig.cluster(), "dc_new", Instant.now());
        assertThat(sample.unread()).isEmpty();
        return sample;
    }

    private ClientConsistencyUsage sampleLevels() {
        return rig.clusterConnections()
                .sampleClientUsage(List.of(OLD, NEW), rig.connections().executor());
    }

    private static CqlSession connectJob(String address, String datacenter) {
        return TestCql.openSession(new CqlClientConfig(List.of(address), datacenter, "job", "laboratory"));
    }

    private static SimpleStatement slow(String statement) {
        return SimpleStatement.newInstance(statement).setTimeout(Duration.ofMinutes(1));
    }

    private void execute(String... statements) {
        Stream.of(statements).forEach(oldNode()::executeSchemaChange);
    }

    private CqlNode oldNode() {
        return rig.clusterConnections().cqlNode(OLD);
    }
}
