package io.convoy.cassandra.link;

/** Thrown when a node was reached but rejected the request. */
public final class NodeRefusedException extends RuntimeException {

    private final String objection;

    NodeRefusedException(String address, String objection, Throwable cause) {
        super(address + " refused: " + objection, cause);
        this.objection = objection;
    }

    /** Returns Cassandra's own error message. */
    public String objection() {
        return objection;
    }
}
