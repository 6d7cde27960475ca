package io.convoy.migration.execution.runner;

import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.RunConditions;
import io.convoy.migration.execution.gates.EarlyQuestion;
import io.convoy.migration.execution.gates.GateAnswers;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.RollbackPolicy;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunRequest;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.RunState.Active;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.store.ConfirmationStore;
import io.convoy.migration.execution.store.RunPlanSource;
import io.convoy.migration.execution.store.RunReport;
import io.convoy.migration.execution.store.RunStore;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.FollowUpPlans;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Starts, queries and controls runs on behalf of operators and of the scheduler that starts the clusters of a wave (a
 * group of clusters that are migrated together).
 *
 * <p>A run executes one cluster's approved migration plan step by step. It is <em>driven</em> while workers poll it
 * automatically. A command for a driven run is stored as a request, which its next poll applies; a stopped run is
 * changed directly.
 */
@ApplicationScoped
public class RunService {

    private final RunStore store;
    private final ConfirmationStore confirmations;
    private final RunPlanSource plans;
    private final RunCommands commands;
    private final GateAnswers answers;
    private final Clock clock;

    public RunService(
            RunStore store,
            ConfirmationStore confirmations,
            RunPlanSource plans,
            RunCommands commands,
            GateAnswers answers,
            Clock clock) {
        this.answers = answers;
        this.store = store;
        this.confirmations = confirmations;
        this.plans = plans;
        this.commands = commands;
        this.clock = clock;
    }

    /** Starts a run in the caller's transaction. A cluster can have only one active run. */
    @Transactional
    public Run start(ClusterName cluster, String wave, int planRevision, Digest planDigest, Actor actor) {
        store.findActiveRun(cluster).ifPresent(activeRun -> {
            throw Refusal.conflict("Cluster " + cluster + " is already in run " + activeRun.id());
        });
        var now = clock.instant();
        Run run = new Run(
                RunId.random(), cluster, wave, planRevision, planDigest, new RunState.Pending(), 0, now, now, actor);
        store.insert(run);
        commands.registerNewRun(run, now);
        return run;
    }

    @Transactional
    public Optional<Run> find(RunId id) {
        return store.findRun(id);
    }

    /** Returns all runs, newest first. */
    @Transactional
    public List<Run> listAll() {
        return store.listRuns();
    }

    /** Returns the most recent successful runs, newest first. */
    @Transactional
    public List<Run> listSucceeded(int limit) {
        return store.listSucceededRuns(limit);
    }

    /** Returns the latest run of each cluster. */
    @Transactional
    public Map<ClusterName, Run> latestByCluster() {
        return store.latestRunsByCluster();
    }

    @Transactional
    public Optional<Run> findLatest(ClusterName cluster) {
        return store.findLatestRun(cluster);
    }

    /**
     * Returns whether the run has started or completed its plan's point of no return, the step after which it cannot be
     * rolled back.
     */
    @Transactional
    public boolean hasPassedPointOfNoReturn(Run run) {
        if (!(run.state() instanceof Active state)) {
            return false;
        }
        // A concurrency limit caps the runs that are past their point of no return. A run with an unreadable plan
        // counts as one of them, so that the limit is never exceeded.
        return plans.findReadablePlan(run)
                .map(plan -> hasPassedPointOfNoReturn(run, plan, state))
                .orElse(true);
    }

    private boolean hasPassedPointOfNoReturn(Run run, ChangePlan plan, Active state) {
        return plan.pointOfNoReturn()
                .filter(pointOfNoReturn -> RollbackPolicy.isPastPointOfNoReturn(plan, state)
                        || !store.listAttempts(run.id(), pointOfNoReturn, Direction.FORWARD)
                                .isEmpty())
                .isPresent();
    }

    /** Returns whether the run's current step asks an operator for an answer. */
    @Transactional
    public boolean isAwaitingAnswer(Run run) {
        return run.state() instanceof Active state
                && listSteps(run).stream()
                        .skip(state.step())
                        .limit(1)
                        .anyMatch(step -> step.isAsking(state.direction()));
    }

    /** Returns the open question for a point of no return that the run has yet to reach. */
    public Optional<EarlyQuestion> findEarlyQuestion(Run run) {
        return answers.findEarlyQuestion(run);
    }

    /** Returns the action that the run's current step needs from the operator, if any. */
    @Transactional
    public Optional<OperatorRequest> findRequest(Run run) {
        return run.state() instanceof Active state
                ? plans.findReadablePlan(run)
                        .flatMap(plan ->
                                findRequest(run, plan.steps().get(state.step()).id(), state.direction()))
                : Optional.empty();
    }

    private Optional<OperatorRequest> findRequest(Run run, StepId step, Direction direction) {
        return store.listAttempts(run.id(), step, direction).stream()
                .flatMap(attempt -> attempt.findRequest(run.state()).stream())
                .findFirst();
    }

    /** Returns a counter that increases with every write to any run. */
    @Transactional
    public long changeCounter() {
        return store.sumEpochs();
    }

    @Transactional
    public List<Run> listActive() {
        return store.listActiveRuns();
    }

    /** Returns the plan that the run executes, with its approved amendments. */
    public ChangePlan requirePlan(Run run) {
        return plans.requirePlan(run);
    }

    /** Returns a run with all its steps and attempts. */
    @Transactional
    public RunReport createReport(RunId id) {
        Run run = requireRun(id);
        return createReport(run, plans.requirePlan(run));
    }

    private RunReport createReport(Run run, ChangePlan plan) {
        RunReport report = RunReport.of(
                run,
                plan,
                store.listAttempts(run.id()),
                step -> confirmations.findAnswerTime(
                        new ConfirmationStore.GateId(run.id(), step, run.state().currentDirection())));
        return report.withAnswerRules(current -> answers.findRules(report, plan, current));
    }

    /** Returns the run's planned steps, or an empty list if its plan cannot be read. */
    @Transactional
    public List<RunReport.StepReport> listSteps(Run run) {
        return plans.findReadablePlan(run)
                .map(plan -> createReport(run, plan).steps())
                .orElse(List.of());
    }

    /** Returns the cluster's runs, newest first. */
    @Transactional
    public List<Run> listByCluster(ClusterName cluster) {
        return store.listRunsOf(cluster);
    }

    @Transactional
    public Run pause(RunId id, Actor actor) {
        return pause(id, "", actor);
    }

    /** Stops the run at its next safe point. A run that is already paused is left unchanged. */
    @Transactional
    public Run pause(RunId id, String reason, Actor actor) {
        return pause(id, RunRequest.Kind.PAUSE, reason, actor);
    }

    /** Pauses a run because its wave stops. If its clients are down, the run first continues until they have started. */
    @Transactional
    public void pauseWithWave(RunId id, Actor actor) {
        RunState state = commands.lock(id).state();
        // A pending pause or rollback of this one run must not be replaced by a request that may have to wait.
        if (!state.isFinal() && (store.findRequest(id).isEmpty() || !state.isDriven())) {
            pause(id, RunRequest.Kind.PAUSE_WITH_WAVE, "", actor);
        }
    }

    /** Resumes a paused run because its wave resumes, and withdraws a pause of the wave that is still waiting. */
    @Transactional
    public void resumeWithWave(RunId id, Actor actor) {
        if (commands.lock(id).state() instanceof RunState.Paused) {
            resume(id, actor);
        }
        store.clearRequest(id, RunRequest.Kind.PAUSE_WITH_WAVE);
    }

    private Run pause(RunId id, RunRequest.Kind kind, String reason, Actor actor) {
        Run run = commands.lock(id);
        if (run.state() instanceof RunState.NeedsAttention state) {
            return commands.changeState(
                    run, state.paused("Paused by " + actor + (reason.isEmpty() ? "" : ": " + reason)), actor);
        }
        if (run.state().isDriven()) {
            commands.submitRequest(run, new RunRequest(kind, actor), reason);
        }
        requireNotFinal(run, "paused");
        return run;
    }

    @Transactional
    public Run resume(RunId id, Actor actor) {
        return resume(id, "", actor);
    }

    @Transactional
    public Run resume(RunId id, String reason, Actor actor) {
        Run run = commands.lock(id);
        boolean wasPausing = commands.withdrawPause(run, reason, actor);
        if (run.state() instanceof RunState.Paused paused) {
            return commands.continueRun(run, paused.resume(), reason, actor);
        }
        if (wasPausing) {
            return run;
        }
        throw Refusal.conflict("Run " + id + " is " + run.state().word() + ", not PAUSED: there is nothing to resume");
    }

    @Transactional
    public Run retry(RunId id, Actor actor) {
        return retry(id, "", actor);
    }

    @Transactional
    public Run retry(RunId id, String reason, Actor actor) {
        Run run = commands.lock(id);
        if (run.state() instanceof RunState.NeedsAttention state) {
            return commands.continueRun(run, state.resume(), reason, actor);
        }
        // Convoy keeps polling such a step, so the retry only gives it a new time limit.
        if (run.state().isDriven()
                && run.state() instanceof RunState.Active state
                && run.conditions().list().stream()
                        .anyMatch(condition -> Condition.isOverdue(
                                condition.code(), condition.effect().name()))) {
            return commands.continueRun(
                    run.withConditions(RunConditions.Source.STEP, List.of(), clock.instant()),
                    state.resume(),
                    reason,
                    actor);
        }
        throw Refusal.conflict(
                "Run " + id + " is " + run.state().word() + ", not NEEDS_ATTENTION: there is nothing to retry");
    }

    @Transactional
    public Run rollBack(RunId id, Actor actor) {
        return rollBack(id, "", actor);
    }

    /** Starts a rollback. The request is rejected once the run has passed its point of no return. */
    @Transactional
    public Run rollBack(RunId id, String reason, Actor actor) {
        Run run = commands.lock(id);
        requireNotFinal(run, "rolled back");
        if (plans.findReadablePlan(run).filter(FollowUpPlans::isFollowUp).isPresent()) {
            throw Refusal.conflict("The run of " + run.cluster()
                    + " follows an abandoned run and cannot be rolled back. Fix the problem and retry");
        }
        if (run.state() instanceof Active state && !RollbackPolicy.canRollBack(plans.requirePlan(run), state)) {
            throw Refusal.conflict("Run " + id
                    + " has passed the point of no return and cannot be rolled back. Fix the problem and" + " retry");
        }
        if (run.state().isDriven()) {
            commands.submitRequest(run, new RunRequest(RunRequest.Kind.ROLL_BACK, actor), reason);
            return run;
        }
        commands.withdrawPause(run, reason, actor);
        return commands.continueRun(
                run,
                RollbackPolicy.startRollback(plans.requirePlan(run), (Active) run.state(), store.listAttempts(id)),
                reason,
                actor);
    }

    /** Records an operator's confirmation for a step that waits for one or, during a rollback, for its undo step. */
    @Transactional
    public void confirmStep(RunId id, StepId name, String comment, Actor actor) {
        Run run = requireRun(id);
        requireNotFinal(run, "confirmed");
        StepId step = answers.resolveStep(run, name, () -> listSteps(run));
        Direction direction = run.state().currentDirection();
        Optional<Step> answerableStep =
                direction.selectStep(requireStep(run, step)).filter(Step::acceptsConfirmation);
        // A step for which acceptsConfirmation() is true can be confirmed in advance. Any other step, such as a
        // deletion, can be confirmed only while it is asking for a confirmation.
        boolean awaitsConfirmation = findRequest(run, step, direction)
                .filter(request -> request.need() == OperatorRequest.Need.CONFIRMATION)
                .isPresent();
        if (answerableStep.isEmpty() && !awaitsConfirmation) {
            throw Refusal.conflict("Step " + step + " does not ask for an answer"
                    + (direction == Direction.BACK ? " during the rollback" : ""));
        }
        requireNotBlockedGate(run, step, direction);
        if (!answers.answerEarly(run, plans.requirePlan(run), step, comment, actor)) {
            confirmations.confirm(new ConfirmationStore.GateId(id, step, direction), comment, actor, clock.instant());
        }
        commands.recordConfirmation(run, step, comment, actor);
    }

    /**
     * Refuses an answer to a client gate that is closed until an operator acts. While Convoy is still working on a
     * proof, an answer is stored like one that is given in advance, and takes effect when the gate opens.
     */
    private void requireNotBlockedGate(Run run, StepId step, Direction direction) {
        store.listAttempts(run.id(), step, direction).stream()
                .filter(Attempt::isOpen)
                .flatMap(attempt -> attempt.progress().stream())
                .filter(progress ->
                        progress.gateClosure().isPresent() && progress.request().isPresent())
                .findFirst()
                .ifPresent(progress -> {
                    throw Refusal.conflict("Step " + step + " takes no answer now (convoy explain " + run.cluster()
                            + " shows the remedy). " + progress.detail());
                });
    }

    private PlannedStep requireStep(Run run, StepId step) {
        return plans.requirePlan(run).steps().stream()
                .filter(plannedStep -> plannedStep.id().equals(step))
                .findFirst()
                .orElseThrow(() -> Refusal.notFound("Run " + run.id() + " has no step " + step));
    }

    private Run requireRun(RunId id) {
        return store.findRun(id).orElseThrow(() -> Refusal.notFound("There is no run " + id));
    }

    private static void requireNotFinal(Run run, String action) {
        if (run.state().isFinal()) {
            throw Refusal.conflict(
                    "Run " + run.id() + " has ended (" + run.state().word() + ") and cannot be " + action);
        }
    }
}
