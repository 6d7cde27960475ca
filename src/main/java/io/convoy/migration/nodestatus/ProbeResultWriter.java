package io.convoy.migration.nodestatus;

import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/**
 * Stores the results of concurrent probes in batches (group commit). Results that arrive during one transaction are
 * queued and written together in the next. A result is written at once unless a transaction has just begun.
 */
@Singleton
class ProbeResultWriter {

    /** A round of probes of a whole fleet thus needs a few transactions, not one for each cluster. */
    private static final long MIN_INTERVAL_NANOS = Duration.ofMillis(100).toNanos();

    private record PendingResult(ProbeResult result, CompletableFuture<Void> written) {}

    private final ClusterStatusCache cache;
    private final List<PendingResult> pending = new ArrayList<>();
    private long nextWriteAt = System.nanoTime();

    ProbeResultWriter(ClusterStatusCache cache) {
        this.cache = cache;
    }

    /**
     * Blocks until the transaction that contains this result has ended. If the transaction fails, only the thread that
     * ran it gets the exception. Callers must not write two results of the same cluster concurrently.
     */
    void write(ProbeResult result) {
        PendingResult own = new PendingResult(result, new CompletableFuture<>());
        boolean isFirst;
        synchronized (pending) {
            isFirst = pending.isEmpty();
            pending.add(own);
        }
        if (isFirst) {
            writeBatch();
        }
        own.written().join();
    }

    private synchronized void writeBatch() {
        LockSupport.parkNanos(nextWriteAt - System.nanoTime());
        nextWriteAt = System.nanoTime() + MIN_INTERVAL_NANOS;
        List<PendingResult> batch;
        synchronized (pending) {
            batch = List.copyOf(pending);
            pending.clear();
        }
        try {
            cache.writeThrough(batch.stream().map(PendingResult::result).toList());
        } finally {
            batch.forEach(entry -> entry.written().complete(null));
        }
    }
}
