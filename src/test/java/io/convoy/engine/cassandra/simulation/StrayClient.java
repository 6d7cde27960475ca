package io.convoy.engine.cassandra.simulation;

/** A client of the first old datacenter that no owner has declared, so that it does not move at the cutover. */
enum StrayClient {
    /** It stays connected, and writes. */
    BUSY,
    /** It stays connected without a request, like a job between two executions. */
    IDLE,
    /** It crashes after each write and starts again, so no node lists its connection. */
    CRASHING;

    static final String NAME = "reports";
    static final String DATACENTER = "old1";
}
