package io.convoy.migration.execution.run;

import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.RunCode;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A property of a cluster whose value neither the plan nor the steps executed so far explain. Such differences are
 * called drift.
 *
 * @param subject the object that differs, for example {@code keyspace orders}
 * @param found the actual value
 * @param expected the value according to the plan
 */
public record Difference(String subject, String found, String expected) {

    private static final int MAX_LISTED = 5;

    /**
     * Returns whether both differences have the same subject and actual value. The expected value is ignored, because
     * it changes as the run advances.
     */
    boolean isSameAs(Difference other) {
        return subject.equals(other.subject) && found.equals(other.found);
    }

    public Condition toCondition() {
        return RunCode.CLUSTER_DRIFTED.toCondition(subject, "The cluster was changed outside this run: " + this);
    }

    public boolean isAmong(Collection<Difference> others) {
        return others.stream().anyMatch(this::isSameAs);
    }

    /** Returns a message for the operator that lists the differences and the possible responses. */
    public static String describeDrift(List<Difference> differences) {
        String listed =
                differences.stream().limit(MAX_LISTED).map(Difference::toString).collect(Collectors.joining("; "));
        String overflowText =
                differences.size() > MAX_LISTED ? "; and " + (differences.size() - MAX_LISTED) + " more" : "";
        return "The cluster was changed outside this run: " + listed + overflowText
                + ". convoy amend proposes an amendment, or says why there is none. Otherwise change it back and retry, or retry to continue with the cluster as it is now";
    }

    @Override
    public String toString() {
        return subject + " is " + found + ", expected " + expected;
    }
}
