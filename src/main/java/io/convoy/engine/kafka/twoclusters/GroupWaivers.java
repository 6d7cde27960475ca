package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Lets an operator waive a consumer group, that is, exempt it so that a migration's steps no longer wait for that
 * group. A step reports each group that holds it up as an objection, which the operator can then waive.
 */
public final class GroupWaivers {

    /**
     * The type prefix in the name {@code group:NAME}, by which a step reports a consumer group and an operator exempts
     * it from the check.
     */
    private static final String TYPE = "group";

    private GroupWaivers() {}

    public static StepObjection toObjection(String group, String detail) {
        return StepObjection.waivable(TYPE, group, detail);
    }

    static boolean isWaived(String group, StepContext context) {
        return StepObjections.isWaived(context, TYPE + ":" + group);
    }

    /**
     * Returns an outcome that waits for the consumer groups that have a problem, except those that the operator has
     * exempted (waived); empty if none remains.
     *
     * @param problemsByGroup the reason for waiting, by group name
     */
    static Optional<Outcome> raiseObjections(
            StepContext context, String summary, Map<String, String> problemsByGroup, Duration checkAgainAfter) {
        Map<String, String> unwaived = withoutWaived(problemsByGroup, context);
        List<StepObjection> objections = unwaived.entrySet().stream()
                .map(group -> toObjection(group.getKey(), group.getValue()))
                .toList();
        return StepObjections.raise(
                KafkaCode.GROUPS_NOT_READY,
                context,
                summary + ": " + describeGroups(unwaived),
                objections,
                checkAgainAfter);
    }

    static Map<String, String> withoutWaived(Map<String, String> problemsByGroup, StepContext context) {
        Map<String, String> unwaived = new TreeMap<>(problemsByGroup);
        unwaived.keySet().removeIf(group -> isWaived(group, context));
        return unwaived;
    }

    static String describeGroups(Map<String, String> problemsByGroup) {
        return MigrationBlocker.abbreviateList(new TreeMap<>(problemsByGroup)
                .entrySet().stream()
                        .map(group -> group.getKey() + " (" + group.getValue() + ")")
                        .toList());
    }

    /**
     * Returns the outcome that completes a step, with the given lines of evidence for the run's report. A further line
     * names the consumer groups that the operator has exempted (waived) from the step's wait, if there are any.
     */
    static Outcome completeStep(List<String> evidence, Map<String, String> waivedGroups) {
        return new Outcome.Done(
                waivedGroups.isEmpty()
                        ? evidence
                        : Stream.concat(
                                        evidence.stream(),
                                        Stream.of("Except for the waived groups " + describeGroups(waivedGroups)))
                                .toList());
    }
}
