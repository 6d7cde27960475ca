package io.convoy.kafka.model;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** A reason why a Kafka migration cannot be planned or cannot continue, with the remedy. */
public record Objection(String reason, String remedy) {

    private static final int MOST_NAMES = 5;

    /** Joins the first five items with commas and adds the number of omitted items. */
    public static String names(Collection<?> named) {
        String first = named.stream().limit(MOST_NAMES).map(Object::toString).collect(Collectors.joining(", "));
        int more = named.size() - MOST_NAMES;
        return more > 0 ? first + " and " + more + " more" : first;
    }

    /** Joins several blockers into one sentence, each followed by its remedy. */
    public static String sentence(List<Objection> objections) {
        return objections.stream()
                .map(objection -> objection.reason() + " (" + objection.remedy() + ")")
                .collect(Collectors.joining("; "));
    }

    @Override
    public String toString() {
        return reason + ". " + remedy;
    }
}
