package io.convoy.cli.client;

import java.time.Duration;

/** Sleeps between the polls of a waiting command, turning an interrupt into an unchecked exception. */
public final class Patience {

    private Patience() {}

    public static void pause(Duration length) {
        try {
            Thread.sleep(length.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting", e);
        }
    }
}
