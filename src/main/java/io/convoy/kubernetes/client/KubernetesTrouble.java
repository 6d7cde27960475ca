package io.convoy.kubernetes.client;

/**
 * Thrown when a Kubernetes cluster does not respond, does not accept Convoy's login, or rejects a request. The message
 * names the cluster and the cause.
 */
public final class KubernetesTrouble extends RuntimeException {

    private final boolean refused;

    /**
     * Creates the exception.
     *
     * @param permanent whether the request was rejected, so that a retry will not help
     */
    public KubernetesTrouble(String message, boolean refused) {
        super(message);
        this.refused = refused;
    }

    /** Returns whether a retry would fail in the same way. */
    public boolean isRefusal() {
        return refused;
    }
}
