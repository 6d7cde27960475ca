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
public class HoldFence {

    /** Any numbers that nobody else locks in this database. */
    private static final long RULES = 0x636f6e766f79L;

    private static final long RETURN = RULES + 1;

    private final DataSource database;

    HoldFence(DataSource database) {
        this.database = database;
    }

    /**
     * Called before a hold or the program is written: waits for steps that are beginning, and lets none begin until that is
     * committed.
     */
    @Transactional(TxType.MANDATORY)
    public void beforeRule() {
        lock("pg_advisory_xact_lock", RULES);
    }

    /** Called before the rules are read for a step or a run: waits for those that are being committed. */
    @Transactional(TxType.MANDATORY)
    public void beforeBeginning() {
        lock("pg_advisory_xact_lock_shared", RULES);
    }

    /** Called before those are counted that have passed their point of no return: one run after the other passes it. */
    @Transactional(TxType.MANDATORY)
    public void beforeReturn() {
        lock("pg_advisory_xact_lock", RETURN);
    }

    private void lock(String function, long key) {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("select " + function + "(" + key + ")");
        } catch (SQLException e) {
            throw new IllegalStateException("The lock between holds and steps failed", e);
        }
    }
}
