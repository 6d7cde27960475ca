package io.convoy.execution.engine;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/**
 * Keeps rules and the beginnings of steps from passing each other unseen: without it a step could begin in a transaction that
 * read the holds just before one more was committed.
 *
 * <p>Whoever changes a rule comes before everybody who asks for it later. It has its place in the order of locks that
 * {@code docs/development.md} gives.
 */
@ApplicationScoped
public class AdmissionLocks {

    /** An arbitrary advisory lock key that nothing else in this database uses. */
    private static final long RULES_LOCK_KEY = 0x636f6e766f79L;

    private static final long POINT_OF_NO_RETURN_LOCK_KEY = RULES_LOCK_KEY + 1;

    private final DataSource dataSource;

    AdmissionLocks(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    /**
     * Waits for steps that are starting, and blocks new ones until the transaction ends. Call this before writing a
     * hold or the program.
     */
    @Transactional(TxType.MANDATORY)
    public void lockRulesForWrite() {
        acquireAdvisoryLock("pg_advisory_xact_lock", RULES_LOCK_KEY);
    }

    /** Waits for rule changes that are being committed. Call this before reading the rules for a step or a run. */
    @Transactional(TxType.MANDATORY)
    public void lockRulesForRead() {
        acquireAdvisoryLock("pg_advisory_xact_lock_shared", RULES_LOCK_KEY);
    }

    /**
     * Makes runs pass their points of no return one at a time. Call this before counting the runs that have passed
     * theirs.
     */
    @Transactional(TxType.MANDATORY)
    public void lockPointOfNoReturn() {
        acquireAdvisoryLock("pg_advisory_xact_lock", POINT_OF_NO_RETURN_LOCK_KEY);
    }

    private void acquireAdvisoryLock(String function, long key) {
        try (Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("select " + function + "(" + key + ")");
        } catch (SQLException e) {
            throw new IllegalStateException(
                    "The advisory lock that serialises holds with the start of steps could not be acquired", e);
        }
    }
}
