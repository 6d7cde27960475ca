package io.convoy.engine.cassandra.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchType;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.convoy.common.base.ByteSize;
import io.convoy.engine.cassandra.model.AdaptiveConcurrencyLimit;
import io.convoy.engine.cassandra.preflight.CassandraRig;
import io.convoy.engine.cassandra.verify.FullRepair;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.CassandraCluster;
import io.convoy.inventory.model.Cluster;
import io.convoy.lab.cassandraclients.LabAccounts;
import io.convoy.lab.cassandraclients.TestCql;
import io.convoy.lab.nodes.DatacenterLayout;
import io.convoy.lab.nodes.LabCluster;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestLab;
import io.convoy.lab.software.LoopbackDaemon;
import io.convoy.migration.aftercare.AftercareSettings;
import io.convoy.migration.aftercare.CheckResult;
import io.convoy.migration.aftercare.PollSupersededException;
import io.convoy.migration.execution.run.TestStreams;
import io.convoy.program.aftercare.InMemoryItemContext;
import io.quarkus.runtime.configuration.MemorySize;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Repairs two real nodes, by Convoy and through a real Reaper, and restores one. {@code -Dconvoy.benchmark=true} adds the benchmark. */
@Tag("nightly")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(600)
class FullRepairIT {

    private static final DatacenterLayout LAYOUT = DatacenterLayout.firstDatacenter("mended", "dc_old", "127.11.31", 2)
            .withVersion(System.getProperty("convoy.cassandra", LabCluster.DEFAULT_VERSION));
    private static final List<String> KEYS =
            IntStream.range(0, 200).mapToObj(String::valueOf).toList();
    private static final List<NodeTables> NODES = LAYOUT.addresses().stream()
            .map(address -> new NodeTables(address, LoopbackDaemon.PROBE_LOGIN))
            .toList();
    private static final Duration TICK = Duration.ofSeconds(2);

    private static LabCluster cluster;
    private static CassandraRig rig;
    private static CqlSession session;

    private record Settings(MemorySize repairBatchSize, Duration repairRest) implements AftercareSettings {

        Settings(long batchBytes, Duration rest) {
            this(new MemorySize(BigInteger.valueOf(batchBytes)), rest);
        }

        @Override
        public String every() {
            return "off";
        }

        @Override
        public Duration repairDueAfter() {
            return Duration.ZERO;
        }

        @Override
        public Duration backupDueAfter() {
            return Duration.ZERO;
        }

        @Override
        public Duration logDueAfter() {
            return Duration.ZERO;
        }

        @Override
        public Map<String, ProgramSettings> logs() {
            return Map.of();
        }

        @Override
        public Map<String, ProgramSettings> backups() {
            return Map.of();
        }
    }

    @BeforeAll
    static void start() {
        cluster = TestLab.lab().defineCassandraCluster(LAYOUT.cluster(), LAYOUT.orders());
        cluster.start();
        LabAccounts.createRoles(cluster, LAYOUT.datacenter());
        rig = new CassandraRig(LAYOUT.cluster(), LAYOUT.addresses());
        session = TestCql.openSession(LabAccounts.operatorLogin(LAYOUT.addresses(), LAYOUT.datacenter()));
        createKeyspace("shop", 2);
        createKeyspace("single", 1);
        session.execute("CREATE TABLE single.notes (id int PRIMARY KEY)");
        session.execute("CREATE TABLE shop.source (id int PRIMARY KEY)");
        KEYS.forEach(
                key -> session.execute(SimpleStatement.newInstance("INSERT INTO shop.source (id) VALUES (" + key + ")")
                        .setConsistencyLevel(DefaultConsistencyLevel.ALL)));
    }

    @AfterAll
    static void end() {
        session.close();
        rig.close();
        cluster.nodes().forEach(LabNode::retire);
    }

    @Test
    @Order(1)
    void theRepairWaitsForHoldsAndSlowClientsAndRepairsBothNodesAcrossAPause() throws Exception {
        plant("first", 0);
        plant("second", 1);
        Settings settings = new Settings(8 << 10, Duration.ofHours(1));
        RepairCheck check = new RepairCheck(rig.connections(), new Settings(8 << 10, Duration.ZERO), new TestStreams());
        InMemoryItemContext context = new InMemoryItemContext(rig.cluster());

        context.withhold("Held");
        assertThat(check.poll(context)).isInstanceOf(CheckResult.Waiting.class);
        context.withhold(null);
        FullRepair nodes =
                new FullRepair(rig.clusterConnections(), rig.connections().executor(), Optional.empty());
        assertThat(new RepairPoll(
                                context,
                                nodes,
                                Optional.empty(),
                                () -> new AdaptiveConcurrencyLimit(2, true),
                                settings,
                                new TestStreams())
                        .run()
                        .detail())
                .contains("rests");
        assertThat(context.loadMemory(RepairProgress.class).flatMap(RepairProgress::own))
                .hasValueSatisfying(progress -> {
                    assertThat(progress.hasRunningCommands()).isFalse();
                    assertThat(progress.batches()).isGreaterThan(1);
                });

        context.onReport(() -> {
            if (context.loadMemory(RepairProgress.class).orElseThrow().fraction() > 0) {
                throw new PollSupersededException();
            }
        });
        assertThatThrownBy(() -> pollToEnd(check, context)).isInstanceOf(PollSupersededException.class);
        assertThat(NODES.get(1).findStoredKeys("shop", "first", KEYS))
                .isNotEmpty()
                .hasSizeLessThan(KEYS.size());
        context.onReport(() -> {});

        assertThat(pollToEnd(check, context).evidence())
                .contains("single: not repaired, because no range has a second replica")
                .anyMatch(line -> line.startsWith("system_auth: every range was repaired"));
        assertThat(context.reports().stream().map(report -> report.fraction().orElseThrow()))
                .isSorted();
        assertThat(NODES.get(1).findStoredKeys("shop", "first", KEYS)).isEqualTo(KEYS);
        assertThat(NODES.get(0).findStoredKeys("shop", "second", KEYS)).isEqualTo(KEYS);
    }

    @Test
    @Order(2)
    void theExampleBackupCheckFindsATableThatTheBackupLost(@TempDir Path root) throws Exception {
        String address = LAYOUT.addresses().get(0);
        Files.createSymbolicLink(
                Files.createDirectories(root.resolve("hosts/" + address + "/data"))
                        .resolve("data"),
                NODES.get(0).readDataDirectory());
        ProcessBuilder check = new ProcessBuilder("bash", "-ec", """
                        echo '{"contactPoints": ["%s:9042"]}' |
                          /usr/bin/python3 docs/examples/backups/verify_snapshot.py "$TEST_SCRIPTS/cassandra/loopback-backup-site"
                        """.formatted(address))
                .redirectErrorStream(true)
                .redirectOutput(root.resolve("output").toFile());
        check.environment()
                .putAll(Map.of(
                        "JAVA_HOME", System.getProperty("java.home"),
                        "TEST_ROOT", root.toString(),
                        "TEST_PIDS", root.toString(),
                        "TEST_SCRIPTS",
                                Path.of("src/test/manual").toAbsolutePath().toString(),
                        "TAR_OPTIONS", "--exclude=*/source-*",
                        "BACKUP_CQL", "operator:laboratory",
                        "BACKUP_SCRATCH_ADDRESS", "127.11.32.1"));

        int exitCode = check.start().waitFor();

        assertThat(Files.readString(root.resolve("output")))
                .contains(
                        "shop.source: 200 of 200 rows are missing or differ",
                        "400 of 600 rows in 3 tables have equal digests");
        assertThat(exitCode).isOne();
    }

    @Test
    @Order(3)
    void reaperRepairsInsteadAndIsPausedAndAbortedWithTheItem() throws Exception {
        try (LocalReaper reaper = new LocalReaper(TestLab.DIRECTORY)) {
            plant("reaped", 0);
            reaper.awaitReady();
            RepairCheck check =
                    new RepairCheck(rig.connections(), new Settings(1 << 30, Duration.ZERO), new TestStreams());
            InMemoryItemContext context = new InMemoryItemContext(withReaper(reaper.url()));
            assertThat(check.poll(context).detail()).contains("Reaper does not know the cluster");
            reaper.call("POST", "/cluster?seedHost=" + LAYOUT.addresses().get(0));

            // Losing what a poll has stored after it created the run is the same as losing Reaper's answer.
            RepairProgress beforeTheRun =
                    context.loadMemory(RepairProgress.class).orElseThrow();
            check.poll(context);
            context.saveMemory(beforeTheRun);
            check.poll(context);
            assertThat(listRunStates(reaper, "shop")).hasSize(1);

            pollUntil(check, context, result -> result.detail().startsWith("Keyspace system_auth: Reaper"));
            context.withhold("Outside the window");
            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                assertThat(check.poll(context)).isInstanceOf(CheckResult.Waiting.class);
                assertThat(listRunStates(reaper, "system_auth")).containsExactly("PAUSED");
            });
            context.withhold(null);

            assertThat(pollToEnd(check, context).evidence())
                    .anyMatch(line -> line.matches("shop: Reaper's run .* repaired all \\d+ segments"));
            assertThat(NODES.get(1).findStoredKeys("shop", "reaped", KEYS)).isEqualTo(KEYS);
            assertThat(listRunStates(reaper, "single")).isEmpty();

            InMemoryItemContext waived = new InMemoryItemContext(withReaper(reaper.url()));
            check.poll(waived);
            check.stop(waived, true);
            assertThat(listRunStates(reaper, "shop")).containsExactlyInAnyOrder("DONE", "ABORTED");
        }
    }

    @Test
    @Order(4)
    @EnabledIfSystemProperty(named = "convoy.benchmark", matches = "true")
    void durationBesideNodetool() throws Exception {
        fillTables();
        for (int round = 0; round < 3; round++) {
            long start = System.nanoTime();
            ProcessBuilder nodetool = new ProcessBuilder(
                            "src/test/manual/cassandra/nodetool",
                            "-h",
                            LAYOUT.addresses().get(0),
                            "repair",
                            "--full")
                    .redirectErrorStream(true)
                    .redirectOutput(TestLab.DIRECTORY.resolve("nodetool.log").toFile());
            nodetool.environment()
                    .putAll(Map.of(
                            "JAVA_HOME", System.getProperty("java.home"), "TEST_ROOT", TestLab.DIRECTORY.toString()));
            assertThat(nodetool.start().waitFor()).isZero();
            printDuration("nodetool", start);
            for (long batchBytes : List.of(16L << 30, 128L << 20)) {
                start = System.nanoTime();
                pollToEnd(
                        new RepairCheck(rig.connections(), new Settings(batchBytes, Duration.ZERO), new TestStreams()),
                        new InMemoryItemContext(rig.cluster()));
                printDuration("Convoy with batches of " + new ByteSize(batchBytes), start);
            }
        }
    }

    /** Writes 100 MB in 200,000 rows, and copies them into four more tables on both nodes. */
    private static void fillTables() throws Exception {
        createKeyspace("pace", 2);
        for (int table = 0; table < 5; table++) {
            session.execute(
                    "CREATE TABLE pace.lines" + table + " (id int, line int, payload blob, PRIMARY KEY (id, line))"
                            + " WITH compaction = {'class': 'SizeTieredCompactionStrategy', 'enabled': 'false'}");
        }
        PreparedStatement insert = session.prepare("INSERT INTO pace.lines0 (id, line, payload) VALUES (?, ?, ?)");
        Random random = new Random(1);
        for (int id = 0; id < 2_000; id++) {
            BatchStatement batch =
                    BatchStatement.newInstance(BatchType.UNLOGGED).setConsistencyLevel(DefaultConsistencyLevel.ALL);
            for (int line = 0; line < 100; line++) {
                byte[] payload = new byte[500];
                random.nextBytes(payload);
                batch = batch.add(insert.bind(id, line, ByteBuffer.wrap(payload)));
            }
            session.execute(batch);
        }
        for (int table = 1; table < 5; table++) {
            for (NodeTables node : NODES) {
                node.copyRows("pace", "lines0", "lines" + table);
            }
        }
    }

    private static void printDuration(String label, long startNanos) {
        System.out.printf(Locale.ROOT, "BENCH %s: %.1f s%n", label, (System.nanoTime() - startNanos) / 1e9);
    }

    private static CheckResult pollToEnd(RepairCheck check, InMemoryItemContext context) {
        return pollUntil(check, context, CheckResult.Done.class::isInstance);
    }

    /** Polls at the ticks of a clock, as the server's scheduler does, and fails as soon as the repair does. */
    private static CheckResult pollUntil(
            RepairCheck check, InMemoryItemContext context, Predicate<CheckResult> condition) {
        while (true) {
            LockSupport.parkNanos(TICK.toNanos() - Math.floorMod(System.nanoTime(), TICK.toNanos()));
            CheckResult result = check.poll(context);
            if (condition.test(result)) {
                return result;
            }
            assertThat(result).isInstanceOfAny(CheckResult.Running.class, CheckResult.Waiting.class);
            assertThat(Thread.currentThread().isInterrupted())
                    .as("timed out at: %s", result)
                    .isFalse();
            LockSupport.parkNanos(
                    result instanceof CheckResult.Running running
                            ? running.pollAfter().toNanos()
                            : 0);
        }
    }

    private static void createKeyspace(String name, int replicas) {
        session.execute("CREATE KEYSPACE " + name
                + " WITH replication = {'class': 'NetworkTopologyStrategy', 'dc_old': " + replicas + "}");
    }

    /** Creates a table whose rows only one node has. */
    private static void plant(String table, int node) throws Exception {
        session.execute("CREATE TABLE shop." + table + " (id int PRIMARY KEY)");
        NODES.get(node).copyRows("shop", "source", table);
        assertThat(NODES.get(node).findStoredKeys("shop", table, KEYS)).isEqualTo(KEYS);
        assertThat(NODES.get(1 - node).findStoredKeys("shop", table, KEYS)).isEmpty();
    }

    private static List<String> listRunStates(LocalReaper reaper, String keyspace) throws Exception {
        return StreamSupport.stream(reaper.call("GET", "/repair_run").spliterator(), false)
                .filter(run -> run.path("keyspace_name").asText().equals(keyspace))
                .map(run -> run.path("state").asText())
                .toList();
    }

    private static Cluster withReaper(String url) {
        Cluster plain = rig.cluster();
        Access access = plain.access().orElseThrow();
        return new CassandraCluster(
                plain.profile(),
                plain.datacenters(),
                Optional.of(new Access(
                        access.contactPoints(),
                        access.credentials(),
                        access.jmx(),
                        access.security(),
                        access.route(),
                        access.kubernetes(),
                        Optional.of(new Access.Reaper(url, Optional.empty())))),
                Optional.empty());
    }
}
