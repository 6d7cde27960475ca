package io.convoy.cli.demo;

import java.util.List;
import java.util.Optional;

/** The clients that use a cluster throughout its migration and report afterwards how it affected them. */
interface DemoWorkload extends AutoCloseable {

    /** Starts a new phase, so that the clients' requests are measured for each phase. */
    void startPhase(String name);

    /** Switches the clients to the new nodes' addresses, as their owners would at the cutover. */
    void cutOver();

    /** Switches the clients back to the old nodes, before a rollback removes the new ones. */
    void cutBack();

    /** Stops the clients, reads back everything that they wrote, and returns the result. */
    WorkloadResult verifyAndReport(boolean rolledBack);

    /** Closes the clients' connections. Clients with lightweight transactions are also closed before each switch. */
    @Override
    void close();

    /**
     * The result of verifying a workload.
     *
     * @param evidence a few summary lines for the user
     * @param details all measurements, for the report file
     * @param fault one sentence on what was lost or failed; empty if nothing was
     */
    record WorkloadResult(List<String> evidence, String details, Optional<String> fault) {

        public WorkloadResult {
            evidence = List.copyOf(evidence);
        }
    }
}
