package io.convoy.lab.files;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Blocks the calling thread until a condition on the local test servers (the lab) holds. Only lab code may block like
 * this; the rest of Convoy schedules Quartz triggers instead.
 */
public final class LabWaits {

    private static final long POLL_INTERVAL_MILLIS = 200;

    private LabWaits() {}

    public static void sleepMillis(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw restoreInterruptAndWrap(e);
        }
    }

    /** Polls until the condition is true, and returns false if the timeout expires first. */
    public static boolean waitUntil(Duration timeout, BooleanSupplier condition) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                return false;
            }
            sleepMillis(POLL_INTERVAL_MILLIS);
        }
        return true;
    }

    public static LabException restoreInterruptAndWrap(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new LabException("Interrupted while waiting for the lab", e);
    }
}
