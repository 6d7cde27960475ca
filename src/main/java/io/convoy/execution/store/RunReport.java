package io.convoy.execution.store;

import io.convoy.execution.run.Attempt;
import io.convoy.execution.run.OperatorRequest;
import io.convoy.execution.run.Run;
import io.convoy.execution.run.RunState;
import io.convoy.execution.run.RunState.Active;
import io.convoy.execution.run.RunState.Direction;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.PlannedStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A run with the status and attempts of each step of its plan, for display. */
public record RunReport(Run run, List<StepReport> steps) {

    /** The status of a step within a run. */
    public enum Status {
        PENDING,
        UNDER_WAY,
        DONE,
        FAILED,
        UNDOING,
        UNDONE
    }

    /** One step with its attempts, the forward attempts first. */
    public record StepReport(PlannedStep planned, Status status, List<Attempt> attempts) {
        public StepReport {
            attempts = List.copyOf(attempts);
        }

        /** Returns what the step needs from the operator, given the state of its run. */
        public Optional<OperatorRequest> findRequest(RunState state) {
            return attempts.isEmpty()
                    ? Optional.empty()
                    : attempts.get(attempts.size() - 1).findRequest(state);
        }
    }

    public RunReport {
        steps = List.copyOf(steps);
    }

    public static RunReport of(Run run, ChangePlan plan, List<Attempt> attempts) {
        List<StepReport> steps = new ArrayList<>();
        for (int i = 0; i < plan.steps().size(); i++) {
            PlannedStep planned = plan.steps().get(i);
            List<Attempt> own = attempts.stream()
                    .filter(attempt -> attempt.step().equals(planned.id()))
                    .toList();
            steps.add(new StepReport(planned, status(run, i, own), own));
        }
        return new RunReport(run, steps);
    }

    private static Status status(Run run, int index, List<Attempt> attempts) {
        if (attempts.isEmpty()) {
            return Status.PENDING;
        }
        Attempt last = attempts.get(attempts.size() - 1);
        boolean complete = last.result().equals(Optional.of(Attempt.Result.DONE));
        if (last.direction() == Direction.BACK) {
            return complete ? Status.UNDONE : Status.UNDOING;
        }
        return complete ? Status.DONE : unfinished(run, index, last.isOpen());
    }

    /**
     * Returns the status of a step that was started but not completed. Once a rollback has passed it, it counts as
     * pending again.
     */
    private static Status unfinished(Run run, int index, boolean isOpen) {
        if (!(run.state() instanceof Active at)) {
            return run.state() instanceof RunState.Abandoned ? Status.FAILED : Status.PENDING;
        }
        if (at.direction() == Direction.BACK) {
            return at.step() == index ? Status.UNDOING : Status.PENDING;
        }
        boolean failed = at.step() == index && at instanceof RunState.NeedsAttention && !isOpen;
        return failed ? Status.FAILED : Status.UNDER_WAY;
    }
}
