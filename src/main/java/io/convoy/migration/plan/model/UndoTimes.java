package io.convoy.migration.plan.model;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Estimates the steps of a plan's rollback. A plan stores only the times of its forward steps. */
record UndoTimes(List<PlannedStep> steps) {

    private static final Duration SHORT_STEP = Duration.ofMinutes(1);

    /** Returns the time of the step's undo, if that waits for people or, otherwise, if it does not. */
    Duration estimate(PlannedStep step, boolean byOperator) {
        Duration own = step.undo()
                .step()
                .filter(undo -> undo.waitsForOperator() == byOperator)
                .map(undo -> estimate(step, undo))
                .orElse(Duration.ZERO);
        return byOperator ? own : own.plus(estimatePassBack(step)).plus(estimateTeardownWait(step));
    }

    /** An undo takes as long as the plan's forward step of the same kind, and at least its own quiet time. */
    private Duration estimate(PlannedStep step, Step undo) {
        Duration work = Stream.concat(Stream.of(step), steps.stream())
                .filter(other -> other.apply().shownTag().equals(undo.shownTag()))
                .findFirst()
                .map(PlannedStep::expected)
                .orElse(
                        DataWork.findIn(step).isPresent()
                                        || step.apply().findQuietTime().isPresent()
                                ? SHORT_STEP
                                : step.expected());
        return Collections.max(List.of(work, undo.findQuietTime().orElse(Duration.ZERO)));
    }

    /** A second Kafka cluster that has had records is deleted only after a quiet time, unless an undo has waited for one already. */
    private Duration estimateTeardownWait(PlannedStep step) {
        boolean isFirstUse = steps.stream()
                .filter(other -> other.apply() instanceof TwoClusterStep.MirrorTopics
                        || other.apply() instanceof TwoClusterStep.MoveApplications)
                .limit(1)
                .anyMatch(step::equals);
        if (!isFirstUse
                || steps.stream()
                        .anyMatch(other ->
                                other.undo().step().flatMap(Step::findQuietTime).isPresent())) {
            return Duration.ZERO;
        }
        return steps.stream()
                .flatMap(other -> other.apply().findQuietTime().stream())
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** Before a checked copy is deleted, the old side pulls what only the copy has. That takes as long as a pass forward. */
    private Duration estimatePassBack(PlannedStep step) {
        if (!(step.apply() instanceof CassandraStep.VerifyDatacenter check)
                || check.again().orElse(false)) {
            return Duration.ZERO;
        }
        return steps.stream()
                .filter(other -> other.apply() instanceof CassandraStep.VerifyDatacenter pass
                        && pass.again().orElse(false))
                .map(PlannedStep::expected)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }
}
