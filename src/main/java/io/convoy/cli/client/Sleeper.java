package io.convoy.cli.client;

import java.time.Duration;

/** Sleeps between the polls of a waiting command, turning an interrupt into an unchecked exception. */
public final class Sleeper {

    private Sleeper() {}

    public static void sleep(Duration duration) {
        try {
            Thread.sleep(duration.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting", e);
        }
    }
}
