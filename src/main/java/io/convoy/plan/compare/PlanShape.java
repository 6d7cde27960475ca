package io.convoy.plan.compare;

import io.convoy.base.Digest;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.Step;
import java.util.stream.Collectors;

/**
 * Decides which plans are alike: those with the same strategy and numbers of datacenters, and the same kinds of step, with the same kinds of undo,
 * in the same phases and order. How often a kind repeats within a phase, for each keyspace or node, does not matter.
 * Blocked plans are never like approvable ones.
 */
public final class PlanShape {

    private PlanShape() {}

    /** Returns an id that alike plans share. */
    public static String groupIdOf(ChangePlan plan) {
        String steps = plan.steps().stream()
                .map(step -> step.phase() + "/" + step.apply().tag() + "/"
                        + step.undo().step().map(Step::tag).orElse(""))
                .distinct()
                .collect(Collectors.joining("\n"));
        String datacenters = plan.overview()
                .map(overview ->
                        overview.before().size() + ">" + overview.after().size())
                .orElse("");
        return Digest.of(String.join("\n", plan.strategy(), datacenters, String.valueOf(plan.isBlocked()), steps))
                .brief();
    }
}
