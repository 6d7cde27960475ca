package io.convoy.engine.cassandra.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.convoy.engine.cassandra.baseline.HintCounters;
import io.convoy.engine.cassandra.baseline.Pass;
import io.convoy.engine.cassandra.baseline.PassLog;
import io.convoy.engine.cassandra.baseline.WriteFlow;
import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.engine.cassandra.connection.StorageService;
import io.convoy.engine.cassandra.guards.KeyspaceMove;
import io.convoy.engine.cassandra.guards.KeyspaceMove.Phase;
import io.convoy.engine.cassandra.leases.InMemoryLeases;
import io.convoy.engine.cassandra.leases.RebuildStreamThrottle;
import io.convoy.engine.cassandra.leases.WithdrawnReplicas;
import io.convoy.engine.cassandra.preflight.CassandraRig;
import io.convoy.engine.cassandra.rebuild.RebuildHandler;
import io.convoy.engine.cassandra.rebuild.RebuildSettings;
import io.convoy.engine.cassandra.ring.SchemaReader;
import io.convoy.engine.cassandra.verify.RepairKeyspaceHandler;
import io.convoy.lab.cassandraclients.LabAccounts;
import io.convoy.lab.cassandraclients.TestJmx;
import io.convoy.lab.files.LabFiles;
import io.convoy.lab.nodes.DatacenterLayout;
import io.convoy.lab.nodes.LabCluster;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestLab;
import io.convoy.migration.plan.model.CassandraStep.DeliverHints;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.migration.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.Replication;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Moves {@link UnrepairedData} from three nodes to three others under writes, first with Convoy's steps and then with {@code nodetool
 * rebuild} and one full repair. Each time, an old coordinator loses its hints after the copy. {@code -Dconvoy.megabytes} sets the
 * data on each node.
 */
class UnrepairedMoveBenchmark {

    private static final String OLD = "dc_old";
    private static final String NEW = "dc_new";
    private static final DatacenterLayout SOURCE = DatacenterLayout.firstDatacenter("unrepaired", OLD, "127.11.8", 3);
    private static final DatacenterLayout TARGET = SOURCE.additionalDatacenter(NEW, "127.11.9", 3);
    private static final long BYTES = Long.getLong("convoy.megabytes", 1_100) * 1_000_000;
    private static final int LOST_HINTS = 100;
    private static final int IDS_PER_READ = 50;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final LabCluster source = define(SOURCE);
    private final LabCluster target = define(TARGET);
    private final CassandraRig rig = new CassandraRig(SOURCE.cluster(), SOURCE.addresses());
    private final UnrepairedData data = new UnrepairedData(rig, source, (int) (BYTES / UnrepairedData.ROW_BYTES));

    @AfterEach
    void deleteNodes() {
        rig.close();
        streamNodes().forEach(LabNode::retire);
    }

    @Test
    @Timeout(7_200)
    void noWriteIsLostAndTheCostsArePrinted() throws IOException {
        source.start();
        LabAccounts.createRoles(source, OLD);
        // The first call downloads nodetool.
        runNodetool(source.addresses().subList(0, 1), "version");
        data.writeFiles();
        data.createKeyspace("convoy");
        data.createKeyspace("nodetool");
        target.start();
        replicate("system_auth");
        rig.completeStep(
                new RepairKeyspaceHandler(rig.connections()), new RepairKeyspace("system_auth", List.of(OLD, NEW)));

        moveUnderWrites("convoy", this::moveWithConvoy);
        moveUnderWrites("nodetool", this::moveWithNodetool);
    }

    private void moveUnderWrites(String keyspace, BiConsumer<String, SteadyWriter> procedure) {
        replicate(keyspace);
        print(
                "%s: %s MB on the old nodes",
                keyspace,
                source.addresses().stream()
                        .map(node ->
                                rig.clusterConnections().storageService(node).readLiveDiskSpace(keyspace) / 1_000_000)
                        .toList());
        SteadyWriter writer = new SteadyWriter(keyspace + ".t", connect(source, 1));
        try (writer) {
            procedure.accept(keyspace, writer);
        }
        assertThat(findMissingOnNewSide(keyspace, writer.listAcknowledged())).isEmpty();
        assertThat(findMissingOnNewSide(keyspace, data.sampleIdsOfAQuorum())).isEmpty();
        print(
                "%s: none of %d acknowledged writes is lost, and %d writes failed",
                keyspace, writer.listAcknowledged().size(), writer.countFailures());
    }

    private void moveWithConvoy(String keyspace, SteadyWriter writer) {
        KeyspaceMove move = KeyspaceMove.begin(rig, new VerifyDatacenter(NEW, OLD, List.of(keyspace)));
        InMemoryLeases leases = new InMemoryLeases();
        RebuildHandler rebuild = new RebuildHandler(
                rig.connections(),
                RebuildSettings.DEFAULT,
                new RebuildStreamThrottle(leases, rig.connections()),
                new WithdrawnReplicas(leases),
                run -> false);
        measure("convoy copy", () -> move.driver()
                .completeStep(rebuild, new RebuildDatacenter(NEW, OLD, List.of(keyspace), 3)));
        measure("convoy sample", () -> print("%s", move.complete(Phase.SAMPLE)));
        List<Integer> missed = loseHints(keyspace, writer);
        long streamedToOld = TestJmx.countStreamedBytes(source.addresses());
        measure("convoy pass", () -> print("%s", move.complete(Phase.CATCH_UP)));
        assertThat(findMissingOnNewSide(keyspace, missed)).isEmpty();
        measure("convoy cutover", () -> {
            move.awaitOpenGate();
            writer.moveTo(connect(target, 0));
            move.driver().completeStep(new DeliverHintsHandler(rig.connections()), new DeliverHints(OLD));
        });
        measure("convoy last pass", () -> print("%s", move.complete(Phase.LAST_PASS)));
        measure("convoy withdrawal", () -> move.withdrawOldReplicas(new SetReplicationHandler(rig.connections())));
        print(
                "convoy passes: %s",
                PassLog.load(move.driver().notes(), new WriteFlow(OLD, NEW)).passes().stream()
                        .map(Pass::reason)
                        .toList());
        assertThat(SchemaReader.readReplication(connect(target, 0), keyspace))
                .contains(Replication.perDatacenter(Map.of(NEW, 3)));
        assertThat(TestJmx.countStreamedBytes(source.addresses())).isEqualTo(streamedToOld);
    }

    /** Every node has every range, so the repair of one node covers the ring once. */
    private void moveWithNodetool(String keyspace, SteadyWriter writer) {
        measure("nodetool's own start, which its rebuild includes", () -> runNodetool(target.addresses(), "version"));
        measure("nodetool rebuild", () -> runNodetool(target.addresses(), "rebuild", "-ks", keyspace, OLD));
        loseHints(keyspace, writer);
        measure("nodetool repair", () -> runNodetool(target.addresses().subList(0, 1), "repair", "--full", keyspace));
    }

    /** Returns the acknowledged writes that the new side lacks afterwards. */
    private List<Integer> loseHints(String keyspace, SteadyWriter writer) {
        LabNode coordinator = source.nodes().get(2);
        TestJmx.flushSchema(coordinator.address());
        writer.moveTo(connect(source, 2));
        long hints = countHints(coordinator);
        rig.clusterConnections()
                .jmxNode(coordinator.address())
                .call(beans -> String.valueOf(beans.invoke(
                        StorageService.toObjectName("org.apache.cassandra.hints:type=HintsService"),
                        "pauseDispatch",
                        new Object[0],
                        new String[0])));
        target.addresses().forEach(node -> TestJmx.invokeOperation(node, "stopGossiping"));
        awaitLiveNodes(coordinator, 3);
        writer.awaitWrites(LOST_HINTS + 1);
        target.addresses().forEach(node -> TestJmx.invokeOperation(node, "startGossiping"));
        streamNodes().forEach(node -> awaitLiveNodes(node, 6));
        writer.moveTo(connect(source, 1));
        assertThat(countHints(coordinator)).isGreaterThanOrEqualTo(hints + LOST_HINTS);

        coordinator.kill();
        LabFiles.deleteTree(UnrepairedData.findStorage(coordinator).resolve("hints"));
        source.startNode(coordinator);
        streamNodes().forEach(node -> awaitLiveNodes(node, 6));
        // Any hint that has survived arrives before the count.
        rig.completeStep(new DeliverHintsHandler(rig.connections()), new DeliverHints(OLD));

        List<Integer> missed = findMissingOnNewSide(keyspace, writer.listAcknowledged());
        print("%s: the new side lacks %d acknowledged writes", keyspace, missed.size());
        assertThat(missed).hasSizeGreaterThanOrEqualTo(LOST_HINTS);
        return missed;
    }

    private long countHints(LabNode node) {
        return HintCounters.readTotalHints(rig.clusterConnections().jmxNode(node.address()));
    }

    private void awaitLiveNodes(LabNode observer, int count) {
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> rig.clusterConnections()
                                .storageService(observer.address())
                                .liveNodes()
                                .size()
                        == count);
    }

    private List<Integer> findMissingOnNewSide(String keyspace, List<Integer> ids) {
        Set<Integer> missing = new TreeSet<>(ids);
        for (int first = 0; first < ids.size(); first += IDS_PER_READ) {
            connect(target, 0)
                    .session()
                    .execute(SimpleStatement.newInstance(
                                    "SELECT id FROM " + keyspace + ".t WHERE id IN ?",
                                    ids.subList(first, Math.min(ids.size(), first + IDS_PER_READ)))
                            .setConsistencyLevel(ConsistencyLevel.LOCAL_QUORUM)
                            .setTimeout(TIMEOUT))
                    .forEach(row -> missing.remove(row.getInt(0)));
        }
        return List.copyOf(missing);
    }

    private void measure(String phase, Runnable work) {
        long toNew = TestJmx.countStreamedBytes(target.addresses());
        long toOld = TestJmx.countStreamedBytes(source.addresses());
        double cpu = readCpuSeconds();
        long start = System.nanoTime();
        work.run();
        print(
                "%s: %.1f s, %.1f CPU s on the nodes, %.1f MB streamed to new nodes and %.1f MB to old ones, load %.1f on %d cores",
                phase,
                (System.nanoTime() - start) / 1e9,
                readCpuSeconds() - cpu,
                (TestJmx.countStreamedBytes(target.addresses()) - toNew) / 1e6,
                (TestJmx.countStreamedBytes(source.addresses()) - toOld) / 1e6,
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(),
                Runtime.getRuntime().availableProcessors());
    }

    private double readCpuSeconds() {
        return streamNodes()
                        .mapToLong(node -> node.pid()
                                .flatMap(ProcessHandle::of)
                                .flatMap(process -> process.info().totalCpuDuration())
                                .orElseThrow()
                                .toMillis())
                        .sum()
                / 1e3;
    }

    /** Runs the command on all these nodes at once. */
    private static void runNodetool(List<String> nodes, String... arguments) {
        Path log = TestLab.DIRECTORY.resolve("nodetool.log");
        List<Process> processes = new ArrayList<>();
        for (String node : nodes) {
            ProcessBuilder nodetool = new ProcessBuilder("src/test/manual/cassandra/nodetool", "-h", node)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
            nodetool.command().addAll(List.of(arguments));
            nodetool.environment()
                    .putAll(Map.of(
                            "JAVA_HOME", System.getProperty("java.home"), "TEST_ROOT", TestLab.DIRECTORY.toString()));
            try {
                processes.add(nodetool.start());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        assertThat(processes.stream().map(process -> process.onExit().join().exitValue()))
                .as("see %s", log)
                .containsOnly(0);
    }

    private void replicate(String keyspace) {
        rig.completeStep(
                new SetReplicationHandler(rig.connections()),
                new SetReplication(keyspace, Replication.perDatacenter(Map.of(OLD, 3, NEW, 3))));
    }

    private CqlNode connect(LabCluster datacenter, int node) {
        return rig.clusterConnections().cqlNode(datacenter.addresses().get(node));
    }

    private Stream<LabNode> streamNodes() {
        return Stream.concat(source.nodes().stream(), target.nodes().stream());
    }

    private static LabCluster define(DatacenterLayout layout) {
        TestLab.lab().directory().setMachineImage(layout.cluster(), LabCluster.SKIP_SCHEMA_FLUSH_SETTINGS);
        return TestLab.lab().defineCassandraCluster(layout.cluster(), layout.orders());
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private static void print(String format, Object... values) {
        System.out.println("BENCH " + String.format(Locale.ROOT, format, values));
    }
}
