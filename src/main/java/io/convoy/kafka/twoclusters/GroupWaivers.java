package io.convoy.kafka.twoclusters;

import io.convoy.execution.guard.StepObjections;
import io.convoy.execution.notes.StepObjection;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StepContext;
import io.convoy.kafka.model.Objection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Lets an operator leave consumer groups out of the steps that wait for them. */
public final class GroupWaivers {

    private static final String TYPE = "group";

    private GroupWaivers() {}

    public static StepObjection objectTo(String group, String detail) {
        return StepObjection.waivable(TYPE, group, detail);
    }

    static boolean isWaived(String group, StepContext context) {
        return StepObjections.isWaived(context, TYPE + ":" + group);
    }

    /**
     * Returns an outcome that waits for the groups that are not waived; empty if there are none.
     *
     * @param problemsByGroup the reason for waiting, by group name
     */
    static Optional<Outcome> raise(
            StepContext context, String summary, Map<String, String> lacks, Duration checkAgainAfter) {
        Map<String, String> standing = withoutWaived(lacks, context);
        List<StepObjection> objections = standing.entrySet().stream()
                .map(group -> objectTo(group.getKey(), group.getValue()))
                .toList();
        return StepObjections.raise(context, summary + ": " + describe(standing), objections, checkAgainAfter);
    }

    static Map<String, String> withoutWaived(Map<String, String> lacks, StepContext context) {
        Map<String, String> standing = new TreeMap<>(lacks);
        standing.keySet().removeIf(group -> isWaived(group, context));
        return standing;
    }

    static String describe(Map<String, String> lacks) {
        return Objection.names(new TreeMap<>(lacks)
                .entrySet().stream()
                        .map(group -> group.getKey() + " (" + group.getValue() + ")")
                        .toList());
    }

    /** Completes a step, and names in its evidence the groups that it would still wait for if they were not waived. */
    static Outcome done(List<String> evidence, Map<String, String> waived) {
        return new Outcome.Done(
                waived.isEmpty()
                        ? evidence
                        : Stream.concat(
                                        evidence.stream(),
                                        Stream.of("Except for the waived groups " + describe(waived)))
                                .toList());
    }
}
