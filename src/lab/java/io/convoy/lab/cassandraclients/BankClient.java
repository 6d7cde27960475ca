package io.convoy.lab.cassandraclients;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import io.convoy.lab.files.LabWaits;
import io.convoy.lab.witness.AcknowledgedRows;
import io.convoy.lab.witness.ErrorTally;
import java.util.BitSet;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A test workload for lightweight transactions. It inserts consecutive numbers with {@code IF NOT EXISTS} and tries to
 * insert earlier ones again, which must never succeed. It also keeps updating the {@code branch} column in half of the
 * rows of {@code bank.accounts}, which moves these rows within a materialized view.
 */
public final class BankClient {

    /**
     * Claims a number for an owner. The initial insert of a number uses the owner {@code first}, and every later insert
     * of it uses {@code second} and must be rejected. A row with {@code second} therefore shows that the acknowledged
     * initial insert was lost.
     */
    private static final String CLAIM = "INSERT INTO bank.claims (id, owner) VALUES (?, ?) IF NOT EXISTS";

    private static final long PAUSE_MILLIS = 300;

    private final AcknowledgedRows claims = new AcknowledgedRows();
    private final ErrorTally errors = new ErrorTally();
    private final AtomicInteger nextNumber = new AtomicInteger();
    private volatile boolean stopped;
    private CompletableFuture<Void> worker = CompletableFuture.completedFuture(null);

    /** Starts the workload and returns after its first transaction. */
    public void start(CqlClientConfig clientConfig) {
        CqlSession session = clientConfig.connectTokenAware("bank");
        stopped = false;
        runIteration(session);
        worker = CompletableFuture.runAsync(() -> runUntilStopped(session), task -> new Thread(task, "bank").start());
    }

    private void runUntilStopped(CqlSession session) {
        try (session) {
            while (!stopped) {
                runIteration(session);
                LabWaits.sleepMillis(PAUSE_MILLIS);
            }
        }
    }

    private void runIteration(CqlSession session) {
        int number = nextNumber.getAndIncrement();
        try {
            if (session.execute(BankTables.localQuorumStatement(CLAIM, number, "first"))
                    .wasApplied()) {
                claims.add(number);
            }
            claims.pickRandom()
                    .ifPresent(claimedNumber ->
                            session.execute(BankTables.localQuorumStatement(CLAIM, (int) claimedNumber, "second")));
            session.execute(BankTables.localQuorumStatement(
                    "UPDATE bank.accounts SET branch = ? WHERE id = ?",
                    number % BankTables.BRANCHES,
                    number % BankTables.ACCOUNTS));
        } catch (DriverException e) {
            errors.add(e);
        }
    }

    /** Stops the workload and waits until its session is closed. */
    public void stop() {
        stopped = true;
        worker.join();
    }

    public long acknowledgedCount() {
        return claims.count();
    }

    /**
     * Stops the workload and describes any failed requests, or any acknowledged {@code IF NOT EXISTS} inserts that were
     * later lost or overwritten. The result is empty if there were none.
     */
    public Optional<String> stopAndFindFailure(CqlClientConfig clientConfig) {
        stop();
        BitSet lost = claims.toBitSet();
        try (CqlSession session = clientConfig.connect()) {
            session.execute(BankTables.localQuorumStatement("SELECT id, owner FROM bank.claims")).all().stream()
                    .filter(row -> "first".equals(row.getString(1)))
                    .forEach(row -> lost.clear(row.getInt(0)));
        }
        if (!lost.isEmpty()) {
            return Optional.of(lost.cardinality() + " acknowledged transactions were lost or won a second time");
        }
        return errors.count() == 0
                ? Optional.empty()
                : Optional.of(errors.count() + " requests failed: " + errors.messages());
    }
}
