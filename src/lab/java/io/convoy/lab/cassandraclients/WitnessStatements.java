package io.convoy.lab.cassandraclients;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.Statement;
import com.datastax.oss.driver.api.core.metadata.Node;
import io.convoy.lab.servers.CassandraJmxOperations;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The table and one session's prepared statements for a {@link CassandraWitness}, the test client that writes numbered
 * rows during a migration and reads them back to detect data loss. All statements are idempotent.
 */
final class WitnessStatements {

    /**
     * The number of consecutive rows in one partition (bucket). It is small, so that the test client soon moves on to
     * the next partition and the replicas of a finished one can be compared.
     */
    public static final int ROWS_PER_BUCKET = 50;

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
    static void createSchema(CqlSession adminSession, KeyspaceLayout keyspace) {
        adminSession.execute(keyspace.createStatement());
        adminSession.execute("CREATE TABLE IF NOT EXISTS " + keyspace.name()
                + ".rows (bucket int, number int, payload text, PRIMARY KEY (bucket, number))");
        // Before Cassandra 4.1, a statement grants only one permission.
        for (String permission : List.of("SELECT", "MODIFY")) {
            adminSession.execute(
                    "GRANT " + permission + " ON KEYSPACE " + keyspace.name() + " TO " + LabAccounts.APPLICATION);
        }
    }

    /**
     * Derives a row's content from its number, so that a reader can verify it. The multiplier only scrambles the
     * number.
     */
    static String payloadOf(int number) {
        return "row " + number + " was here " + Integer.toHexString(number * 0x9E3779B9);
    }

    CompletionStage<AsyncResultSet> writeRow(int number) {
        return executeAtLocalQuorum(insert.bind(number / ROWS_PER_BUCKET, number, payloadOf(number)));
    }

    /** Reads a row and completes with true if it exists with the expected payload. */
    CompletionStage<Boolean> readRow(int number) {
        return executeAtLocalQuorum(readOne.bind(number / ROWS_PER_BUCKET, number))
                .thenApply(result -> isPayloadOf(number, result.one()));
    }

    private static boolean isPayloadOf(int number, @Nullable Row row) {
        return row != null && payloadOf(number).equals(row.getString("payload"));
    }

    private CompletionStage<AsyncResultSet> executeAtLocalQuorum(BoundStatement statement) {
        return session.executeAsync(
                statement.setConsistencyLevel(ConsistencyLevel.LOCAL_QUORUM).setIdempotent(true));
    }

    /**
     * Returns the numbers of the rows in one partition (bucket) that have the expected payload when read at {@code
     * LOCAL_QUORUM}.
     */
    BitSet readPresentRows(int bucket) {
        return readPresentRows(bucketStatement(bucket, ConsistencyLevel.LOCAL_QUORUM));
    }

    /**
     * Returns the numbers of the intact rows in one partition (bucket), read at {@code LOCAL_ONE} with the given node
     * as coordinator. The result reflects that node's own data only if it is a replica and its snitch prefers it to the
     * other replicas.
     */
    private BitSet readPresentRowsOn(Node node, int bucket) {
        return readPresentRows(
                bucketStatement(bucket, ConsistencyLevel.LOCAL_ONE).setNode(node));
    }

    private BoundStatement bucketStatement(int bucket, ConsistencyLevel consistency) {
        return readBucket.bind(bucket).setConsistencyLevel(consistency).setIdempotent(true);
    }

    private BitSet readPresentRows(Statement<?> statement) {
        BitSet numbers = new BitSet();
        for (Row row : session.execute(statement)) {
            int number = row.getInt("number");
            numbers.set(number, isPayloadOf(number, row));
        }
        return numbers;
    }

    /** Counts the acknowledged rows that each given node lacks. Nodes that the driver does not know are omitted. */
    Map<String, Long> countMissingByNode(BitSet acknowledged, Collection<String> addresses) {
        Map<String, Long> missing = new TreeMap<>();
        for (Node node : session.getMetadata().getNodes().values()) {
            String address = addressOf(node);
            if (addresses.contains(address)) {
                RowVerification verification = new CassandraJmxOperations(address)
                        .withStaticReplicaOrder(() ->
                                RowVerification.verifyRows(acknowledged, bucket -> readPresentRowsOn(node, bucket)));
                missing.put(address, verification.lost() + verification.unreadable());
            }
        }
        return missing;
    }

    private static String addressOf(Node node) {
        return node.getBroadcastRpcAddress()
                .map(address -> address.getAddress().getHostAddress())
                .orElse("");
    }
}
