package io.convoy;

import static org.junit.jupiter.api.Assumptions.abort;

import io.convoy.lab.files.LoopbackAddresses;

/** Skips the tests that this machine cannot run. With {@code -Dconvoy.tests.require-all}, as in CI, they fail instead. */
public final class Prerequisites {

    private Prerequisites() {}

    /** Skips the test where 127.0.0.1 is the only loopback address, as on macOS. */
    public static void requireLoopbackRange() {
        if (!LoopbackAddresses.hasWholeRange()) {
            skipForLackOf("all addresses of 127.0.0.0/8");
        }
    }

    public static void skipForLackOf(String prerequisite) {
        if (Boolean.getBoolean("convoy.tests.require-all")) {
            throw new AssertionError("This test may not be skipped, and needs " + prerequisite);
        }
        String reason = "A test is skipped because it needs " + prerequisite;
        BuildConsole.println(reason);
        abort(reason);
    }
}
