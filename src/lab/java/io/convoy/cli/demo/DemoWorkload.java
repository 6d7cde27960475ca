package io.convoy.cli.demo;

import java.util.List;
import java.util.Optional;

/** The clients that use a cluster throughout its migration and report afterwards how it affected them. */
interface DemoWorkload extends AutoCloseable {

    /**
     * Tells the clients that the migration has entered a new phase, such as the cutover. Their latency and errors are
     * reported separately for each phase.
     */
    void startPhase(String name);

    /** Switches the clients to the new nodes' addresses, as their owners would at the cutover. */
    void cutOver();

    /** Switches the clients back to the old nodes, before a rollback removes the new ones. */
    void cutBack();

    /** Stops the clients, reads back everything that they wrote, and returns the result. */
    WorkloadResult verifyAndReport(boolean rolledBack);

    /**
     * Closes the clients' connections. It is also called before clients that use lightweight transactions switch
     * datacenters, because they must not run in both at once.
     */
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
