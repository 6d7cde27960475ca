package io.convoy.cassandra.link;

/** Thrown when a node, or every node of a cluster, cannot be reached or does not respond in time. */
public final class UnreachableException extends RuntimeException {

    private static final int MOST = 1_000;

    public UnreachableException(String message) {
        super(message);
    }

    public UnreachableException(String message, Throwable cause) {
        super(message + ": " + reason(cause), cause);
    }

    /** Truncates a message from a node. Such messages are stored at every poll and can be arbitrarily long. */
    public static String firstWords(String said) {
        return said.length() <= MOST ? said : said.substring(0, MOST) + "…";
    }

    /**
     * Returns the first line of the root cause's message. The wrapping exceptions of RMI and the driver only repeat the
     * address.
     */
    public static String reason(Throwable thrown) {
        Throwable innermost = thrown;
        while (innermost.getCause() != null && innermost.getCause() != innermost) {
            innermost = innermost.getCause();
        }
        String message = innermost.getMessage();
        return message == null
                ? innermost.getClass().getSimpleName()
                : firstWords(message.lines().findFirst().orElse(message));
    }
}
