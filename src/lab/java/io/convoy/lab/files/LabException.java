package io.convoy.lab.files;

/**
 * Thrown when an operation on the lab (the local servers for tests and the demo) fails, for example because a port is
 * in use, a server died during startup or a jar is missing.
 */
public final class LabException extends RuntimeException {

    public LabException(String message) {
        super(message);
    }

    public LabException(String message, Throwable cause) {
        super(message, cause);
    }
}
