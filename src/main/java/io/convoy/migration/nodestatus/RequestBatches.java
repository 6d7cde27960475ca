package io.convoy.migration.nodestatus;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Collects the requests of many threads for one thread that serves them together. */
final class RequestBatches<T> {

    /** A steady stream of single requests causes at most 200 batches a second. */
    private static final long MIN_INTERVAL_NANOS = Duration.ofMillis(5).toNanos();

    /** A batch of this size does not wait for the interval. */
    private static final int FULL_SIZE = 8;

    private List<T> requests = new ArrayList<>();
    private long takenAt = System.nanoTime() - MIN_INTERVAL_NANOS;

    synchronized void add(T request) {
        requests.add(request);
        if (requests.size() == 1 || requests.size() == FULL_SIZE) {
            notifyAll();
        }
    }

    /** Returns the next batch, which is empty if no request arrives before the deadline, a {@link System#nanoTime}. */
    synchronized List<T> take(long deadline) throws InterruptedException {
        while (requests.size() < FULL_SIZE) {
            long remaining = (requests.isEmpty() ? deadline : takenAt + MIN_INTERVAL_NANOS) - System.nanoTime();
            if (remaining <= 0) {
                break;
            }
            TimeUnit.NANOSECONDS.timedWait(this, remaining);
        }
        return takeNow();
    }

    synchronized List<T> takeNow() {
        List<T> batch = requests;
        requests = new ArrayList<>();
        takenAt = System.nanoTime();
        return batch;
    }
}
