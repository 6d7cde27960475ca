package io.convoy.cli.server;

import io.convoy.migration.execution.scheduler.SharedSessionCheck;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.commons.lang3.exception.ExceptionUtils;

/** Turns a startup failure into one line that says why the server did not start and what to do. */
public final class StartFailure {

    private StartFailure() {}

    public static String describe(Throwable failure) {
        List<Throwable> causes = listCauses(failure);
        return "Convoy did not start: "
                + findDatabaseCause(causes)
                        .map(e -> "its database cannot be used (" + firstLine(e) + "): " + suggestDatabaseRemedy(e))
                        .or(() -> findExplainedCause(causes).map(StartFailure::firstLine))
                        .orElseGet(() -> firstLine(causes.get(0)));
    }

    /**
     * Returns whether the failure has a message written for the operator. If it has none, the caller should print the
     * stack trace.
     */
    public static boolean isExplained(Throwable failure) {
        List<Throwable> causes = listCauses(failure);
        return findDatabaseCause(causes).isPresent()
                || findExplainedCause(causes).isPresent();
    }

    /** A prepared statement is a duplicate (42P05) or is missing (26000) only if the connection has changed its session. */
    private static String suggestDatabaseRemedy(Throwable cause) {
        return cause instanceof SQLException failure
                        && String.valueOf(failure.getSQLState()).matches("42P05|26000")
                ? "a pooler such as PgBouncer shares its sessions. " + SharedSessionCheck.REMEDY
                : "see QUARKUS_DATASOURCE_JDBC_URL, _USERNAME and _PASSWORD";
    }

    /** Returns the failure and its causes, innermost first. */
    private static List<Throwable> listCauses(Throwable failure) {
        List<Throwable> causes = ExceptionUtils.getThrowableList(failure);
        Collections.reverse(causes);
        return causes;
    }

    private static Optional<Throwable> findDatabaseCause(List<Throwable> causes) {
        return causes.stream().filter(SQLException.class::isInstance).findFirst();
    }

    /** Returns the innermost exception of a type that Convoy's own checks throw with a message for the operator. */
    private static Optional<Throwable> findExplainedCause(List<Throwable> causes) {
        return causes.stream()
                .filter(cause -> cause instanceof IllegalStateException
                        || cause instanceof IllegalArgumentException
                        || cause instanceof UncheckedIOException)
                .filter(StartFailure::hasOwnMessage)
                .findFirst();
    }

    private static boolean hasOwnMessage(Throwable throwable) {
        return throwable.getMessage() != null && !throwable.getMessage().equals(String.valueOf(throwable.getCause()));
    }

    private static String firstLine(Throwable throwable) {
        String message = throwable.getMessage();
        return message == null || message.isBlank()
                ? throwable.getClass().getSimpleName()
                : message.lines().findFirst().orElse(message);
    }
}
