package io.convoy.engine.cassandra.connection;

import static com.datastax.oss.driver.api.core.DefaultConsistencyLevel.LOCAL_QUORUM;
import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import io.convoy.engine.cassandra.preflight.CassandraRig;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.lab.cassandraclients.TestCql;
import io.convoy.lab.cassandraclients.TestJmx;
import io.convoy.lab.nodes.LabCluster;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestLab;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import javax.management.ObjectName;

/** Creates and fills the tables for tests of failures during a rebuild. Each keyspace has one table. */
public record RebuildTableFixture(CassandraRig rig, LabCluster source) {

    public static final List<String> KEYSPACES = List.of("stale", "bulk", "dropped", "truncated");
    public static final int STALE_ROWS = 1_000;
    public static final int BULK_ROWS = 6_000;
    public static final int ROWS_IN_FILES = 3_000;

    private static final int FILES = 3;
    private static final int CONCURRENT_WRITES = 32;

    public void createAll() {
        for (String keyspace : KEYSPACES) {
            createKeyspace(keyspace, 3);
        }
        rig.clusterConnections().connectToAnyNode().executeSchemaChange("GRANT ALL ON ALL KEYSPACES TO application");
        writeRows("bulk", 0, BULK_ROWS, 4_096);
        writeFiles("dropped");
        writeFiles("truncated");
    }

    /** Creates a keyspace with the given replication factor and its table. */
    public void createKeyspace(String keyspace, int replicas) {
        rig.clusterConnections()
                .connectToAnyNode()
                .executeSchemaChange(
                        "CREATE KEYSPACE " + keyspace + " WITH replication = {'class': 'NetworkTopologyStrategy', '"
                                + TestLab.SOURCE.datacenter() + "': " + replicas + "}");
        createTable(keyspace);
    }

    /**
     * Creates the keyspace's table and waits for schema agreement, because a node that does not know the table would
     * reject writes to it.
     */
    public void createTable(String keyspace) {
        rig.clusterConnections()
                .connectToAnyNode()
                .executeSchemaChange("CREATE TABLE " + keyspace + ".t (id int PRIMARY KEY, v blob)"
                        + " WITH read_repair = 'NONE' AND compression = {'enabled': false}");
        rig.awaitSchemaAgreement(Duration.ofMinutes(1));
    }

    public void dropKeyspaces() {
        KEYSPACES.forEach(keyspace ->
                rig.clusterConnections().connectToAnyNode().executeSchemaChange("DROP KEYSPACE IF EXISTS " + keyspace));
    }

    public void loseWritesOnTheThirdNode(List<String> keyspaces) {
        setHintedHandoff(false);
        LabNode thirdNode = source.nodes().get(2);
        TestJmx.flushSchema(thirdNode.address());
        thirdNode.stop();
        keyspaces.forEach(keyspace -> writeRows(keyspace, 0, STALE_ROWS, 8));
        source.startNode(thirdNode);
        assertThat(rig.readLocalIds(keyspaces.get(0) + ".t", thirdNode.address()))
                .isEmpty();
    }

    public void setHintedHandoff(boolean enabled) {
        Ring.read(rig.clusterConnections().connectToAnyNode())
                .addresses()
                .forEach(address -> TestJmx.setAttribute(address, "StorageProxy", "HintedHandoffEnabled", enabled));
    }

    /**
     * Writes several SSTables on each node. One is not enough, because a file that is already being streamed outlives
     * its table.
     */
    public void writeFiles(String keyspace) {
        int rowsPerFile = ROWS_IN_FILES / FILES;
        for (int file = 0; file < FILES; file++) {
            writeRows(keyspace, file * rowsPerFile, (file + 1) * rowsPerFile, 4_096);
            source.addresses().forEach(address -> flushTable(address, keyspace));
        }
    }

    private void flushTable(String address, String keyspace) {
        rig.clusterConnections()
                .jmxNode(address)
                .call(beans -> beans.invoke(
                        new ObjectName("org.apache.cassandra.db:type=StorageService"),
                        "forceKeyspaceFlush",
                        new Object[] {keyspace, new String[] {"t"}},
                        new String[] {String.class.getName(), String[].class.getName()}));
    }

    private static void writeRows(String keyspace, int firstId, int endId, int valueBytes) {
        Random random = new Random(1);
        try (CqlSession session = TestCql.openSession(TestLab.operatorClientConfig())) {
            PreparedStatement insert = session.prepare("INSERT INTO " + keyspace + ".t (id, v) VALUES (?, ?)");
            List<CompletionStage<?>> pendingWrites = new ArrayList<>();
            for (int id = firstId; id < endId; id++) {
                byte[] value = new byte[valueBytes];
                random.nextBytes(value);
                pendingWrites.add(session.executeAsync(
                        insert.bind(id, ByteBuffer.wrap(value)).setConsistencyLevel(LOCAL_QUORUM)));
                if (pendingWrites.size() == CONCURRENT_WRITES) {
                    awaitWrites(pendingWrites);
                    pendingWrites.clear();
                }
            }
            awaitWrites(pendingWrites);
        }
    }

    private static void awaitWrites(List<CompletionStage<?>> writes) {
        writes.forEach(write -> write.toCompletableFuture().join());
    }
}
