package io.convoy.migration.execution.runner;

import io.convoy.common.base.Refusal;
import io.convoy.migration.execution.notes.LegacyWindDownNotes;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.ClientDowntime;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunRequest;
import io.convoy.migration.execution.run.RunState.Active;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.UpcomingStep;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.execution.store.RunPlanSource;
import io.convoy.migration.execution.store.RunStore;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.WorkInFlight;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the inputs of a {@link ClaimDecision}, which decides whether a run's current step may proceed. It runs inside
 * the transaction that starts a poll. A run executes one cluster's migration plan in short polls, and a worker
 * <em>claims</em> it at the start of each.
 */
final class ClaimContextReader {

    private final RunStore store;
    private final RunPlanSource plans;
    private final RunPolicies policies;
    private final NoteStore notes;

    ClaimContextReader(RunStore store, RunPlanSource plans, RunPolicies policies, NoteStore notes) {
        this.notes = notes;
        this.store = store;
        this.plans = plans;
        this.policies = policies;
    }

    /**
     * Reads the run's current step and whatever may block it. Returns empty if the run's plan is unreadable.
     *
     * @param request an operator's pending pause or rollback. If there is one, a missing plan also gives an
     *     empty result, so that the request can be answered; otherwise it causes an exception.
     */
    Optional<ClaimContext> read(Run run, Optional<RunRequest> request, Instant now) {
        return (request.isPresent() ? plans.findReadablePlan(run) : findReadablePlan(run))
                .map(plan -> buildContext(run, plan, request, now));
    }

    private Optional<ChangePlan> findReadablePlan(Run run) {
        try {
            return Optional.of(plans.requirePlan(run));
        } catch (Refusal e) {
            if (e.kind() == Refusal.Kind.NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /**
     * Collects the current step, its earlier attempts, the changes to the cluster that the plan does not explain
     * (drift), and any reason why the run must wait (is withheld), such as a closed maintenance window.
     */
    private ClaimContext buildContext(Run run, ChangePlan plan, Optional<RunRequest> request, Instant now) {
        Active state = ClaimDecision.activeState(run);
        PlannedStep plannedStep = plan.steps().get(state.step());
        List<Attempt> previousAttempts = store.listAttempts(run.id(), plannedStep.id(), state.direction());
        List<Attempt> forward = state.direction() == Direction.FORWARD
                ? previousAttempts
                : store.listAttempts(run.id(), plannedStep.id(), Direction.FORWARD);
        boolean inProgress = !previousAttempts.isEmpty()
                && previousAttempts.get(previousAttempts.size() - 1).isOpen();
        Optional<ClientDowntime> downtime = ClientDowntime.findAt(plan.steps(), state.step());
        List<Attempt> attempts =
                Stream.concat(forward.stream(), previousAttempts.stream()).toList();
        UpcomingStep upcomingStep = new UpcomingStep(
                plannedStep,
                state.direction(),
                inProgress,
                policies.estimateP90(plannedStep.expected()),
                downtime,
                downtime.filter(steps -> steps.isUnderWay(state.step(), state.direction(), attempts))
                        .isPresent());
        RunNotes runNotes = notes.open(run.id());
        return new ClaimContext(
                plan,
                upcomingStep,
                previousAttempts,
                !forward.isEmpty() || (upcomingStep.isWayBack() && !runNotes.isComplete()),
                store.findUnreportedDrift(run.id()),
                Stream.concat(
                                policies.listInterruptions(run, upcomingStep, now).stream(),
                                request.flatMap(RunRequest::toInterruption).stream())
                        .toList(),
                findWorkInFlight(upcomingStep, previousAttempts, runNotes),
                RestoredRecord.awaitsComparison(runNotes));
    }

    /** A handler is assumed to have work in flight until a poll has wound it down, so a crash cannot hide any. */
    private static WorkInFlight findWorkInFlight(UpcomingStep step, List<Attempt> attempts, RunNotes runNotes) {
        boolean mustWindDown = step.workToWindDown() != WorkInFlight.NONE
                && (!attempts.get(attempts.size() - 1).wasInterrupted()
                        || LegacyWindDownNotes.hasTrialToFinish(
                                runNotes, step.planned().id()));
        return mustWindDown ? step.workToWindDown() : step.workInFlight();
    }
}
