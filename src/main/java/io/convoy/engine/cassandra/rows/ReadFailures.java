package io.convoy.engine.cassandra.rows;

import com.datastax.oss.driver.api.core.servererrors.ReadFailureException;
import io.convoy.engine.cassandra.connection.UnreachableException;
import java.util.stream.Collectors;

/** Interprets the reasons that replicas give for a failed read. The driver's message omits them, and 3.11 sends none. */
final class ReadFailures {

    /** The code of {@code READ_TOO_MANY_TOMBSTONES} in version 5 of the native protocol. */
    private static final int TOO_MANY_TOMBSTONES = 1;

    private ReadFailures() {}

    static String describe(UnreachableException failure) {
        if (!(failure.getCause() instanceof ReadFailureException read)) {
            return String.valueOf(failure.getMessage());
        }
        String replicas = read.getReasonMap().entrySet().stream()
                .map(replica -> replica.getKey().getHostAddress() + " reports "
                        + (replica.getValue() == TOO_MANY_TOMBSTONES
                                ? "too many tombstones"
                                : "failure code " + replica.getValue()))
                .sorted()
                .collect(Collectors.joining(", "));
        return failure.getMessage() + ". "
                + (replicas.isEmpty()
                        ? "The replicas' logs have the cause, which is often too many tombstones"
                        : replicas);
    }
}
