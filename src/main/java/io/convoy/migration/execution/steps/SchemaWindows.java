package io.convoy.migration.execution.steps;

import io.convoy.migration.execution.notes.RemainingNodes;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepTrait;
import io.convoy.migration.plan.model.StepTrait.Flag;
import java.time.Duration;
import java.util.Optional;

/**
 * Derives from a run's current step whether its cluster's schema must not change. That is the case while data is
 * streamed to a new datacenter, and while a datacenter is being removed. The periods are not part of the plan, so this also works for
 * plans of older Convoy releases and after an operator has skipped a step.
 */
public final class SchemaWindows {

    private static final String SYSTEM_AUTH = "system_auth";

    private SchemaWindows() {}

    /**
     * Returns whether the run is going forwards and is between the step that freezes the schema and the step that
     * releases it.
     */
    public static boolean reliesOnFreeze(Position position) {
        return position.direction() == Direction.FORWARD
                && position.plan().outline().isFrozenBefore(position.step())
                && !position.plan().outline().traitsAt(position.step()).has(Flag.RELEASES_SCHEMA);
    }

    /**
     * Returns whether the run may currently hold a schema freeze: it has reached a step that freezes the schema, and
     * has not completed the step that releases it.
     */
    static boolean mayHoldFreeze(Position position) {
        return position.plan().outline().isFrozenBefore(position.step())
                || position.currentSteps().stream()
                        .anyMatch(step -> step.traits().has(Flag.FREEZES_SCHEMA));
    }

    /**
     * Returns whether a rollback has yet to reach the steps under a freeze. It begins at the furthest step, so it may have
     * interrupted a copy that an amendment has put before that step.
     */
    static boolean isReturningToFreeze(Position position) {
        return position.direction() == Direction.BACK
                && !mayHoldFreeze(position)
                && position.plan().outline().hasBefore(Flag.FREEZES_SCHEMA, position.step());
    }

    /** Returns the longest freeze, if the current step states one. */
    static Optional<Duration> findLongestFreeze(Position position) {

        return position.plan()
                .outline()
                .traitsAt(position.step())
                .find(StepTrait.LeavesGaps.class)
                .filter(gaps -> position.direction() == Direction.FORWARD)
                .map(StepTrait.LeavesGaps::longestFreeze);
    }

    /** Returns whether the removal of a datacenter rules out schema changes now. */
    static boolean isRemoving(Position position, RunNotes notes) {
        return (isAtRemoval(position) && RemovalStarts.hasStarted(position, notes))
                || (hasDatacenterBegunToLeave(position) && !isBetweenDecommissions(position, notes));
    }

    /**
     * Returns whether a step has removed nodes since the latest change to the replication of system_auth.
     *
     * <p>Cassandra writes roles and permissions at EACH_QUORUM, and CREATE TABLE and DROP TABLE cause such writes too.
     * They fail while system_auth names a datacenter without live nodes.
     */
    public static boolean hasDatacenterBegunToLeave(Position position) {
        boolean isForward = position.direction() == Direction.FORWARD;
        boolean isLeaving = false;
        for (Step step : isForward ? position.completedSteps() : position.undoneSteps()) {
            isLeaving = removesNodes(step, isForward) || (isLeaving && !replicatesAuth(step));
        }
        return isLeaving;
    }

    public static boolean isAtRemoval(Position position) {
        return position.findCurrentStep()
                .filter(step -> removesNodes(step, position.direction() == Direction.FORWARD))
                .isPresent();
    }

    /**
     * Returns whether a decommission is still to come in a leaving datacenter that is known to have nodes left. They hold
     * its single replica of system_auth, so roles and permissions can be written until that step begins. An amendment can
     * put hours of other steps before it.
     */
    static boolean isBetweenDecommissions(Position position, RunNotes notes) {
        return position.direction() == Direction.FORWARD
                && (awaitsPlannedDecommission(position, notes) || hasLastDecommissionLeftNodes(position, notes));
    }

    /** A node that has joined late has no step until its amendment is approved. */
    private static boolean hasLastDecommissionLeftNodes(Position position, RunNotes notes) {
        for (int index = position.step() - 1; index >= 0; index--) {
            Optional<StepTrait.Decommissions> decommission =
                    position.plan().outline().traitsAt(index).find(StepTrait.Decommissions.class);
            if (decommission.isPresent()) {
                return RemainingNodes.existAfter(
                        notes,
                        decommission.get().datacenter(),
                        position.plan().steps().get(index).id());
            }
        }
        return false;
    }

    private static boolean awaitsPlannedDecommission(Position position, RunNotes notes) {
        return position.plan().steps().stream()
                .skip(position.step())
                .map(PlannedStep::apply)
                .takeWhile(step -> !replicatesAuth(step))
                .flatMap(step -> step.traits().stream(StepTrait.Decommissions.class))
                .limit(1)
                .anyMatch(step -> RemainingNodes.existIn(notes, step.datacenter()));
    }

    private static boolean removesNodes(Step step, boolean isForward) {
        return isForward
                ? step.traits().find(StepTrait.Decommissions.class).isPresent()
                : step.traits().has(Flag.CLEARS_DATACENTER);
    }

    private static boolean replicatesAuth(Step step) {
        return step.traits().stream(StepTrait.Replicates.class)
                .anyMatch(change -> change.keyspace().equals(SYSTEM_AUTH));
    }
}
