package io.convoy.database;

import java.sql.SQLException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A failure of Convoy's own database that the statement did not cause, such as a full disk, a lost connection or a
 * read-only server. Convoy never reaches a cluster through JDBC, so a {@link SQLException} always concerns its own
 * database. The failure is fired as a CDI event, which {@link DatabaseOutageReporter} logs.
 */
public record DatabaseTrouble(SQLException cause) {

    /**
     * The beginnings of SQLSTATE: the connection, a server that only reads, a transaction that was idle too long, a rollback that others brought about, what is used up,
     * an operator, the system, and what the server has no word for, such as a file that may grow no further.
     */
    private static final List<String> STATES = List.of("08", "25006", "25P03", "40", "53", "57", "58", "XX");

    private static final String DATA_EXCEPTION = "22";

    /** Returns the database failure that caused the exception, if any. */
    public static Optional<DatabaseTrouble> in(Throwable failure) {
        return find(failure, DatabaseTrouble::isTrouble).map(DatabaseTrouble::new);
    }

    /**
     * Returns whether the database rejected a value that it cannot store, such as an out-of-range timestamp or a string
     * that contains U+0000.
     */
    public static boolean isUnstorable(Throwable failure) {
        return find(failure, sql -> String.valueOf(sql.getSQLState()).startsWith(DATA_EXCEPTION))
                .isPresent();
    }

    private static Optional<SQLException> find(Throwable failure, Predicate<SQLException> wanted) {
        return find(failure, wanted, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    /**
     * Searches causes and suppressed exceptions. The transaction manager attaches its resources' exceptions as
     * suppressed.
     */
    private static Optional<SQLException> find(Throwable failure, Predicate<SQLException> wanted, Set<Throwable> seen) {
        if (!seen.add(failure)) {
            return Optional.empty();
        }
        if (failure instanceof SQLException sql && wanted.test(sql)) {
            return Optional.of(sql);
        }
        Optional<SQLException> found =
                Optional.ofNullable(failure.getCause()).flatMap(next -> find(next, wanted, seen));
        for (Throwable suppressed : failure.getSuppressed()) {
            found = found.or(() -> find(suppressed, wanted, seen));
        }
        return found;
    }

    /**
     * Returns whether the SQLSTATE indicates a failure of the database. An exception without an SQLSTATE is a timeout
     * of the connection pool.
     */
    private static boolean isTrouble(SQLException failure) {
        String state = failure.getSQLState();
        return state == null || STATES.stream().anyMatch(state::startsWith);
    }

    /** Returns the first line of the database's message. The remaining lines hold only a source location and a hint. */
    public String reason() {
        return String.valueOf(cause.getMessage()).lines().findFirst().orElse("");
    }
}
