package io.convoy.nodestatus;

import jakarta.inject.Singleton;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/**
 * Stores the results of concurrent probes together: while one transaction is being written, the next results queue up and
 * then share the next one. A lone result is written at once.
 */
@Singleton
class ProbeResultWriter {

    private final ClusterStatusCache cache;
    private final Queue<ProbeResult> pending = new ConcurrentLinkedQueue<>();

    ProbeResultWriter(ClusterStatusCache cache) {
        this.cache = cache;
    }

    /**
     * Returns when the result's transaction has ended. If that fails, only the thread that wrote it gets the exception.
     * Two results of one cluster must not be written at the same time.
     */
    void write(ProbeResult result) {
        pending.add(result);
        synchronized (this) {
            if (pending.contains(result)) {
                cache.writeThrough(Stream.generate(pending::poll)
                        .takeWhile(Objects::nonNull)
                        .toList());
            }
        }
    }
}
