package io.convoy.cassandra.link;

import static com.datastax.oss.driver.api.core.DefaultConsistencyLevel.LOCAL_QUORUM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import io.convoy.cassandra.preflight.MoveRig;
import io.convoy.cassandra.ring.Ring;
import io.convoy.cassandra.ring.SchemaAgreement;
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
public record MovedTables(MoveRig rig, LabCluster source) {

    public static final List<String> KEYSPACES = List.of("stale", "bulk", "dropped", "truncated");
    public static final int STALE_ROWS = 1_000;
    public static final int BULK_ROWS = 6_000;
    public static final int ROWS_IN_FILES = 3_000;

    private static final int FILES = 3;
    private static final int AT_ONCE = 32;

    public void make() {
        for (String keyspace : KEYSPACES) {
            make(keyspace, 3);
        }
        rig.link().connectToAnyNode().executeSchemaChange("GRANT ALL ON ALL KEYSPACES TO application");
        write("bulk", 0, BULK_ROWS, 4_096);
        writeFiles("dropped");
        writeFiles("truncated");
    }

    /** Creates a keyspace with the given replication factor and its table. */
    public void make(String keyspace, int replicas) {
        rig.link()
                .connectToAnyNode()
                .executeSchemaChange("CREATE KEYSPACE " + keyspace + " WITH replication = {'class': 'NetworkTopologyStrategy', '"
                        + TestLab.SOURCE.datacenter() + "': " + replicas + "}");
        make(keyspace);
    }

    /**
     * Creates the keyspace's table and waits for schema agreement, because a node that does not know the table would
     * reject writes to it.
     */
    public void make(String keyspace) {
        rig.link()
                .connectToAnyNode()
                .executeSchemaChange("CREATE TABLE " + keyspace + ".t (id int PRIMARY KEY, v blob)"
                        + " WITH read_repair = 'NONE' AND compression = {'enabled': false}");
        SchemaAgreement agreement = new SchemaAgreement(rig.links());
        await().atMost(Duration.ofMinutes(1)).until(() -> agreement
                .findDisagreement(rig.link(), Ring.read(rig.link().connectToAnyNode()))
                .isEmpty());
    }

    public void drop() {
        KEYSPACES.forEach(keyspace -> rig.link().connectToAnyNode().executeSchemaChange("DROP KEYSPACE IF EXISTS " + keyspace));
    }

    public void loseWritesOnTheThirdNode(List<String> keyspaces) {
        setHints(false);
        LabNode third = source.nodes().get(2);
        third.stop();
        keyspaces.forEach(keyspace -> write(keyspace, 0, STALE_ROWS, 8));
        source.startNode(third);
        assertThat(rig.ownIds(keyspaces.get(0) + ".t", third.address())).isEmpty();
    }

    public void setHints(boolean enabled) {
        Ring.read(rig.link().connectToAnyNode())
                .addresses()
                .forEach(address -> TestJmx.set(address, "StorageProxy", "HintedHandoffEnabled", enabled));
    }

    /**
     * Writes several SSTables on each node. One is not enough, because a file that is already being streamed outlives
     * its table.
     */
    public void writeFiles(String keyspace) {
        int each = ROWS_IN_FILES / FILES;
        for (int file = 0; file < FILES; file++) {
            write(keyspace, file * each, (file + 1) * each, 4_096);
            source.addresses().forEach(address -> flush(address, keyspace));
        }
    }

    private void flush(String address, String keyspace) {
        rig.link()
                .jmxNode(address)
                .call(beans -> beans.invoke(
                        new ObjectName("org.apache.cassandra.db:type=StorageService"),
                        "forceKeyspaceFlush",
                        new Object[] {keyspace, new String[] {"t"}},
                        new String[] {String.class.getName(), String[].class.getName()}));
    }

    private static void write(String keyspace, int from, int to, int size) {
        Random random = new Random(1);
        try (CqlSession session = TestCql.open(TestLab.operator())) {
            PreparedStatement insert = session.prepare("INSERT INTO " + keyspace + ".t (id, v) VALUES (?, ?)");
            List<CompletionStage<?>> open = new ArrayList<>();
            for (int id = from; id < to; id++) {
                byte[] value = new byte[size];
                random.nextBytes(value);
                open.add(session.executeAsync(
                        insert.bind(id, ByteBuffer.wrap(value)).setConsistencyLevel(LOCAL_QUORUM)));
                if (open.size() == AT_ONCE) {
                    join(open);
                    open.clear();
                }
            }
            join(open);
        }
    }

    private static void join(List<CompletionStage<?>> writes) {
        writes.forEach(write -> write.toCompletableFuture().join());
    }
}
