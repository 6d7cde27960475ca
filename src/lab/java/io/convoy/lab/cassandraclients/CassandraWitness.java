package io.convoy.lab.cassandraclients;

import com.datastax.oss.driver.api.core.CqlSession;
import io.convoy.lab.files.Pause;
import io.convoy.lab.witness.AcknowledgedRows;
import io.convoy.lab.witness.ErrorTally;
import io.convoy.lab.witness.PhaseTimes;
import io.convoy.lab.witness.Phases;
import io.convoy.lab.witness.WitnessReport;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A lab client that writes numbered rows and reads them back throughout a migration, at {@code LOCAL_QUORUM} and with
 * an unprivileged role. At the end it reports whether every acknowledged row still exists.
 */
public final class CassandraWitness implements AutoCloseable {

    public static final String KEYSPACE = "witness";

    private static final int IN_FLIGHT = 512;
    private static final long TICK_MILLIS = 5;

    private final SwitchableClient<WitnessStatements> client;
    private final int perSecond;
    private final AcknowledgedRows rows = new AcknowledgedRows();
    private final ErrorTally errors = new ErrorTally();
    private final AtomicLong missedReads = new AtomicLong();
    private final Phases phases = new Phases();
    private final Semaphore inFlight = new Semaphore(IN_FLIGHT);
    private final Thread worker = new Thread(this::work, "witness");
    private volatile boolean stopped;

    private CassandraWitness(ClientRoute route, int perSecond) {
        this.client = new SwitchableClient<>(route, session -> new WitnessStatements(session, KEYSPACE));
        this.perSecond = perSecond;
        worker.setDaemon(true);
    }

    /** Creates the witness's keyspace and table and grants the application role access to them. */
    public static void createSchema(ClientRoute operator, Map<String, Integer> replicationFactors) {
        try (CqlSession session = operator.connect(ClientRoute.SCHEMA_LIMIT)) {
            WitnessStatements.createSchema(session, new KeyspaceLayout.NetworkTopology(KEYSPACE, replicationFactors));
        }
    }

    /**
     * Starts a witness on a background thread.
     *
     * @param writesPerSecond the write rate; every write is followed by one read
     */
    public static CassandraWitness start(ClientRoute route, int perSecond) {
        CassandraWitness witness = new CassandraWitness(route, perSecond);
        witness.worker.start();
        return witness;
    }

    /** Starts a new named phase. Latencies are reported per phase. */
    public void phase(String name) {
        phases.begin(name);
    }

    /**
     * Switches this client to another datacenter, as a redeployment of an application would, and returns when the
     * switch is complete.
     */
    public void cutOver(ClientRoute route) {
        client.cutOver(route);
    }

    public long acknowledged() {
        return rows.count();
    }

    /** Returns the numbers of the rows that the cluster has acknowledged so far. */
    public BitSet acknowledgedRows() {
        return rows.copy();
    }

    public long errors() {
        return errors.count();
    }

    public long missedReads() {
        return missedReads.get();
    }

    private void work() {
        long begin = System.nanoTime();
        int next = 0;
        while (!stopped) {
            long due = (System.nanoTime() - begin) * perSecond / TimeUnit.SECONDS.toNanos(1);
            while (next < due && !stopped) {
                write(next++);
                rows.any().ifPresent(number -> read((int) number));
            }
            Pause.millis(TICK_MILLIS);
        }
    }

    private void write(int number) {
        send(statements -> statements.write(number).thenAccept(done -> rows.add(number)));
    }

    private void read(int number) {
        send(statements -> statements.read(number).thenAccept(this::noteMissed));
    }

    private void noteMissed(boolean present) {
        if (!present) {
            missedReads.incrementAndGet();
        }
    }

    private void send(Function<WitnessStatements, CompletionStage<Void>> request) {
        inFlight.acquireUninterruptibly();
        PhaseTimes during = phases.current();
        long begin = System.nanoTime();
        client.use(request).whenComplete((done, failure) -> ended(during, System.nanoTime() - begin, failure));
    }

    private void ended(PhaseTimes during, long nanos, @Nullable Throwable failure) {
        inFlight.release();
        if (failure == null) {
            during.took(nanos);
        } else {
            during.failed(nanos);
            errors.add(
                    failure instanceof CompletionException && failure.getCause() != null
                            ? failure.getCause()
                            : failure);
        }
    }

    /**
     * Counts, for each contact point, how many of the given rows are missing from that node's own replica. The witness
     * keeps running.
     */
    public Map<String, Long> countMissingByNode(ClientRoute route, BitSet acknowledged) {
        try (CqlSession session = route.connect()) {
            WitnessStatements reader = new WitnessStatements(session, KEYSPACE);
            return reader.missingByNode(acknowledged, route.contactPoints());
        }
    }

    /** Stops the workload and waits for requests in flight. */
    public void stop() {
        stopped = true;
        try {
            worker.join();
            if (inFlight.tryAcquire(IN_FLIGHT, 30, TimeUnit.SECONDS)) {
                // Release the permits so that a second call to stop() does not block.
                inFlight.release(IN_FLIGHT);
            }
        } catch (InterruptedException e) {
            throw Pause.interrupted(e);
        }
    }

    /** Stops the workload and verifies every acknowledged row through the current datacenter. */
    public WitnessReport report() {
        return report(List.of());
    }

    /**
     * Stops the workload and verifies every acknowledged row, first through the current datacenter and then on each
     * given node at {@code LOCAL_ONE}. If every node holds every row, the second pass reveals gaps that a quorum read
     * hides.
     */
    public WitnessReport report(Collection<String> nodeAddresses) {
        if (!stopped) {
            stop();
        }
        BitSet acknowledged = rows.copy();
        FinalReading reading = FinalReading.of(acknowledged, bucket -> client.use(reader -> reader.present(bucket)));
        Map<String, Long> missingByNode = client.use(reader -> reader.missingByNode(acknowledged, nodeAddresses));
        List<WitnessReport.Phase> times = phases.reports();
        double slowest =
                times.stream().mapToDouble(WitnessReport.Phase::maxMillis).max().orElse(0);
        return new WitnessReport(
                rows.count(),
                reading.lost(),
                reading.unreadable(),
                missedReads.get(),
                errors.count(),
                errors.messages(),
                slowest,
                times,
                missingByNode);
    }

    @Override
    public void close() {
        stop();
        client.close();
    }
}
