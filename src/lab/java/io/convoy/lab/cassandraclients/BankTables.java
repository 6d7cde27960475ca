package io.convoy.lab.cassandraclients;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.convoy.lab.files.Pause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Lab tables that a careless migration would damage silently: one with a materialized view and an index, and one with
 * stale replicas.
 */
public final class BankTables {

    public static final int STALE_ROWS = 300;
    static final int ACCOUNTS = 100;
    static final int BRANCHES = 7;

    private static final Duration VIEW_LIMIT = Duration.ofMinutes(1);
    private static final List<String> SCHEMA = List.of(
            "CREATE TABLE bank.claims (id int PRIMARY KEY, owner text)",
            "CREATE TABLE bank.accounts (id int PRIMARY KEY, branch int)",
            "CREATE INDEX ON bank.accounts (branch)",
            "CREATE MATERIALIZED VIEW bank.by_branch AS SELECT * FROM bank.accounts WHERE branch IS NOT NULL AND id IS NOT NULL PRIMARY KEY (branch, id)",
            "CREATE TABLE stale.receipts (id int PRIMARY KEY) WITH read_repair = 'NONE'",
            "GRANT ALL ON ALL KEYSPACES TO " + LabAccounts.APPLICATION);

    private BankTables() {}

    /**
     * Creates and fills the tables in a datacenter of three nodes. The receipts get their third replica after they are
     * written and are never repaired, so only a quorum holds each row.
     */
    public static void create(ClientRoute operator) {
        String datacenter = operator.localDatacenter();
        try (CqlSession session = operator.connect(ClientRoute.SCHEMA_LIMIT)) {
            session.execute(KeyspaceLayout.inDatacenter("bank", datacenter, 3).createStatement());
            session.execute(KeyspaceLayout.inDatacenter("stale", datacenter, 2).createStatement());
            SCHEMA.forEach(session::execute);
            for (int id = 0; id < STALE_ROWS; id++) {
                session.execute(local("INSERT INTO stale.receipts (id) VALUES (?)", id));
            }
            for (int id = 0; id < 2 * ACCOUNTS; id++) {
                session.execute(local("INSERT INTO bank.accounts (id, branch) VALUES (?, ?)", id, id % BRANCHES));
            }
            session.execute("ALTER KEYSPACE stale WITH replication = "
                    + KeyspaceLayout.inDatacenter("stale", datacenter, 3).replication());
        }
    }

    static SimpleStatement local(String cql, Object... values) {
        return SimpleStatement.newInstance(cql, values)
                .setConsistencyLevel(DefaultConsistencyLevel.LOCAL_QUORUM)
                .setSerialConsistencyLevel(DefaultConsistencyLevel.LOCAL_SERIAL);
    }

    /**
     * Describes missing rows and inconsistent indexes or views in one datacenter. Call this only after all writes have
     * stopped.
     */
    public static List<String> objections(ClientRoute route) {
        try (CqlSession session = route.connect()) {
            Set<String> accounts = accounts(session, "accounts");
            Set<String> indexed = new HashSet<>();
            IntStream.range(0, BRANCHES)
                    .forEach(branch -> indexed.addAll(accounts(session, "accounts WHERE branch = " + branch)));
            int receipts = session.execute(local("SELECT id FROM stale.receipts"))
                    .all()
                    .size();
            List<String> objections = new ArrayList<>();
            if (receipts != STALE_ROWS || accounts.size() != 2 * ACCOUNTS) {
                objections.add("a quorum finds only " + receipts + " receipts and " + accounts.size() + " accounts");
            }
            if (!indexed.equals(accounts)) {
                objections.add("the index of bank.accounts finds other rows than its table has");
            }
            // A materialized view is updated shortly after its base table.
            if (!Pause.until(VIEW_LIMIT, () -> accounts(session, "by_branch").equals(accounts))) {
                objections.add("the view bank.by_branch has other rows than its table");
            }
            return objections;
        }
    }

    private static Set<String> accounts(CqlSession session, String from) {
        return Set.copyOf(session.execute(local("SELECT id, branch FROM bank." + from))
                .map(row -> row.getInt(0) + " " + row.getInt(1))
                .all());
    }
}
