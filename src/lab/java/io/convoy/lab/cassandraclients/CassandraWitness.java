package io.convoy.lab.cassandraclients;

import com.datastax.oss.driver.api.core.CqlSession;
import io.convoy.lab.files.LabWaits;
import io.convoy.lab.witness.AcknowledgedRows;
import io.convoy.lab.witness.ErrorTally;
import io.convoy.lab.witness.PhaseLatencies;
import io.convoy.lab.witness.WitnessPhases;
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
 * A test client, called a witness, that writes numbered rows and reads them back throughout a migration, at {@code
 * LOCAL_QUORUM} and with an unprivileged role. At the end it reports whether every acknowledged row still exists.
 */
public final class CassandraWitness implements AutoCloseable {

    public static final String KEYSPACE = "witness";

    private static final int MAX_IN_FLIGHT = 512;

    /** The requests of one tick are sent together, because waking a server costs more than a request. */
    private static final long TICK_MILLIS = 250;

    private final SwitchableClient<WitnessStatements> client;
    private final String keyspace;
    private final int writesPerSecond;
    private final AcknowledgedRows rows = new AcknowledgedRows();
    private final ErrorTally errors = new ErrorTally();
    /** The number of reads during the migration that did not find an acknowledged row intact. */
    private final AtomicLong missedReads = new AtomicLong();

    private final WitnessPhases phases = new WitnessPhases();
    private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);
    private final Thread worker = new Thread(this::runUntilStopped, "witness");
    private volatile boolean stopped;

    private CassandraWitness(CqlClientConfig clientConfig, String keyspace, int writesPerSecond) {
        this.keyspace = keyspace;
        this.client =
                new SwitchableClient<>(clientConfig, keyspace, session -> new WitnessStatements(session, keyspace));
        this.writesPerSecond = writesPerSecond;
        worker.setDaemon(true);
    }

    /**
     * Creates the keyspace and the table to which this test client writes, and grants the application role access to
     * them.
     */
    public static void createSchema(CqlClientConfig operator, Map<String, Integer> replicationFactors) {
        createSchema(operator, KEYSPACE, replicationFactors);
    }

    /** Each further witness of a cluster needs a keyspace of its own. */
    public static void createSchema(
            CqlClientConfig operator, String keyspace, Map<String, Integer> replicationFactors) {
        try (CqlSession session = operator.connect(CqlClientConfig.SCHEMA_TIMEOUT)) {
            WitnessStatements.createSchema(session, new KeyspaceLayout.NetworkTopology(keyspace, replicationFactors));
        }
    }

    /**
     * Starts a client that writes and reads back numbered rows on a background thread.
     *
     * @param writesPerSecond the write rate; every write is followed by one read
     */
    public static CassandraWitness start(CqlClientConfig clientConfig, int writesPerSecond) {
        return start(clientConfig, KEYSPACE, writesPerSecond);
    }

    public static CassandraWitness start(CqlClientConfig clientConfig, String keyspace, int writesPerSecond) {
        CassandraWitness witness = new CassandraWitness(clientConfig, keyspace, writesPerSecond);
        witness.worker.start();
        return witness;
    }

    /** Starts a new named phase. Latencies are reported per phase. */
    public void beginPhase(String name) {
        phases.begin(name);
    }

    /**
     * Switches this client to another datacenter, as a redeployment of an application would, and returns when the
     * switch is complete.
     */
    public void cutOver(CqlClientConfig clientConfig) {
        client.cutOver(clientConfig);
    }

    public long acknowledgedCount() {
        return rows.count();
    }

    /** Returns the numbers of the rows that the cluster has acknowledged so far. */
    public BitSet acknowledgedRows() {
        return rows.toBitSet();
    }

    public long errorCount() {
        return errors.count();
    }

    public long missedReads() {
        return missedReads.get();
    }

    private void runUntilStopped() {
        long startNanos = System.nanoTime();
        int nextNumber = 0;
        while (!stopped) {
            long dueCount = (System.nanoTime() - startNanos) * writesPerSecond / TimeUnit.SECONDS.toNanos(1);
            while (nextNumber < dueCount && !stopped) {
                writeRow(nextNumber++);
                rows.pickRandom().ifPresent(number -> readRow((int) number));
            }
            LabWaits.sleepMillis(TICK_MILLIS);
        }
    }

    private void writeRow(int number) {
        sendRequest(statements -> statements.writeRow(number).thenAccept(result -> rows.add(number)));
    }

    private void readRow(int number) {
        sendRequest(statements -> statements.readRow(number).thenAccept(this::countIfMissed));
    }

    private void countIfMissed(boolean present) {
        if (!present) {
            missedReads.incrementAndGet();
        }
    }

    private void sendRequest(Function<WitnessStatements, CompletionStage<Void>> request) {
        inFlight.acquireUninterruptibly();
        PhaseLatencies phase = phases.current();
        long startNanos = System.nanoTime();
        client.withPrepared(request)
                .whenComplete((result, failure) -> recordResult(phase, System.nanoTime() - startNanos, failure));
    }

    private void recordResult(PhaseLatencies phase, long nanos, @Nullable Throwable failure) {
        inFlight.release();
        if (failure == null) {
            phase.recordLatency(nanos);
        } else {
            phase.recordFailure(nanos);
            errors.add(
                    failure instanceof CompletionException && failure.getCause() != null
                            ? failure.getCause()
                            : failure);
        }
    }

    /**
     * Counts, for each contact point, how many of the given rows are missing from that node's own replica. The
     * background writes and reads continue meanwhile.
     */
    public Map<String, Long> countMissingByNode(CqlClientConfig clientConfig, BitSet acknowledged) {
        try (CqlSession session = clientConfig.connect()) {
            WitnessStatements reader = new WitnessStatements(session, keyspace);
            return reader.countMissingByNode(acknowledged, clientConfig.contactPoints());
        }
    }

    /** Stops the workload and waits for requests in flight. */
    public void stop() {
        stopped = true;
        try {
            worker.join();
            if (inFlight.tryAcquire(MAX_IN_FLIGHT, 30, TimeUnit.SECONDS)) {
                // Release the permits so that a second call to stop() does not block.
                inFlight.release(MAX_IN_FLIGHT);
            }
        } catch (InterruptedException e) {
            throw LabWaits.restoreInterruptAndWrap(e);
        }
    }

    /** Stops the workload and verifies every acknowledged row through the current datacenter. */
    public WitnessReport stopAndReport() {
        return stopAndReport(List.of());
    }

    /**
     * Stops the workload and verifies every acknowledged row, first through the current datacenter and then on each
     * given node at {@code LOCAL_ONE}. If every node holds every row, the second pass reveals gaps that a quorum read
     * hides.
     */
    public WitnessReport stopAndReport(Collection<String> nodeAddresses) {
        if (!stopped) {
            stop();
        }
        BitSet acknowledged = rows.toBitSet();
        RowVerification verification = RowVerification.verifyRows(
                acknowledged, bucket -> client.withPrepared(reader -> reader.readPresentRows(bucket)));
        Map<String, Long> missingByNode =
                client.withPrepared(reader -> reader.countMissingByNode(acknowledged, nodeAddresses));
        List<WitnessReport.Phase> phaseReports = phases.reports();
        double slowestMillis = phaseReports.stream()
                .mapToDouble(WitnessReport.Phase::maxMillis)
                .max()
                .orElse(0);
        return new WitnessReport(
                rows.count(),
                verification.lost(),
                verification.unreadable(),
                missedReads.get(),
                errors.count(),
                errors.messages(),
                slowestMillis,
                phaseReports,
                missingByNode);
    }

    @Override
    public void close() {
        stop();
        client.close();
    }
}
