package io.convoy.lab.cassandraclients;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import io.convoy.common.base.ByteSize;
import io.convoy.lab.files.LabException;
import io.convoy.lab.files.LabWaits;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Fills keyspaces with incompressible data, so that a migration has something to stream. */
public final class DataLoader {

    private static final int MAX_IN_FLIGHT = 48;
    private static final int MAX_ATTEMPTS = 5;

    private final DataLoadSpec spec;
    private final Consumer<LoadProgress> listener;
    private final AtomicLong rows = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();
    private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

    private DataLoader(DataLoadSpec spec, Consumer<LoadProgress> listener) {
        this.spec = spec;
        this.listener = listener;
    }

    /**
     * Creates the keyspaces, each with a table named {@code data}, and fills them. The listener is called each time
     * another percent of the rows has been written.
     */
    public static void load(CqlClientConfig operator, DataLoadSpec spec, Consumer<LoadProgress> listener) {
        DataLoader loader = new DataLoader(spec, listener);
        try (CqlSession session = operator.connect(CqlClientConfig.SCHEMA_TIMEOUT)) {
            for (KeyspaceLayout keyspace : spec.keyspaces()) {
                loader.loadKeyspace(session, keyspace);
            }
        }
    }

    private void loadKeyspace(CqlSession session, KeyspaceLayout keyspace) {
        session.execute(keyspace.createStatement());
        session.execute("CREATE TABLE IF NOT EXISTS " + keyspace.name()
                + ".data (id bigint PRIMARY KEY, payload blob) WITH compression = {'enabled': false}");
        LabWaits.waitUntil(CqlClientConfig.SCHEMA_TIMEOUT, () -> LocalSchemaAgreement.isReached(session));
        PreparedStatement insert =
                session.prepare("INSERT INTO " + keyspace.name() + ".data (id, payload) VALUES (?, ?)");
        for (long id = 0; id < spec.countRowsOf(keyspace); id++) {
            inFlight.acquireUninterruptibly();
            insertRow(session, insert, keyspace, id, 1);
            throwIfFailed();
        }
        inFlight.acquireUninterruptibly(MAX_IN_FLIGHT);
        inFlight.release(MAX_IN_FLIGHT);
        throwIfFailed();
    }

    private void insertRow(
            CqlSession session, PreparedStatement insert, KeyspaceLayout keyspace, long id, int attempt) {
        session.executeAsync(insert.bind(id, generatePayload(id))
                        .setConsistencyLevel(ConsistencyLevel.LOCAL_QUORUM)
                        .setIdempotent(true))
                .whenComplete((result, error) -> {
                    if (error != null && attempt < MAX_ATTEMPTS) {
                        insertRow(session, insert, keyspace, id, attempt + 1);
                    } else {
                        recordResult(keyspace, error);
                    }
                });
    }

    private void recordResult(KeyspaceLayout keyspace, @Nullable Throwable error) {
        inFlight.release();
        if (error != null) {
            failure.compareAndSet(null, error);
            return;
        }
        long totalRows = spec.totalRows();
        long loadedRows = rows.incrementAndGet();
        long writtenBytes = bytes.addAndGet((long) DataLoadSpec.ROW_BYTES * keyspace.totalReplicas());
        if (loadedRows * 100 / totalRows > (loadedRows - 1) * 100 / totalRows) {
            listener.accept(new LoadProgress(keyspace.name(), loadedRows, totalRows, new ByteSize(writtenBytes)));
        }
    }

    private void throwIfFailed() {
        Throwable firstFailure = failure.get();
        if (firstFailure != null) {
            throw new LabException(
                    "Loading stopped after " + rows.get() + " rows: " + firstFailure.getMessage(), firstFailure);
        }
    }

    private static ByteBuffer generatePayload(long id) {
        byte[] payload = new byte[DataLoadSpec.ROW_BYTES];
        new SplittableRandom(id).nextBytes(payload);
        return ByteBuffer.wrap(payload);
    }
}
