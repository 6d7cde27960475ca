package io.convoy.lab.kubernetes;

/** An API server's answer other than success. */
public final class KubernetesRefusal extends RuntimeException {

    private final int status;

    KubernetesRefusal(int status, String message) {
        super(message);
        this.status = status;
    }

    /** Of HTTP: 403, 404, 409, 422 … */
    public int status() {
        return status;
    }
}
