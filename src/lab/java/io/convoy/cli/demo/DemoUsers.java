package io.convoy.cli.demo;

import java.util.List;
import java.util.Optional;

/** Those who use a cluster all through its move, and can tell in the end how they fared. */
interface DemoUsers extends AutoCloseable {

    /** Tells them what goes on, so that they time their requests by phase. */
    void phase(String name);

    /** What the owners of the clients do when they are asked to: deploy them with the new addresses. */
    void cutOver();

    /** The way back, before the new nodes go away. */
    void cutBack();

    /** Stops them and has them read everything again. */
    Verdict verdict(boolean rolledBack);

    /** Ends their connections. Those who use lightweight transactions are asked to before they cut over, or back. */
    @Override
    void close();

    /**
     * How they fared.
     *
     * @param evidence a few lines for people
     * @param details every number, for whoever wants to know more
     * @param fault what was lost or failed, in one sentence; empty where nothing was
     */
    record Verdict(List<String> evidence, String details, Optional<String> fault) {

        public Verdict {
            evidence = List.copyOf(evidence);
        }
    }
}
