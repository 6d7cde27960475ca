package io.convoy.migration.execution.runner;

import io.convoy.common.base.Actor;
import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.migration.execution.applications.ApplicationStatus;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.condition.RunConditions;
import io.convoy.migration.execution.notes.CancelledDowntime;
import io.convoy.migration.execution.notes.FollowUp;
import io.convoy.migration.execution.notes.GateBriefing;
import io.convoy.migration.execution.notes.LegacyWindDownNotes;
import io.convoy.migration.execution.notes.RecordedWarning;
import io.convoy.migration.execution.notes.StepOverride;
import io.convoy.migration.execution.notes.Tuning;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RollbackPolicy;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunRequest;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepAuditDetails;
import io.convoy.migration.execution.run.UpcomingStep;
import io.convoy.migration.execution.store.ConfirmationStore;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.execution.store.JsonStepMemory;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.execution.store.RunLogLine;
import io.convoy.migration.execution.store.RunPlanSource;
import io.convoy.migration.execution.store.RunStore;
import io.convoy.migration.execution.triggers.FiredTrigger;
import io.convoy.migration.execution.triggers.RunTriggers;
import io.convoy.migration.plan.model.FollowUpPlans;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.WorkInFlight;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs the two database transactions around every poll of a run. A run executes one cluster's migration plan, and a
 * poll is one short call of the current step's handler. {@code claim} decides whether the run may proceed and stores
 * the attempt before the call. {@code settle} stores the outcome after it and schedules the next poll.
 *
 * <p>A run is <em>driven</em> while Convoy polls it without an operator's command. <em>Drift</em> is a change made to
 * the cluster outside the run. A handler's <em>memory</em> lasts for one step, whereas <em>notes</em> last for the
 * whole run.
 */
@ApplicationScoped
public class RunLedger {

    private final RunStore store;
    private final ConfirmationStore confirmations;
    private final NoteStore noteStore;
    private final RunPlanSource plans;
    private final ClaimContextReader contextReader;
    private final RunTriggers triggers;
    private final RunPolicies policies;

    public RunLedger(
            RunStore store,
            ConfirmationStore confirmations,
            NoteStore noteStore,
            RunPlanSource plans,
            RunTriggers triggers,
            RunPolicies policies) {
        this.store = store;
        this.confirmations = confirmations;
        this.noteStore = noteStore;
        this.plans = plans;
        this.contextReader = new ClaimContextReader(store, plans, policies, noteStore);
        this.triggers = triggers;
        this.policies = policies;
    }

    /**
     * Starts a poll: locks the run, decides whether its current step may proceed and, if so, stores the attempt and
     * returns the inputs for the step's handler. Returns empty if there is nothing to call now; the next poll is then
     * already scheduled, if one is needed.
     */
    @Transactional
    public Optional<ClaimedStep> claim(FiredTrigger trigger, Instant now) {
        if (!triggers.lockForClaim(trigger)) {
            return Optional.empty();
        }
        Run run = store.findRun(trigger.run()).orElseThrow();
        Optional<RunRequest> pending = store.findRequest(run.id());
        boolean shouldProceed = pending.isPresent() || run.state().isDriven();
        Optional<ClaimContext> context =
                shouldProceed && !run.state().isFinal() ? contextReader.read(run, pending, now) : Optional.empty();
        Optional<RunRequest> request =
                pending.filter(found -> context.isEmpty() || !context.get().defers(found));
        request.ifPresent(found -> store.clearRequest(run.id(), found.kind()));
        ClaimDecision decision = ClaimDecision.decide(run, request, context, now);
        if (request.isPresent()
                && decision instanceof ClaimDecision.ChangeState change
                && change.nextState() instanceof RunState.RollingBack) {
            decision = new ClaimDecision.ChangeState(
                    RollbackPolicy.startRollback(
                            context.orElseThrow().plan(), ClaimDecision.activeState(run), store.listAttempts(run.id())),
                    change.actor());
        }
        boolean isInterrupted = context.isPresent() && !(decision instanceof ClaimDecision.CallHandler);
        return applyDecision(decision, isInterrupted ? interruptAttempt(run, context.get()) : run, now);
    }

    /**
     * Records that the open attempt is not being polled, so that the wait does not count against its time limit. An open
     * client gate also withdraws its question, because its proofs are not checked. It asks again in its next poll.
     */
    private Run interruptAttempt(Run run, ClaimContext context) {
        Attempt attempt = context.previousAttempts().stream()
                .filter(Attempt::isOpen)
                .findFirst()
                .orElse(null);
        if (attempt == null) {
            return run;
        }
        boolean withdrawsQuestion = attempt.progress().isPresent()
                && attempt.findGateClosure().isEmpty()
                && !context.upcomingStep().areClientsDown()
                && policies.isAtGateWithProofs(Position.of(run, context.plan()));
        if (withdrawsQuestion || !attempt.wasInterrupted()) {
            store.saveAttempt(run.id(), (withdrawsQuestion ? attempt.withoutProgress() : attempt).markInterrupted());
        }
        return withdrawsQuestion ? withoutQuestions(run) : run;
    }

    private static Run withoutQuestions(Run run) {
        return run.conditions()
                .findReport(RunConditions.Source.STEP)
                .map(report -> run.withConditions(
                        report.source(),
                        report.conditions().stream()
                                .filter(condition -> !condition.hasCode(RunCode.ANSWER_AWAITED)
                                        && !condition.hasCode(RunCode.APPLICATIONS_AWAITED))
                                .toList(),
                        report.observedAt()))
                .orElse(run);
    }

    private Optional<ClaimedStep> applyDecision(ClaimDecision decision, Run run, Instant now) {
        if (decision instanceof ClaimDecision.CallHandler call) {
            return Optional.of(beginAttempt(run, call.context(), now));
        }
        if (decision instanceof ClaimDecision.ReportDrift report) {
            policies.reportDrift(run, report.drift());
            changeState(
                    run.withConditions(
                            RunConditions.Source.DRIFT,
                            report.drift().stream().map(Difference::toCondition).toList(),
                            now),
                    report.nextState(),
                    Actor.CONVOY,
                    now);
        } else if (decision instanceof ClaimDecision.ChangeState change) {
            changeState(run, change.nextState(), change.actor(), now);
        } else if (decision instanceof ClaimDecision.Withhold withhold) {
            withhold(run, withhold.nextState(), withhold.conditions(), now);
        } else if (decision instanceof ClaimDecision.RejectRequest rejection) {
            policies.recordAudit(rejection.actor(), "run.rollback-refused", run, rejection.reason());
            triggers.schedule(run.id(), now);
        } else {
            triggers.suspend(run.id());
        }
        return Optional.empty();
    }

    /**
     * Makes the run wait because a scheduling rule, such as a maintenance window, withholds its step. Its state is
     * written only when the reason changes, not on every poll.
     */
    private void withhold(Run run, RunState.Waiting nextState, List<Condition> conditions, Instant now) {
        boolean hasSameReason = run.state().reason().equals(nextState.reason());
        if (!hasSameReason
                || !run.conditions().listFrom(RunConditions.Source.ADMISSION).equals(conditions)) {
            store.writeState(
                    run.withConditions(RunConditions.Source.ADMISSION, conditions, now),
                    nextState,
                    hasSameReason ? run.changedAt() : now);
        }
        triggers.schedule(run.id(), nextState.until());
    }

    /**
     * Marks the run as in progress, stores the attempt, and loads the handler's inputs, including any confirmation or
     * "done by hand" override from an operator. The write increments the run's epoch, its optimistic-locking version.
     */
    private ClaimedStep beginAttempt(Run run, ClaimContext context, Instant now) {
        Run claimedRun = store.writeState(
                run.withConditions(RunConditions.Source.ADMISSION, context.listConditions(), now),
                ClaimDecision.activeState(run).resume(),
                now);
        UpcomingStep upcomingStep = context.upcomingStep();
        PlannedStep plannedStep = upcomingStep.planned();
        Attempt attempt = context.currentOrNextAttempt(run, claimedRun.epoch(), now);
        store.saveAttempt(run.id(), attempt);
        if (context.isFirstAttemptOfRun()) {
            policies.recordAudit(run.startedBy(), "run.started", run, "Plan revision " + run.planRevision());
        }
        if (!upcomingStep.begun()) {
            policies.recordAudit(Actor.CONVOY, "step.begun", run, stepBegunDetails(context, attempt));
        }
        Optional<String> confirmation = confirmations.findComment(
                new ConfirmationStore.GateId(run.id(), plannedStep.id(), upcomingStep.direction()));
        JsonStepMemory memory = store.loadMemory(run.id(), plannedStep.id(), upcomingStep.direction());
        JsonNotes runNotes = noteStore.open(run.id());
        FollowUp.record(runNotes, FollowUpPlans.listAbandonedRuns(context.plan()));
        if (upcomingStep.workToWindDown() != WorkInFlight.NONE) {
            LegacyWindDownNotes.remove(runNotes, plannedStep.id());
        }
        if (RunTuner.hasThrottledCopy(context.plan()) && RunTuner.followsWindows(context.plan())) {
            Tuning.update(runNotes, Tuning.Source.WINDOW, policies.findWindowThrottle(run, now));
        }
        Optional<StepOverride> override = StepOverride.find(
                runNotes, plannedStep.id(), upcomingStep.direction().name());
        return new ClaimedStep(
                claimedRun,
                context.plan(),
                plannedStep,
                upcomingStep.direction(),
                attempt,
                memory,
                runNotes,
                confirmation,
                override,
                context.createWindDown());
    }

    /** Returns the audit details of a step's start, with the client downtime to which it belongs. */
    private Map<String, ?> stepBegunDetails(ClaimContext context, Attempt attempt) {
        UpcomingStep upcomingStep = context.upcomingStep();
        Map<String, Object> details = StepAuditDetails.describeStart(upcomingStep, attempt.number());
        List<PlannedStep> steps = context.plan().steps();
        upcomingStep
                .downtime()
                .ifPresent(downtime -> details.put(
                        "downtime",
                        downtime.toAuditDetails(
                                index -> steps.get(index).id().value(), policies.estimateP90(downtime.expected()))));
        return details;
    }

    @Transactional
    public Optional<Observation> findDueObservation(RunId id, Instant now) {
        return store.findRun(id).filter(run -> Observation.isDue(run, now)).flatMap(run -> plans.findReadablePlan(run)
                .map(plan -> new Observation(run, Position.of(run, plan), noteStore.open(id))));
    }

    /** Stores what the watchers have found, unless the run has been written meanwhile. Only a new or ended warning raises the epoch, which makes the views reload. */
    @Transactional
    public void settleObservation(Observation observation, List<Condition> found, Instant now) {
        Run run = observation.run();
        Run observed = run.withConditions(RunConditions.Source.WATCHERS, found, now);
        if (!store.writeConditions(observed)) {
            return;
        }
        if (observation.hasOtherWarningsThan(found)) {
            store.writeState(observed, run.state(), run.changedAt());
        }
        RecordedWarning.recordNew(observation.notes(), found, now);
        noteStore.save(run.id(), observation.notes());
        recordAuditEvents(run, observation.notes());
    }

    private void recordAuditEvents(Run run, JsonNotes notes) {
        notes.listAuditEvents()
                .forEach(event -> policies.recordAudit(Actor.CONVOY, event.action(), run, event.details()));
    }

    /** Stores an outcome together with its line in the run log, so that a crash neither loses the line nor repeats it. */
    @Transactional
    public void settleAndLog(ClaimedStep claimedStep, Outcome outcome, Optional<RunLogLine> line, Instant now) {
        line.ifPresent(store::appendLog);
        settle(claimedStep, outcome, now);
    }

    /** Stores the outcome of a handler call and schedules the next poll. */
    @Transactional
    public void settle(ClaimedStep claimedStep, Outcome outcome, Instant now) {
        Optional<DowntimeCancellation> cancellation = DowntimeCancellation.of(claimedStep);
        Optional<Settlement> rewound = cancellation.flatMap(found -> found.settle(outcome, now));
        Settlement settlement =
                rewound.orElseGet(() -> Settlement.of(claimedStep, outcome, policies.retryPolicy(), now));
        scheduleNextPoll(claimedStep.run().id(), settlement.state(), now);
        store.writeState(
                claimedStep
                        .run()
                        .withConditions(
                                RunConditions.Source.STEP,
                                claimedStep
                                        .windDown()
                                        .addGateConditions(ClientStart.markRequests(
                                                settlement.listConditions(outcome), claimedStep)),
                                now),
                settlement.state(),
                now);
        saveStepMemory(claimedStep, outcome);
        if (rewound.isPresent()) {
            forgetDowntime(cancellation.orElseThrow(), outcome, now);
        }
        RecordedWarning.recordNew(
                claimedStep.notes(), claimedStep.run().conditions().list(), now);
        noteStore.save(claimedStep.run().id(), claimedStep.notes());
        boolean hasWoundDown =
                settlement.attempt().isOpen() && claimedStep.windDown().mayRestAfter(outcome);
        store.saveAttempt(
                claimedStep.run().id(), hasWoundDown ? settlement.attempt().markInterrupted() : settlement.attempt());
        if (hasWoundDown) {
            triggers.schedule(claimedStep.run().id(), now);
        }
        if (settlement.state() instanceof RunState.Succeeded) {
            policies.announceSuccess(claimedStep.run(), claimedStep.plan());
        }
        recordAuditEvents(claimedStep.run(), claimedStep.notes());
        settlement
                .auditAction()
                .ifPresent(action -> policies.recordAudit(
                        Actor.CONVOY,
                        action,
                        claimedStep.run(),
                        Map.of("step", claimedStep.plannedStep().id().value(), "notes", settlement.listAuditNotes())));
    }

    /**
     * Stores the state that the handler keeps between polls if it has changed, and deletes it when the step is done.
     */
    private void saveStepMemory(ClaimedStep claimedStep, Outcome outcome) {
        Optional<String> memoryJson = outcome instanceof Outcome.Done
                ? Optional.empty()
                : claimedStep.memory().currentJson();
        if (!memoryJson.equals(claimedStep.memory().initialJson())) {
            store.saveMemory(
                    claimedStep.run().id(), claimedStep.plannedStep().id(), claimedStep.direction(), memoryJson);
        }
    }

    /** Deletes what would let a step of a cancelled downtime pass again without its question or its proof. */
    private void forgetDowntime(DowntimeCancellation cancellation, Outcome outcome, Instant now) {
        RunId id = cancellation.claimedStep().run().id();
        JsonNotes notes = cancellation.claimedStep().notes();
        for (StepId step : cancellation.listSteps()) {
            store.saveMemory(id, step, RunState.Direction.FORWARD, Optional.empty());
            StepOverride.remove(notes, step, RunState.Direction.FORWARD.name());
        }
        confirmations.withdraw(new ConfirmationStore.GateId(id, cancellation.stop(), RunState.Direction.FORWARD));
        ApplicationStatus.withdrawQuestions(notes, cancellation.stop(), now);
        if (outcome instanceof Outcome.Done) {
            CancelledDowntime.endReturn(notes, cancellation.stop());
            new GateBriefing(List.of()).saveTo(notes, cancellation.stop().word());
        }
    }

    /** Returns whether an operator has answered the step going forward, perhaps before it has asked. */
    @Transactional
    public boolean isConfirmed(RunId id, StepId step) {
        return confirmations
                .findComment(new ConfirmationStore.GateId(id, step, RunState.Direction.FORWARD))
                .isPresent();
    }

    private void scheduleNextPoll(RunId id, RunState state, Instant now) {
        if (state.isFinal()) {
            triggers.remove(id);
        } else if (state instanceof RunState.Waiting waiting) {
            triggers.schedule(id, waiting.until());
        } else if (state.isDriven()) {
            triggers.schedule(id, now);
        } else {
            triggers.suspend(id);
        }
    }

    private void changeState(Run run, RunState nextState, Actor actor, Instant now) {
        scheduleNextPoll(run.id(), nextState, now);
        store.writeState(run, nextState, now);
        policies.recordAudit(
                actor, "run." + nextState.word().toLowerCase(java.util.Locale.ROOT), run, nextState.reason());
    }
}
