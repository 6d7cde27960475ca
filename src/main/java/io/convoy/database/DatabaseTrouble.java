package io.convoy.database;

import java.sql.SQLException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What Convoy's own database could not do, through no fault of what it was asked: no room, no connection, nobody who writes.
 * Nothing that Convoy does to a cluster goes through JDBC. It is told to the operator by whoever observes it as an event.
 */
public record DatabaseTrouble(SQLException cause) {

    /**
     * The beginnings of SQLSTATE: the connection, a server that only reads, a transaction that was idle too long, a rollback that others brought about, what is used up,
     * an operator, the system, and what the server has no word for, such as a file that may grow no further.
     */
    private static final List<String> STATES = List.of("08", "25006", "25P03", "40", "53", "57", "58", "XX");

    private static final String DATA_EXCEPTION = "22";

    /** The one that brought the failure about, if any did. */
    public static Optional<DatabaseTrouble> in(Throwable failure) {
        return find(failure, DatabaseTrouble::isTrouble).map(DatabaseTrouble::new);
    }

    /** Whether the database has no place for something that it was given: a time beyond its own, a text with U+0000. */
    public static boolean isUnstorable(Throwable failure) {
        return find(failure, sql -> String.valueOf(sql.getSQLState()).startsWith(DATA_EXCEPTION))
                .isPresent();
    }

    private static Optional<SQLException> find(Throwable failure, Predicate<SQLException> wanted) {
        return find(failure, wanted, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    /** A transaction manager keeps what its resources threw as suppressed. */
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

    /** One without a state is the pool's, which has waited for a connection in vain. */
    private static boolean isTrouble(SQLException failure) {
        String state = failure.getSQLState();
        return state == null || STATES.stream().anyMatch(state::startsWith);
    }

    /** In the database's own words; what follows them is where in the server it happened, and a hint. */
    public String reason() {
        return String.valueOf(cause.getMessage()).lines().findFirst().orElse("");
    }
}
