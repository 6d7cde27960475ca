package io.convoy.audit;

import io.convoy.database.DatabaseTrouble;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The values of the rows that could be read, and the errors of those that could not. One corrupt row never prevents
 * reading the others.
 */
public record Sifted<T>(List<T> read, List<Unreadable> unreadable) {

    public Sifted {
        read = List.copyOf(read);
        unreadable = List.copyOf(unreadable);
    }

    /**
     * Converts each row separately and collects the failures.
     *
     * @param kind what the rows hold, as in {@link Unreadable}
     * @param nameOf returns the name of a row; it must also work for an unreadable row
     */
    public static <R, T> Sifted<T> of(String kind, Stream<R> rows, Function<R, String> name, Function<R, T> reader) {
        List<T> read = new ArrayList<>();
        List<Unreadable> unreadable = new ArrayList<>();
        rows.forEach(row -> {
            try {
                read.add(reader.apply(row));
            } catch (RuntimeException e) {
                // A database outage is not the row's fault, so it is rethrown.
                if (DatabaseTrouble.in(e).isPresent()) {
                    throw e;
                }
                unreadable.add(new Unreadable(kind, name.apply(row), reason(e)));
            }
        });
        return new Sifted<>(read, unreadable);
    }

    private static String reason(RuntimeException e) {
        return String.valueOf(e.getMessage()).lines().findFirst().orElse("it cannot be read");
    }
}
