package io.convoy.execution.run;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * One item of drift: a property of a cluster that neither the plan nor the steps so far explain.
 *
 * @param subject the object that differs, for example {@code keyspace orders}
 * @param found the actual value
 * @param expected the value according to the plan
 */
public record Difference(String subject, String found, String expected) {

    private static final int MOST_SHOWN = 5;

    /**
     * Returns whether both differences have the same subject and actual value. The expected value is ignored, because
     * it changes as the run advances.
     */
    boolean isSameAs(Difference other) {
        return subject.equals(other.subject) && found.equals(other.found);
    }

    public boolean isAmong(Collection<Difference> others) {
        return others.stream().anyMatch(this::isSameAs);
    }

    /** Returns a message for the operator that lists the differences and the possible responses. */
    public static String words(List<Difference> differences) {
        String named =
                differences.stream().limit(MOST_SHOWN).map(Difference::toString).collect(Collectors.joining("; "));
        String more = differences.size() > MOST_SHOWN ? "; and " + (differences.size() - MOST_SHOWN) + " more" : "";
        return "The cluster was changed outside this run: " + named + more
                + ". Change it back and retry, retry to continue with the cluster as it is now, or roll back";
    }

    @Override
    public String toString() {
        return subject + " is " + found + ", expected " + expected;
    }
}
