package io.convoy.lab.cassandraclients;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import io.convoy.lab.files.Pause;
import io.convoy.lab.witness.AcknowledgedRows;
import io.convoy.lab.witness.ErrorTally;
import java.util.BitSet;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A lab workload that uses lightweight transactions. It claims consecutive numbers and tries to claim earlier ones
 * again, which must never succeed. It also keeps changing the branch of half of the accounts, which moves their rows in
 * a materialized view.
 */
public final class BankClient {

    private static final String CLAIM = "INSERT INTO bank.claims (id, owner) VALUES (?, ?) IF NOT EXISTS";
    private static final long APART_MILLIS = 300;

    private final AcknowledgedRows claims = new AcknowledgedRows();
    private final ErrorTally errors = new ErrorTally();
    private final AtomicInteger next = new AtomicInteger();
    private volatile boolean stopped;
    private CompletableFuture<Void> work = CompletableFuture.completedFuture(null);

    /** Starts the workload and returns after its first transaction. */
    public void start(ClientRoute route) {
        CqlSession session = route.connect();
        stopped = false;
        turn(session);
        work = CompletableFuture.runAsync(() -> work(session), task -> new Thread(task, "bank").start());
    }

    private void work(CqlSession session) {
        try (session) {
            while (!stopped) {
                turn(session);
                Pause.millis(APART_MILLIS);
            }
        }
    }

    private void turn(CqlSession session) {
        int number = next.getAndIncrement();
        try {
            if (session.execute(BankTables.local(CLAIM, number, "first")).wasApplied()) {
                claims.add(number);
            }
            claims.any().ifPresent(taken -> session.execute(BankTables.local(CLAIM, (int) taken, "second")));
            session.execute(BankTables.local(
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
        work.join();
    }

    public long acknowledged() {
        return claims.count();
    }

    /** Stops the workload and describes lost claims or failed requests. The result is empty if there were none. */
    public Optional<String> fault(ClientRoute route) {
        stop();
        BitSet lost = claims.copy();
        try (CqlSession session = route.connect()) {
            session.execute(BankTables.local("SELECT id, owner FROM bank.claims")).all().stream()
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
