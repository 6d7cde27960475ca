package io.convoy.engine.cassandra.nodes;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import io.convoy.engine.cassandra.preflight.CassandraRig;
import io.convoy.lab.cassandraclients.TestJmx;
import io.convoy.lab.files.LabNodeDirectory;
import io.convoy.lab.nodes.LabCluster;
import io.convoy.lab.nodes.LabNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/**
 * Incompressible rows on three nodes, of which one in 200 is on two replicas and one in 200 on one. They are written once, and
 * their files are linked into each keyspace. Compaction is off, so that none runs into another phase of a benchmark.
 */
record UnrepairedData(CassandraRig rig, LabCluster source, int rows) {

    static final int ROW_BYTES = 10_000;

    private static final int STRIDE = 200;
    private static final int CONCURRENT_WRITES = 32;

    /** Writes each row to one node, into a table that is named after the number of copies that it will have. */
    void writeFiles() {
        changeSchema(
                "CREATE KEYSPACE seed WITH replication = {'class': 'NetworkTopologyStrategy', 'dc_old': 1} AND durable_writes = false");
        CqlSession session =
                rig.clusterConnections().cqlNode(source.addresses().get(0)).session();
        List<PreparedStatement> inserts = new ArrayList<>();
        for (int copies = 1; copies <= 3; copies++) {
            createTable("seed.t" + copies);
            inserts.add(session.prepare("INSERT INTO seed.t" + copies + " (id, v) VALUES (?, ?)"));
        }
        SplittableRandom random = new SplittableRandom(1);
        Queue<CompletionStage<?>> pending = new ArrayDeque<>();
        for (int id = 0; id < rows; id++) {
            byte[] value = new byte[ROW_BYTES];
            random.nextBytes(value);
            pending.add(session.executeAsync(inserts.get(countCopies(id) - 1)
                    .bind(id, ByteBuffer.wrap(value))
                    .setConsistencyLevel(ConsistencyLevel.ALL)
                    .setTimeout(Duration.ofMinutes(1))));
            if (pending.size() == CONCURRENT_WRITES) {
                pending.remove().toCompletableFuture().join();
            }
        }
        pending.forEach(write -> write.toCompletableFuture().join());
        source.addresses().forEach(node -> TestJmx.invokeOperation(node, "forceKeyspaceFlush", "seed", new String[0]));
    }

    /** Creates a keyspace with three old replicas, whose table {@code t} has the rows. */
    void createKeyspace(String keyspace) throws IOException {
        changeSchema("CREATE KEYSPACE " + keyspace
                + " WITH replication = {'class': 'NetworkTopologyStrategy', 'dc_old': 3}");
        createTable(keyspace + ".t");
        for (int copies = 1; copies <= 3; copies++) {
            for (int owner = 0; owner < 3; owner++) {
                for (int copy = 0; copy < copies; copy++) {
                    linkFiles(
                            findDirectory(owner, "seed", "t" + copies),
                            findDirectory((owner + copy) % 3, keyspace, "t"),
                            10 * copies + owner);
                }
            }
        }
        source.addresses().forEach(node -> TestJmx.invokeOperation(node, "loadNewSSTables", keyspace, "t"));
    }

    /** Lists the rows that exactly a quorum has, and as many of those that every replica has. */
    List<Integer> sampleIdsOfAQuorum() {
        return IntStream.range(0, rows)
                .filter(id -> id % STRIDE == 1 || id % STRIDE == 2)
                .boxed()
                .toList();
    }

    static Path findStorage(LabNode node) {
        return new LabNodeDirectory(node.configurationDirectory().resolve("..")).data();
    }

    private static int countCopies(int id) {
        return Math.min(3, id % STRIDE + 1);
    }

    /** The prefix keeps the generations of different directories apart. */
    private static void linkFiles(Path from, Path to, int prefix) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(from, "*-big-*")) {
            for (Path file : files) {
                Files.createLink(
                        to.resolve(file.getFileName().toString().replaceFirst("-", "-" + prefix + "00")), file);
            }
        }
    }

    private Path findDirectory(int node, String keyspace, String table) throws IOException {
        try (DirectoryStream<Path> directories = Files.newDirectoryStream(
                findStorage(source.nodes().get(node)).resolve("data/" + keyspace), table + "-*")) {
            return directories.iterator().next();
        }
    }

    private void createTable(String table) {
        changeSchema(
                "CREATE TABLE " + table
                        + " (id int PRIMARY KEY, v blob) WITH compaction = {'class': 'SizeTieredCompactionStrategy', 'enabled': 'false'}");
    }

    private void changeSchema(String statement) {
        rig.clusterConnections().connectToAnyNode().executeSchemaChange(statement);
        rig.awaitSchemaAgreement(Duration.ofMinutes(3));
    }
}
