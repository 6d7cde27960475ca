package io.convoy.lab.files;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Blocking waits for the lab's child processes. The rest of Convoy schedules triggers instead of blocking. */
public final class Pause {

    private static final long LOOK_AGAIN_MILLIS = 200;

    private Pause() {}

    public static void millis(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /** Polls until the condition is true, and returns false if the timeout expires first. */
    public static boolean until(Duration limit, BooleanSupplier condition) {
        long deadline = System.nanoTime() + limit.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                return false;
            }
            millis(LOOK_AGAIN_MILLIS);
        }
        return true;
    }

    public static LabException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new LabException("Interrupted while waiting for the lab", e);
    }
}
