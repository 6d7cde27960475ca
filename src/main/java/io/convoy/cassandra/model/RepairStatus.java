package io.convoy.cassandra.model;

/**
 * The state of the full repair of one keyspace after a poll.
 *
 * @param fraction the share of the keyspace that has been repaired
 * @param detail a clause that describes the state; for a finished repair, its evidence
 */
public record RepairStatus(State state, double fraction, String detail) {

    public enum State {
        RUNNING,
        /** Only small commands are running, so the next poll should follow at once. */
        ENDING_SOON,
        /** Nothing is running, because the caller allowed nothing to start. */
        IDLE,
        WAITING,
        /** The repair has failed, and another attempt later may succeed. */
        FAILED,
        /** The repair has ended without success, and only an operator should start it again. */
        STOPPED,
        DONE
    }
}
