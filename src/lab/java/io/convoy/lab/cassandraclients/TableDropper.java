package io.convoy.lab.cassandraclients;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import com.datastax.oss.driver.api.core.servererrors.UnauthorizedException;
import io.convoy.lab.files.LabWaits;
import io.convoy.lab.witness.ErrorTally;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Simulates a nightly batch job. With an unprivileged role, it repeatedly creates a table {@code scratch_<n>}, inserts
 * some rows and drops the table. It asks a {@code SchemaPermitSource} for permission before each drop and also before
 * each create, because both write to the permission tables in {@code system_auth}.
 */
public final class TableDropper implements AutoCloseable {

    public static final String KEYSPACE = "scratch";

    private static final Logger LOG = Logger.getLogger(TableDropper.class);
    private static final int ROWS_PER_TABLE = 20;
    private static final int MAX_TABLES = 3;
    private static final Duration AGREEMENT_TIMEOUT = Duration.ofSeconds(30);

    private final SwitchableClient<CqlSession> client;
    private final SchemaPermitSource permitSource;
    private final Duration pause;
    private final Deque<String> tables = new ArrayDeque<>();
    private final AtomicLong created = new AtomicLong();

    private final AtomicLong dropped = new AtomicLong();
    /** The number of schema changes that were postponed because no permit was granted. */
    private final AtomicLong deferred = new AtomicLong();
    /** The drops that Cassandra rejected because of a guardrail or a missing permission. */
    private final ErrorTally refusals = new ErrorTally();

    private final ErrorTally errors = new ErrorTally();
    private final CountDownLatch stopSignal = new CountDownLatch(1);
    private final ReentrantLock roundLock = new ReentrantLock(true);
    private int nextTableNumber;

    private final Thread worker = new Thread(this::runUntilStopped, "table-dropper");

    private TableDropper(CqlClientConfig clientConfig, SchemaPermitSource permitSource, Duration pause) {
        this.client = new SwitchableClient<>(clientConfig, KEYSPACE, session -> session);
        this.permitSource = permitSource;
        this.pause = pause;
        worker.setDaemon(true);
    }

    /** Creates the job's keyspace and lets the application role create and drop its own tables there. */
    public static void createSchema(CqlClientConfig operator, KeyspaceLayout keyspace) {
        try (CqlSession session = operator.connect(CqlClientConfig.SCHEMA_TIMEOUT)) {
            session.execute(keyspace.createStatement());
            // Before Cassandra 4.1, a statement grants only one permission.
            for (String permission : List.of("CREATE", "SELECT", "MODIFY")) {
                session.execute(
                        "GRANT " + permission + " ON KEYSPACE " + keyspace.name() + " TO " + LabAccounts.APPLICATION);
            }
        }
    }

    /** Starts the job in the keyspace {@link #KEYSPACE}, pausing after each table. */
    public static TableDropper start(CqlClientConfig clientConfig, SchemaPermitSource permitSource, Duration pause) {
        TableDropper dropper = new TableDropper(clientConfig, permitSource, pause);
        dropper.worker.start();
        return dropper;
    }

    public void cutOver(CqlClientConfig clientConfig) {
        client.cutOver(clientConfig);
    }

    /** Waits for the job's requests in flight, and keeps the job idle while the action runs. */
    public void pauseDuring(Runnable action) {
        roundLock.lock();
        try {
            action.run();
        } finally {
            roundLock.unlock();
        }
    }

    public DropReport report() {
        return new DropReport(
                created.get(),
                dropped.get(),
                deferred.get(),
                refusals.count(),
                errors.count(),
                Stream.concat(refusals.messages().stream(), errors.messages().stream())
                        .toList());
    }

    private void runUntilStopped() {
        while (stopSignal.getCount() > 0) {
            roundLock.lock();
            try {
                createTable();
                dropOldestTable();
            } catch (DriverException e) {
                LOG.warnf("A schema change of the job failed: %s", e.getMessage());
                errors.add(e);
            } finally {
                roundLock.unlock();
            }
            pauseUnlessStopped();
        }
    }

    private void pauseUnlessStopped() {
        try {
            if (stopSignal.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            stopSignal.countDown();
            Thread.currentThread().interrupt();
        }
    }

    private void createTable() {
        if (tables.size() >= MAX_TABLES) {
            return;
        }
        // Every attempt uses a new name. Cassandra creates a table in one write and grants its creator the right to
        // drop it in a second. If only the second write fails, a retry with the same name would find the table existing
        // and would never grant that right.
        String table = "scratch_" + nextTableNumber++;
        if (!runIfPermitted(
                table,
                () -> executeStatement(
                        "CREATE TABLE %s.%s (id int PRIMARY KEY, note text)".formatted(KEYSPACE, table), false))) {
            return;
        }
        created.incrementAndGet();
        tables.add(table);
        LabWaits.waitUntil(AGREEMENT_TIMEOUT, () -> client.withPrepared(LocalSchemaAgreement::isReached));
        for (int row = 0; row < ROWS_PER_TABLE; row++) {
            executeStatement(
                    "INSERT INTO %s.%s (id, note) VALUES (%d, 'intermediate result')".formatted(KEYSPACE, table, row),
                    true);
        }
    }

    private void dropOldestTable() {
        if (tables.isEmpty()) {
            return;
        }
        String table = tables.element();
        runIfPermitted(table, () -> dropTable(table));
    }

    private boolean runIfPermitted(String table, Runnable change) {
        Optional<SchemaPermitSource.SchemaPermit> permit = permitSource.requestPermit(KEYSPACE, table);
        if (permit.isEmpty()) {
            deferred.incrementAndGet();
            return false;
        }
        try {
            change.run();
            return true;
        } finally {
            permit.get().close();
        }
    }

    private void dropTable(String table) {
        try {
            executeStatement("DROP TABLE IF EXISTS %s.%s".formatted(KEYSPACE, table), true);
            dropped.incrementAndGet();
            tables.remove();
        } catch (InvalidQueryException e) {
            if (!String.valueOf(e.getMessage()).startsWith("Guardrail")) {
                throw e;
            }
            refusals.add(e);
        } catch (UnauthorizedException e) {
            refusals.add(e);
        }
    }

    private void executeStatement(String statement, boolean idempotent) {
        SimpleStatement statementWithTimeout = SimpleStatement.newInstance(statement)
                .setTimeout(CqlClientConfig.SCHEMA_TIMEOUT)
                .setIdempotent(idempotent);
        client.withPrepared(session -> session.execute(statementWithTimeout));
    }

    /** Stops the job after the request in flight. */
    public void stop() {
        stopSignal.countDown();
        try {
            worker.join(TimeUnit.SECONDS.toMillis(60));
        } catch (InterruptedException e) {
            throw LabWaits.restoreInterruptAndWrap(e);
        }
    }

    @Override
    public void close() {
        stop();
        client.close();
    }
}
