package io.convoy.lab.cassandraclients;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.Statement;
import com.datastax.oss.driver.api.core.metadata.Node;
import io.convoy.lab.servers.CassandraControl;
import java.util.BitSet;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The table and the prepared statements of a {@link CassandraWitness} for one session. All statements are idempotent.
 */
final class WitnessStatements {

    /**
     * The number of rows in a partition. It is small, so that writes to a partition end quickly and its replicas can
     * then be compared.
     */
    public static final int ROWS_IN_BUCKET = 50;

    private final CqlSession session;
    private final PreparedStatement insert;
    private final PreparedStatement readOne;
    private final PreparedStatement readBucket;

    WitnessStatements(CqlSession session, String keyspace) {
        this.session = session;
        String table = keyspace + ".rows";
        this.insert = session.prepare("INSERT INTO " + table + " (bucket, number, payload) VALUES (?, ?, ?)");
        this.readOne = session.prepare("SELECT payload FROM " + table + " WHERE bucket = ? AND number = ?");
        this.readBucket = session.prepare("SELECT number, payload FROM " + table + " WHERE bucket = ?");
    }

    /**
     * Creates the keyspace and the table through a privileged session, and grants the application role access to them.
     */
    static void createSchema(CqlSession operator, KeyspaceLayout keyspace) {
        operator.execute(keyspace.createStatement());
        operator.execute("CREATE TABLE IF NOT EXISTS " + keyspace.name()
                + ".rows (bucket int, number int, payload text, PRIMARY KEY (bucket, number))");
        operator.execute("GRANT SELECT, MODIFY ON KEYSPACE " + keyspace.name() + " TO " + LabAccounts.APPLICATION);
    }

    static String payload(int number) {
        return "row " + number + " was here " + Integer.toHexString(number * 0x9E3779B9);
    }

    CompletionStage<AsyncResultSet> write(int number) {
        return send(insert.bind(number / ROWS_IN_BUCKET, number, payload(number)));
    }

    /** Reads a row and completes with true if it exists with the expected payload. */
    CompletionStage<Boolean> read(int number) {
        return send(readOne.bind(number / ROWS_IN_BUCKET, number))
                .thenApply(result -> isPayloadOf(number, result.one()));
    }

    private static boolean isPayloadOf(int number, @Nullable Row row) {
        return row != null && payload(number).equals(row.getString("payload"));
    }

    private CompletionStage<AsyncResultSet> send(BoundStatement statement) {
        return session.executeAsync(
                statement.setConsistencyLevel(ConsistencyLevel.LOCAL_QUORUM).setIdempotent(true));
    }

    /** Returns the numbers of a bucket's rows that are intact when read at {@code LOCAL_QUORUM}. */
    BitSet present(int bucket) {
        return present(bucketStatement(bucket, ConsistencyLevel.LOCAL_QUORUM));
    }

    /**
     * Returns the numbers of a bucket's rows that are intact on one node. The node answers from its own data only if it
     * is a replica and ranks itself first.
     */
    private BitSet presentOn(Node node, int bucket) {
        return present(bucketStatement(bucket, ConsistencyLevel.LOCAL_ONE).setNode(node));
    }

    private BoundStatement bucketStatement(int bucket, ConsistencyLevel consistency) {
        return readBucket.bind(bucket).setConsistencyLevel(consistency).setIdempotent(true);
    }

    private BitSet present(Statement<?> statement) {
        BitSet numbers = new BitSet();
        for (Row row : session.execute(statement)) {
            int number = row.getInt("number");
            numbers.set(number, isPayloadOf(number, row));
        }
        return numbers;
    }

    /** Counts the acknowledged rows that each given node lacks. Nodes that the driver does not know are omitted. */
    Map<String, Long> missingByNode(BitSet acknowledged, Collection<String> addresses) {
        Map<String, Long> missing = new TreeMap<>();
        for (Node node : session.getMetadata().getNodes().values()) {
            String address = address(node);
            if (addresses.contains(address)) {
                FinalReading reading = new CassandraControl(address)
                        .withStaticReplicaOrder(() -> FinalReading.of(acknowledged, bucket -> presentOn(node, bucket)));
                missing.put(address, reading.lost() + reading.unreadable());
            }
        }
        return missing;
    }

    private static String address(Node node) {
        return node.getBroadcastRpcAddress()
                .map(address -> address.getAddress().getHostAddress())
                .orElse("");
    }
}
