package io.convoy.program.scheduling.state;

import io.convoy.common.base.Reason;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.Effect;
import io.convoy.migration.execution.condition.RunConditions;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.RunReport.StepReport;
import io.convoy.program.rules.admission.WithholdReason;
import io.convoy.program.scheduling.lifecycle.ClusterLifecycle;
import io.convoy.program.scheduling.lifecycle.MigrationState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A run together with what it currently waits for.
 *
 * @param position empty if the run is not at a step, or its plan cannot be read
 * @param isAtGate whether the current step asks an operator for an answer
 * @param request what the current step needs an operator to do
 * @param withholdReason why the current step may not proceed, such as a hold or a closed maintenance window
 * @param attemptStartedAt when the open attempt at the current step began
 * @param runReason the run's own reason for its state; may be empty
 */
public record RunStatus(
        Run run,
        Optional<RunPosition> position,
        boolean isAtGate,
        Optional<OperatorRequest> request,
        Optional<WithholdReason> withholdReason,
        Optional<Instant> attemptStartedAt,
        String runReason) {

    /** Creates the status of a run that is not at a step. */
    public static RunStatus withoutStep(Run run) {
        return new RunStatus(
                run,
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                run.state().reason());
    }

    /**
     * Creates the status of a run from its steps.
     *
     * @param admission finds the reason why a step must wait
     */
    static RunStatus of(Run run, List<StepReport> steps, Function<StepReport, Optional<WithholdReason>> admission) {
        if (!(run.state() instanceof RunState.Active state) || state.step() >= steps.size()) {
            return withoutStep(run);
        }
        StepReport current = steps.get(state.step());
        return new RunStatus(
                run,
                Optional.of(RunPosition.of(state, steps)),
                current.isAsking(state.direction()),
                current.findRequest(state),
                state.isDriven() ? admission.apply(current) : Optional.empty(),
                current.attempts().stream()
                        .filter(Attempt::isOpen)
                        .map(Attempt::startedAt)
                        .max(Instant::compareTo),
                current.findReason(state));
    }

    public MigrationState state() {
        MigrationState state = ClusterLifecycle.stateOf(run.state());
        if (!run.state().isDriven()) {
            return state;
        }
        if (withholdReason.filter(WithholdReason.Held.class::isInstance).isPresent()) {
            return MigrationState.HELD;
        }
        if (withholdReason
                .filter(reason ->
                        reason instanceof WithholdReason.AgreedCutoverAhead || reason instanceof WithholdReason.AtLimit)
                .isPresent()) {
            return MigrationState.WAITING_FOR_WINDOW;
        }
        if (withholdReason.filter(WithholdReason.Amendment.class::isInstance).isPresent()) {
            return MigrationState.WAITING_FOR_PERSON;
        }
        if (waitsForControl()) {
            return MigrationState.BLOCKED;
        }
        // A gate does not ask its question until the maintenance window opens. Once it has asked, the run waits for a
        // person even if the window closes again.
        if (isAtGate && (withholdReason.isEmpty() || attemptStartedAt.isPresent())) {
            return MigrationState.WAITING_FOR_PERSON;
        }
        if (request.isPresent()) {
            return request.get().need() == OperatorRequest.Need.CORRECTION
                    ? MigrationState.BLOCKED
                    : MigrationState.WAITING_FOR_PERSON;
        }
        if (withholdReason.isPresent()) {
            return withholdReason.get().releaseTime().isPresent()
                    ? MigrationState.WAITING_FOR_WINDOW
                    : MigrationState.BLOCKED;
        }
        return hasUnreadablePlan() ? MigrationState.BLOCKED : state;
    }

    /** Returns the condition behind the step's request: its own or, if it only works, a watcher's warning. */
    public Optional<Condition> findCauseOfRequest() {
        return request.filter(found -> !isAtGate)
                .flatMap(found -> Stream.of(RunConditions.Source.STEP, RunConditions.Source.WATCHERS)
                        .flatMap(source -> run.conditions().listFrom(source).stream())
                        .filter(condition -> condition.effect() != Effect.WAIT)
                        .findFirst());
    }

    public boolean waitsForControl() {
        return withholdReason.filter(WithholdReason.Control.class::isInstance).isPresent();
    }

    public boolean hasUnreadablePlan() {
        return run.state() instanceof RunState.Active && position.isEmpty();
    }

    /** Returns why the run is in its state, or an empty text. The text may mention other clusters. */
    public Reason reason() {
        return withholdReason.map(WithholdReason::reason).orElse(Reason.of(runReason));
    }
}
