package io.convoy.engine.cassandra.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.convoy.common.base.ByteSize;
import io.convoy.engine.cassandra.leases.InMemoryLeases;
import io.convoy.engine.cassandra.leases.RebuildStreamThrottle;
import io.convoy.engine.cassandra.leases.WithdrawnReplicas;
import io.convoy.engine.cassandra.preflight.CassandraRig;
import io.convoy.engine.cassandra.rebuild.RebuildHandler;
import io.convoy.engine.cassandra.rebuild.RebuildSettings;
import io.convoy.lab.cassandraclients.LabAccounts;
import io.convoy.lab.cassandraclients.TestCql;
import io.convoy.lab.cassandraclients.TestJmx;
import io.convoy.lab.nodes.DatacenterLayout;
import io.convoy.lab.nodes.LabCluster;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestLab;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import java.lang.reflect.UndeclaredThrowableException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.management.InstanceNotFoundException;
import javax.management.JMX;
import javax.management.MBeanServerConnection;
import javax.management.MalformedObjectNameException;
import javax.management.Notification;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/**
 * Checks what Convoy assumes about pull repairs and rebuild calls on three old and two new nodes, and prints their cost.
 * {@code -Dtrial.version} selects the release of Cassandra.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(300)
class PullRepairTrial {
    private static final String VERSION = System.getProperty("trial.version", LabCluster.DEFAULT_VERSION);
    private static final boolean HAS_PAXOS_V2 = VERSION.compareTo("4.1") > 0;
    private static final DatacenterLayout OLD_LAYOUT = DatacenterLayout.firstDatacenter(
                    "pulls", "dc_old", "127.11.44", 3)
            .withVersion(VERSION)
            .withSettings(Map.of(
                    "authenticator",
                    "AllowAllAuthenticator",
                    "authorizer",
                    "AllowAllAuthorizer",
                    HAS_PAXOS_V2 ? "materialized_views_enabled" : "enable_materialized_views",
                    "true"));
    private static final DatacenterLayout NEW_LAYOUT = OLD_LAYOUT.additionalDatacenter("dc_new", "127.11.45", 2);
    private static final List<String> OLD = OLD_LAYOUT.addresses();
    private static final List<String> NEW = NEW_LAYOUT.addresses();
    private static final List<String> TABLES = List.of("plain", "base", "by_owner", "counts", "events");
    private static final String STORAGE = "db:type=StorageService";
    private static final String RECEIVED = "type=Streaming,name=TotalIncomingBytes";
    private static final String VIEW_WRITES = "type=Table,keyspace=shop,scope=by_owner,name=WriteLatency";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** The parts of Cassandra's MBeans that the trial uses. */
    public interface Bean {
        int repairAsync(String keyspace, Map<String, String> options);

        void rebuild(String datacenter, String keyspace, String ranges, String sources);

        Map<List<String>, List<String>> getRangeToEndpointMap(String keyspace);

        List<String> getUnreachableNodes();

        void forceKeyspaceCompaction(boolean split, String keyspace, String... tables);

        String getSkipPaxosRepairOnTopologyChangeKeyspaces();

        long getCount();

        Object getValue();
    }

    private record Command(String node, String tag) {}

    private final List<LabNode> nodes = new ArrayList<>();
    private final Map<String, MBeanServerConnection> jmx = new HashMap<>();
    private final Map<Command, CompletableFuture<String>> results = new ConcurrentHashMap<>();
    private final Map<Command, Integer> sessions = new ConcurrentHashMap<>();
    private CqlSession oldSide;
    private CqlSession newSide;

    @BeforeAll
    @Timeout(600)
    void startNodesAndCopy() throws Exception {
        TestLab.lab().directory().setMachineImage(OLD_LAYOUT.cluster(), LabCluster.SKIP_SCHEMA_FLUSH_SETTINGS);
        for (DatacenterLayout layout : List.of(OLD_LAYOUT, NEW_LAYOUT)) {
            LabCluster cluster = TestLab.lab().defineCassandraCluster(layout.cluster(), layout.orders());
            nodes.addAll(cluster.nodes());
            cluster.start();
        }
        for (LabNode node : nodes) {
            MBeanServerConnection connection = TestJmx.connect(node.address()).getMBeanServerConnection();
            connection.addNotificationListener(
                    toName(STORAGE), (event, unused) -> recordEvent(node.address(), event), null, null);
            jmx.put(node.address(), connection);
        }
        oldSide = TestCql.openSession(LabAccounts.operatorLogin(OLD, "dc_old"));
        newSide = TestCql.openSession(LabAccounts.operatorLogin(NEW, "dc_new"));
        replicate("CREATE", 0);
        Stream.of(
                        "TABLE shop.plain (id int PRIMARY KEY, payload blob) WITH",
                        "TABLE shop.base (id int PRIMARY KEY, owner int) WITH",
                        "MATERIALIZED VIEW shop.by_owner AS SELECT * FROM shop.base WHERE id IS NOT NULL AND owner IS NOT NULL PRIMARY KEY (owner, id) WITH",
                        "TABLE shop.counts (id int PRIMARY KEY, total counter) WITH",
                        "TABLE shop.events (id int, at int, payload blob, PRIMARY KEY (id, at)) WITH default_time_to_live = 86400 AND compaction = {'class': 'TimeWindowCompactionStrategy'} AND",
                        "TABLE shop.brief (id int PRIMARY KEY) WITH gc_grace_seconds = 0 AND compaction = {'class': 'SizeTieredCompactionStrategy', 'enabled': false} AND")
                .forEach(definition -> oldSide.execute("CREATE " + definition + " speculative_retry = 'NONE'"));
        write(0, 3000);
        replicate("ALTER", 1);
        measure("rebuild of 3000 rows a table", () -> NEW.forEach(node -> rebuild(node, Integer.MAX_VALUE)));
    }

    @AfterAll
    void stopNodes() {
        nodes.forEach(LabNode::retire);
        Stream.of(oldSide, newSide).filter(Objects::nonNull).forEach(CqlSession::close);
    }

    @Test
    @Order(0)
    void aCommandIsOneSessionAndEqualReplicasStreamNothing() {
        TABLES.forEach(table ->
                assertThat(measure("equal " + table, () -> pullAll(table))).isZero());
        assertThat(sessions.values()).containsOnly(1);
        String node = NEW.get(0);
        String source = listSources(node).get(0);
        for (String tables : List.of("brief", "brief,base,by_owner,counts")) {
            measure("ten commands for " + tables, () -> IntStream.range(0, 10)
                    .forEach(unused ->
                            pull(node, source, Map.of("columnFamilies", tables)).join()));
        }
        assertThatThrownBy(() -> pull(node, source, Map.of("dataCenters", "dc_old,dc_new"))
                        .join())
                .hasMessageContaining("Cannot combine");
        CompletableFuture<String> withPorts = pull(node, source, Map.of("hosts", node + ":7000," + source + ":7000"));
        assertThat(withPorts.handle((message, error) -> error != null).join()).isEqualTo(VERSION.startsWith("3."));
    }

    @Test
    @Order(1)
    void missedWritesArriveAndTheOldSideIsNotWritten() {
        writeOnOldSideOnly(() -> {
            write(3000, 3030);
            execute(oldSide, "DELETE FROM shop.plain WHERE id = 1");
            execute(oldSide, "UPDATE shop.base SET owner = 7 WHERE id = 1");
        });
        long viewWrites = count(OLD, VIEW_WRITES);

        TABLES.forEach(table -> measure("30 missed writes of " + table, () -> pullAll(table)));

        assertEqualSides();
        assertThat(count(OLD, VIEW_WRITES)).isEqualTo(viewWrites);
        List.of(NEW.get(0), listSources(NEW.get(0)).get(0)).forEach(node -> assertThat(
                        bean(node, "metrics:type=Table,keyspace=shop,scope=plain,name=PercentRepaired")
                                .getValue())
                .isEqualTo(0.0));
        TABLES.forEach(table -> measure("repeated " + table, () -> pullAll(table)));
    }

    @Test
    @Order(2)
    void missedWritesArriveWhileClientsWriteOnTheNewSide() {
        writeOnOldSideOnly(() -> write(3030, 3060));
        AtomicBoolean isOver = new AtomicBoolean();
        CompletableFuture<Integer> writer = CompletableFuture.supplyAsync(() -> {
            int rows = 0;
            while (!isOver.get()) {
                writeRow(newSide, 10_000 + rows++);
                LockSupport.parkNanos(5_000_000);
            }
            return rows;
        });
        try {
            TABLES.forEach(table -> measure("under writes, 30 missed of " + table, () -> pullAll(table)));
            TABLES.forEach(table -> measure("under writes, none missed of " + table, () -> pullAll(table)));
        } finally {
            isOver.set(true);
        }
        int rows = writer.join();
        System.out.printf("%s: %d rows a table were written meanwhile%n", VERSION, rows);
        assertEqualSides();
        assertThat(execute(newSide, "SELECT sum(total) FROM shop.counts").get(0).getLong(0))
                .isEqualTo(3060 + rows);
    }

    @Test
    @Order(3)
    void aPullUndoesADeletionOnlyOnceItsTombstoneIsPurged() throws InterruptedException {
        execute(oldSide, "INSERT INTO shop.brief (id) VALUES (1)");
        execute(oldSide, "INSERT INTO shop.brief (id) VALUES (2)");
        writeOnOldSideOnly(() -> execute(oldSide, "DELETE FROM shop.brief WHERE id = 2"));
        oldSide.execute("ALTER KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc_new': 1}");
        execute(newSide, "DELETE FROM shop.brief WHERE id = 1");
        replicate("ALTER", 1);
        Thread.sleep(2000);

        measure("expired tombstones", () -> pullAll("brief"));
        assertThat(read(newSide, "brief")).isEmpty();
        NEW.forEach(node -> bean(node, STORAGE).forceKeyspaceCompaction(false, "shop", "brief"));
        measure("purged tombstones", () -> pullAll("brief"));

        assertThat(read(newSide, "brief")).containsExactly("[id:1]");
    }

    @Test
    @Order(4)
    void theSourcesLimitBetweenDatacentersThrottlesAPull() {
        writeOnOldSideOnly(() -> IntStream.range(-3000, 0)
                .forEach(id ->
                        execute(oldSide, "INSERT INTO shop.plain (id, payload) VALUES (?, ?)", id, createPayload())));
        TestJmx.throttleStreamsInMegabits(OLD, 2);
        long start = System.nanoTime();
        long bytes = measure("2 Mbit/s for each source", () -> pullAll("plain"));
        double seconds = (System.nanoTime() - start) / 1e9;
        TestJmx.throttleStreamsInMegabits(OLD, 0);

        assertThat(bytes / seconds / OLD.size()).isBetween(1.0, 400_000.0);
    }

    @Test
    @Order(5)
    void withPaxosV2EachRebuildCallRepairsEveryRangeOfEveryTableUnlessThatIsSkipped() {
        assumeTrue(HAS_PAXOS_V2);
        String node = NEW.get(0);
        // Each replica writes this table once for each repaired range of a table.
        String historyWrites = "type=Table,keyspace=system,scope=paxos_repair_history,name=WriteLatency";
        measure("rebuild call, v1", () -> rebuild(node, 1));
        for (LabNode each : nodes) {
            TestJmx.setAttribute(each.address(), "StorageProxy", "PaxosVariant", "v2");
            TestJmx.setAttribute(each.address(), "StorageProxy", "CasContentionTimeout", 1000L);
        }
        oldSide.execute(
                "CREATE KEYSPACE other WITH replication = {'class': 'NetworkTopologyStrategy', 'dc_old': 3, 'dc_new': 2}");
        int ranges = bean(node, STORAGE).getRangeToEndpointMap("other").size();

        long before = count(OLD, historyWrites);
        measure("rebuild call, v2", () -> rebuild(node, 1));
        long perCall = count(OLD, historyWrites) - before;
        IntStream.range(0, 10)
                .forEach(table -> oldSide.execute("CREATE TABLE other.t" + table + " (id int PRIMARY KEY)"));

        before = count(OLD, historyWrites);
        measure("rebuild call, v2, 10 other tables of " + ranges + " ranges", () -> rebuild(node, 1));
        assertThat(count(OLD, historyWrites) - before).isEqualTo(perCall + 10L * ranges * OLD.size());
        before = count(OLD, historyWrites);
        measure("Convoy's rebuild, in small calls", this::rebuildWithConvoy);
        assertThat(count(OLD, historyWrites) - before)
                .as("once for each range, table and old replica")
                .isEqualTo(ranges * 5L * 2);
        assertThat(bean(node, STORAGE).getSkipPaxosRepairOnTopologyChangeKeyspaces())
                .isEmpty();
        before = count(OLD, historyWrites);
        pullAll("plain");
        TestJmx.setAttribute(node, "StorageService", "SkipPaxosRepairOnTopologyChange", true);
        measure("rebuild call, v2, skipped", () -> rebuild(node, 1));
        assertThat(count(OLD, historyWrites)).isEqualTo(before);
    }

    @Test
    @Order(6)
    void aPullNeedsOnlyItsTwoNodesUnlessItsTableHasAView() {
        writeOnOldSideOnly(() -> write(4000, 4500));
        String node = NEW.get(0);
        String source = listSources(node).get(0);
        nodes.stream()
                .filter(other -> !List.of(node, source).contains(other.address()))
                .forEach(LabNode::kill);
        jmx.keySet().retainAll(List.of(node, source));
        await().atMost(TIMEOUT)
                .until(() -> bean(node, STORAGE).getUnreachableNodes().size() == 3);
        long viewWrites = count(OLD, VIEW_WRITES);

        assertThat(measure("all other nodes down", () -> pull(
                                node, source, Map.of("columnFamilies", "plain,by_owner,counts,events"))
                        .join()))
                .isPositive();
        CompletableFuture<String> base = pull(node, source, Map.of("columnFamilies", "base"));

        if (VERSION.startsWith("3.")) {
            base.join();

            // The batchlog replays the updates for the down node to every replica of the view, also the old ones.
            await().atMost(Duration.ofSeconds(40)).until(() -> count(OLD, VIEW_WRITES) > viewWrites);
        } else {
            assertThatThrownBy(base::join).hasMessageContaining("failed");
        }
    }

    /** Returns the bytes that the new nodes received, and checks that no old node has ever received any. */
    /** Cassandra 4.1 and 5.0 keep the state of each repair for three days. */
    @Test
    @Order(99)
    void aNodeKeepsEachRangeOfEachTableOnItsHeap() throws Exception {
        int tables = Integer.getInteger("trial.tables", 10);
        int slices = Integer.getInteger("trial.slices", 1_000);
        List<String> names =
                IntStream.range(0, tables).mapToObj(number -> "empty" + number).toList();
        names.forEach(name -> oldSide.execute("CREATE TABLE shop." + name + " (id int PRIMARY KEY)"));
        String node = NEW.get(0);
        String source = listSources(node).get(0);
        long left = Long.parseLong(
                streamRanges(node, source).findFirst().orElseThrow().get(0));
        Map<String, String> options = Map.of(
                "columnFamilies",
                String.join(",", names),
                "ranges",
                LongStream.range(0, slices)
                        .mapToObj(slice -> (left + 2 * slice) + ":" + (left + 2 * slice + 1))
                        .collect(Collectors.joining(",")));
        pull(node, source, options).join();
        List<Long> before = List.of(readRangeBytes(node), readRangeBytes(source));

        measure(slices + " ranges of " + tables + " tables", () -> pull(node, source, options)
                .join());

        List<Long> kept = List.of(
                (readRangeBytes(node) - before.get(0)) / tables / slices,
                (readRangeBytes(source) - before.get(1)) / tables / slices);
        System.out.println("Bytes kept for each range and table, on the coordinator and on the source: " + kept);
        assertThat(kept).allMatch(bytes -> bytes < 200);
    }

    /** Sums the live ranges, tokens and repair states. The whole heap also has the memtables of the repair's history. */
    private long readRangeBytes(String node) throws Exception {
        String histogram = (String) Objects.requireNonNull(jmx.get(node))
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        "gcClassHistogram",
                        new Object[] {new String[0]},
                        new String[] {String[].class.getName()});
        return histogram
                .lines()
                .filter(line ->
                        line.contains(" org.apache.cassandra.dht.") || line.contains(" org.apache.cassandra.repair."))
                .mapToLong(line -> Long.parseLong(line.strip().split(" +", -1)[2]))
                .sum();
    }

    private long measure(String label, Runnable action) {
        long before = count(NEW, RECEIVED);
        long cpu = readCpuMillis();
        long start = System.nanoTime();
        action.run();
        long millis = (System.nanoTime() - start) / 1_000_000;
        long bytes = count(NEW, RECEIVED) - before;
        System.out.printf(
                "%s: %s: %d bytes, %d ms, %d ms of CPU%n", VERSION, label, bytes, millis, readCpuMillis() - cpu);
        assertThat(count(OLD, RECEIVED)).isZero();
        return bytes;
    }

    private long readCpuMillis() {
        return nodes.stream()
                .flatMap(
                        node -> node
                                .pid()
                                .flatMap(ProcessHandle::of)
                                .flatMap(process -> process.info().totalCpuDuration())
                                .stream())
                .mapToLong(Duration::toMillis)
                .sum();
    }

    /**
     * All pulls run at once, except that a node of 5.0 runs one at a time. Each would block one of its threads for replicas'
     * responses while it writes the repair history, and a node has only one such thread for each core.
     */
    private void pullAll(String table) {
        List<CompletableFuture<String>> pulls = new ArrayList<>();
        for (String source : OLD) {
            NEW.stream()
                    .filter(node -> listSources(node).contains(source))
                    .forEach(node -> pulls.add(pull(node, source, Map.of("columnFamilies", table))));
            if (VERSION.startsWith("5.")) {
                pulls.forEach(CompletableFuture::join);
            }
        }
        pulls.forEach(CompletableFuture::join);
    }

    private CompletableFuture<String> pull(String node, String source, Map<String, String> moreOptions) {
        Map<String, String> options =
                new HashMap<>(Map.of("parallelism", "parallel", "incremental", "false", "pullRepair", "true"));
        options.put("hosts", node + "," + source);
        options.put(
                "ranges",
                streamRanges(node, source).map(range -> String.join(":", range)).collect(Collectors.joining(",")));
        options.putAll(moreOptions);
        return resultOf(new Command(node, "repair:" + bean(node, STORAGE).repairAsync("shop", options)))
                .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    private CompletableFuture<String> resultOf(Command command) {
        return results.computeIfAbsent(command, unused -> new CompletableFuture<>());
    }

    private void recordEvent(String node, Notification event) {
        Command command = new Command(node, event.getSource().toString());
        if (event.getUserData() instanceof Map<?, ?> data && data.get("type") instanceof Integer type) {
            // These are the ordinals of PROGRESS, ERROR and SUCCESS in Cassandra's ProgressEventType.
            switch (type) {
                case 1 -> sessions.merge(command, 1, Integer::sum);
                case 2 -> resultOf(command).completeExceptionally(new AssertionError(event.getMessage()));
                case 4 -> resultOf(command).complete(event.getMessage());
                default -> {}
            }
        }
    }

    private void rebuild(String node, int maxSources) {
        listSources(node).stream().limit(maxSources).forEach(source -> {
            newSide.getMetadata().getNodes().values().stream()
                    .filter(peer -> "dc_new".equals(peer.getDatacenter()))
                    .forEach(peer -> newSide.execute(SimpleStatement.newInstance("DELETE FROM system.available_ranges"
                                    + (VERSION.startsWith("3.") ? "" : "_v2") + " WHERE keyspace_name = 'shop'")
                            .setNode(peer)));
            bean(node, STORAGE)
                    .rebuild(
                            "dc_old",
                            "shop",
                            streamRanges(node, source)
                                    .map(range -> "(" + String.join(",", range) + "]")
                                    .collect(Collectors.joining(",")),
                            source);
        });
    }

    private void rebuildWithConvoy() {
        try (CassandraRig rig = new CassandraRig(OLD_LAYOUT.cluster(), OLD)) {
            rig.completeStep(
                    new RebuildHandler(
                            rig.connections(),
                            new RebuildSettings(new ByteSize(1), TIMEOUT, Duration.ofSeconds(3), 1),
                            new RebuildStreamThrottle(new InMemoryLeases(), rig.connections()),
                            new WithdrawnReplicas(new InMemoryLeases()),
                            anyRun -> false),
                    new RebuildDatacenter("dc_new", "dc_old", List.of("shop"), 2));
        }
    }

    private List<String> listSources(String node) {
        return OLD.stream()
                .filter(source -> streamRanges(node, source).findAny().isPresent())
                .toList();
    }

    /** The source of a range is its old replica with the lowest address. */
    private Stream<List<String>> streamRanges(String node, String source) {
        return bean(node, STORAGE).getRangeToEndpointMap("shop").entrySet().stream()
                .filter(range -> range.getValue().contains(node)
                        && Collections.min(range.getValue()).equals(source))
                .map(Map.Entry::getKey);
    }

    private long count(List<String> addresses, String metric) {
        return addresses.stream()
                .filter(jmx::containsKey)
                .mapToLong(node -> {
                    try {
                        return bean(node, "metrics:" + metric).getCount();
                    } catch (UndeclaredThrowableException e) {
                        // A node registers the metrics of streams when it first streams.
                        assertThat(e).hasCauseInstanceOf(InstanceNotFoundException.class);
                        return 0;
                    }
                })
                .sum();
    }

    private Bean bean(String node, String name) {
        return JMX.newMBeanProxy(jmx.get(node), toName(name), Bean.class);
    }

    private static ObjectName toName(String name) {
        try {
            return new ObjectName("org.apache.cassandra." + name);
        } catch (MalformedObjectNameException e) {
            throw new AssertionError(e);
        }
    }

    private void replicate(String verb, int newReplicas) {
        oldSide.execute(
                verb + " KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc_old': 2, 'dc_new': "
                        + newReplicas + "}");
    }

    private void writeOnOldSideOnly(Runnable writes) {
        replicate("ALTER", 0);
        writes.run();
        replicate("ALTER", 1);
    }

    private void write(int from, int to) {
        IntStream.range(from, to).parallel().forEach(id -> writeRow(oldSide, id));
    }

    private static void writeRow(CqlSession side, int id) {
        execute(side, "INSERT INTO shop.plain (id, payload) VALUES (?, ?)", id, createPayload());
        execute(side, "INSERT INTO shop.base (id, owner) VALUES (?, ?)", id, -id);
        execute(side, "UPDATE shop.counts SET total = total + 1 WHERE id = ?", id % 1000);
        execute(side, "INSERT INTO shop.events (id, at, payload) VALUES (?, ?, ?)", id % 100, id, createPayload());
    }

    private static ByteBuffer createPayload() {
        byte[] payload = new byte[1000];
        ThreadLocalRandom.current().nextBytes(payload);
        return ByteBuffer.wrap(payload);
    }

    private void assertEqualSides() {
        TABLES.forEach(table -> await(table).atMost(Duration.ofSeconds(30)).until(() -> read(newSide, table)
                .equals(read(oldSide, table))));
    }

    private static List<String> read(CqlSession side, String table) {
        return execute(side, "SELECT * FROM shop." + table).stream()
                .map(Row::getFormattedContents)
                .toList();
    }

    private static List<Row> execute(CqlSession side, String statement, Object... values) {
        return side.execute(SimpleStatement.newInstance(statement, values)
                        .setPageSize(500)
                        .setConsistencyLevel(ConsistencyLevel.LOCAL_QUORUM))
                .all();
    }
}
