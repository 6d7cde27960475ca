package io.convoy.lab.cassandraclients;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.convoy.lab.files.LabWaits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Creates and verifies Cassandra test tables that a careless migration would damage silently: {@code bank.accounts}
 * with a materialized view and an index, and {@code stale.receipts} with stale replicas. The table {@code bank.claims}
 * is for a test client's lightweight transactions.
 */
public final class BankTables {

    public static final int STALE_ROWS = 300;
    /**
     * The number of rows in {@code bank.accounts} that the test client keeps updating. The table has twice as many, so
     * half of its rows never change.
     */
    static final int ACCOUNTS = 100;
    /** The number of distinct values in the column {@code branch}, on which the index and the view are built. */
    static final int BRANCHES = 7;

    private static final Duration VIEW_TIMEOUT = Duration.ofMinutes(1);
    private static final List<String> SCHEMA = List.of(
            "CREATE TABLE bank.claims (id int PRIMARY KEY, owner text)",
            "CREATE TABLE bank.accounts (id int PRIMARY KEY, branch int)",
            "CREATE INDEX ON bank.accounts (branch)",
            "CREATE MATERIALIZED VIEW bank.by_branch AS SELECT * FROM bank.accounts WHERE branch IS NOT NULL AND id IS NOT NULL PRIMARY KEY (branch, id)",
            "CREATE TABLE stale.receipts (id int PRIMARY KEY) WITH read_repair = 'NONE'",
            "GRANT ALL ON ALL KEYSPACES TO " + LabAccounts.APPLICATION);

    private BankTables() {}

    /**
     * Creates and fills the test tables in a datacenter of three nodes. The table {@code stale.receipts} is written
     * with replication factor 2, which is then raised to 3 without a repair, so each of its rows is on only two of its
     * three replicas.
     */
    public static void create(CqlClientConfig operator) {
        String datacenter = operator.localDatacenter();
        try (CqlSession session = operator.connect(CqlClientConfig.SCHEMA_TIMEOUT)) {
            session.execute(KeyspaceLayout.inDatacenter("bank", datacenter, 3).createStatement());
            session.execute(KeyspaceLayout.inDatacenter("stale", datacenter, 2).createStatement());
            SCHEMA.forEach(session::execute);
            for (int id = 0; id < STALE_ROWS; id++) {
                session.execute(localQuorumStatement("INSERT INTO stale.receipts (id) VALUES (?)", id));
            }
            for (int id = 0; id < 2 * ACCOUNTS; id++) {
                session.execute(localQuorumStatement(
                        "INSERT INTO bank.accounts (id, branch) VALUES (?, ?)", id, id % BRANCHES));
            }
            session.execute("ALTER KEYSPACE stale WITH replication = "
                    + KeyspaceLayout.inDatacenter("stale", datacenter, 3).replicationClause());
        }
    }

    static SimpleStatement localQuorumStatement(String cql, Object... values) {
        return SimpleStatement.newInstance(cql, values)
                .setConsistencyLevel(DefaultConsistencyLevel.LOCAL_QUORUM)
                .setSerialConsistencyLevel(DefaultConsistencyLevel.LOCAL_SERIAL);
    }

    /**
     * Describes missing rows and inconsistent indexes or views in one datacenter. Call this only after all writes have
     * stopped.
     */
    public static List<String> findDamage(CqlClientConfig clientConfig) {
        try (CqlSession session = clientConfig.connect()) {
            Set<String> accounts = readAccounts(session, "accounts");
            Set<String> indexedAccounts = new HashSet<>();
            IntStream.range(0, BRANCHES)
                    .forEach(branch ->
                            indexedAccounts.addAll(readAccounts(session, "accounts WHERE branch = " + branch)));
            int receipts = session.execute(localQuorumStatement("SELECT id FROM stale.receipts"))
                    .all()
                    .size();
            List<String> problems = new ArrayList<>();
            if (receipts != STALE_ROWS || accounts.size() != 2 * ACCOUNTS) {
                problems.add("a quorum finds only " + receipts + " receipts and " + accounts.size() + " accounts");
            }
            if (!indexedAccounts.equals(accounts)) {
                problems.add("the index of bank.accounts finds other rows than its table has");
            }
            // A materialized view is updated shortly after its base table.
            if (!LabWaits.waitUntil(
                    VIEW_TIMEOUT, () -> readAccounts(session, "by_branch").equals(accounts))) {
                problems.add("the view bank.by_branch has other rows than its table");
            }
            return problems;
        }
    }

    private static Set<String> readAccounts(CqlSession session, String fromClause) {
        return Set.copyOf(session.execute(localQuorumStatement("SELECT id, branch FROM bank." + fromClause))
                .map(row -> row.getInt(0) + " " + row.getInt(1))
                .all());
    }
}
