package io.convoy.lab.cassandraclients;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.loadbalancing.NodeDistance;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import com.datastax.oss.driver.api.core.servererrors.UnauthorizedException;
import io.convoy.lab.files.Pause;
import io.convoy.lab.witness.ErrorTally;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Simulates a nightly batch job. With an unprivileged role, it repeatedly creates a table {@code scratch_<n>}, inserts
 * some rows and drops the table. It requests a permit before each create and drop, because both write to the permission
 * tables.
 */
public final class TableDropper implements AutoCloseable {

    public static final String KEYSPACE = "scratch";

    private static final int ROWS = 20;
    private static final int TABLES_AT_ONCE = 3;
    private static final Duration LONGEST_AGREEMENT = Duration.ofSeconds(30);

    private final SwitchableClient<CqlSession> client;
    private final DropPermission permission;
    private final Duration pause;
    private final Deque<String> tables = new ArrayDeque<>();
    private final AtomicLong created = new AtomicLong();

    private final AtomicLong done = new AtomicLong();
    private final AtomicLong deferred = new AtomicLong();
    private final ErrorTally refusals = new ErrorTally();
    private final ErrorTally errors = new ErrorTally();
    private final CountDownLatch stop = new CountDownLatch(1);
    private int tried;

    private final Thread worker = new Thread(this::work, "table-dropper");

    private TableDropper(ClientRoute route, DropPermission permission, Duration pause) {
        this.client = new SwitchableClient<>(route, session -> session);
        this.permission = permission;
        this.pause = pause;
        worker.setDaemon(true);
    }

    /** Creates the job's keyspace and lets the application role create and drop its own tables there. */
    public static void createSchema(ClientRoute operator, KeyspaceLayout keyspace) {
        try (CqlSession session = operator.connect(ClientRoute.SCHEMA_LIMIT)) {
            session.execute(keyspace.createStatement());
            session.execute(
                    "GRANT CREATE, SELECT, MODIFY ON KEYSPACE " + keyspace.name() + " TO " + LabAccounts.APPLICATION);
        }
    }

    /** Starts the job in the keyspace {@link #KEYSPACE}, pausing after each table. */
    public static TableDropper start(ClientRoute route, DropPermission permission, Duration pause) {
        TableDropper dropper = new TableDropper(route, permission, pause);
        dropper.worker.start();
        return dropper;
    }

    public void cutOver(ClientRoute route) {
        client.cutOver(route);
    }

    public DropReport report() {
        return new DropReport(
                created.get(),
                done.get(),
                deferred.get(),
                refusals.count(),
                errors.count(),
                Stream.concat(refusals.messages().stream(), errors.messages().stream())
                        .toList());
    }

    private void work() {
        while (stop.getCount() > 0) {
            try {
                createTable();
                dropOldest();
            } catch (DriverException e) {
                errors.add(e);
            }
            waitForNext();
        }
    }

    private void waitForNext() {
        try {
            if (stop.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            stop.countDown();
            Thread.currentThread().interrupt();
        }
    }

    private void createTable() {
        if (tables.size() >= TABLES_AT_ONCE) {
            return;
        }
        // Every attempt uses a new name. Cassandra grants the creator the right to drop a table in a second write. If
        // that write fails, the table exists, and a retry with the same name would neither create nor grant anything.
        String table = "scratch_" + tried++;
        if (!runIfPermitted(
                table,
                () -> execute(
                        "CREATE TABLE %s.%s (id int PRIMARY KEY, note text)".formatted(KEYSPACE, table), false))) {
            return;
        }
        created.incrementAndGet();
        tables.add(table);
        awaitAgreement();
        for (int row = 0; row < ROWS; row++) {
            execute(
                    "INSERT INTO %s.%s (id, note) VALUES (%d, 'intermediate result')".formatted(KEYSPACE, table, row),
                    true);
        }
    }

    /**
     * Waits until all local nodes have the same schema, because a node that does not know a table yet rejects its rows.
     * The driver's own check asks only one node, which may be out of date too.
     */
    private void awaitAgreement() {
        Pause.until(LONGEST_AGREEMENT, () -> client.use(TableDropper::agree));
    }

    private static boolean agree(CqlSession session) {
        SimpleStatement version =
                SimpleStatement.newInstance("SELECT schema_version FROM system.local WHERE key = 'local'");
        return session.getMetadata().getNodes().values().stream()
                        .filter(node -> node.getDistance() == NodeDistance.LOCAL && node.getOpenConnections() > 0)
                        .flatMap(node -> session.execute(version.setNode(node)).all().stream())
                        .map(row -> row.getUuid(0))
                        .distinct()
                        .count()
                <= 1;
    }

    private void dropOldest() {
        if (tables.isEmpty()) {
            return;
        }
        String table = tables.element();
        runIfPermitted(table, () -> drop(table));
    }

    private boolean runIfPermitted(String table, Runnable change) {
        Optional<DropPermission.Lease> lease = permission.ask(KEYSPACE, table);
        if (lease.isEmpty()) {
            deferred.incrementAndGet();
            return false;
        }
        try {
            change.run();
            return true;
        } finally {
            lease.get().close();
        }
    }

    private void drop(String table) {
        try {
            execute("DROP TABLE IF EXISTS %s.%s".formatted(KEYSPACE, table), true);
            done.incrementAndGet();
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

    private void execute(String statement, boolean idempotent) {
        SimpleStatement patient = SimpleStatement.newInstance(statement)
                .setTimeout(ClientRoute.SCHEMA_LIMIT)
                .setIdempotent(idempotent);
        client.use(session -> session.execute(patient));
    }

    /** Stops the job after the request in flight. */
    public void stop() {
        stop.countDown();
        try {
            worker.join(TimeUnit.SECONDS.toMillis(60));
        } catch (InterruptedException e) {
            throw Pause.interrupted(e);
        }
    }

    @Override
    public void close() {
        stop();
        client.close();
    }
}
