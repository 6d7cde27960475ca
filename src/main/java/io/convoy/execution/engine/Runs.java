package io.convoy.execution.engine;

import io.convoy.base.Actor;
import io.convoy.base.ClusterName;
import io.convoy.base.Digest;
import io.convoy.base.Refusal;
import io.convoy.base.RunId;
import io.convoy.base.StepId;
import io.convoy.execution.run.OperatorRequest;
import io.convoy.execution.run.PointOfReturn;
import io.convoy.execution.run.Run;
import io.convoy.execution.run.RunRequest;
import io.convoy.execution.run.RunState;
import io.convoy.execution.run.RunState.Active;
import io.convoy.execution.run.RunState.Direction;
import io.convoy.execution.store.ConfirmationStore;
import io.convoy.execution.store.FrozenPlans;
import io.convoy.execution.store.RunReport;
import io.convoy.execution.store.RunStore;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.PlannedStep;
import io.convoy.plan.model.Step;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Starts, queries and controls runs on behalf of operators and admission. */
@ApplicationScoped
public class Runs {

    private final RunStore store;
    private final ConfirmationStore confirmations;
    private final FrozenPlans plans;
    private final RunMoves moves;
    private final Clock clock;

    public Runs(RunStore store, ConfirmationStore confirmations, FrozenPlans plans, RunMoves moves, Clock clock) {
        this.store = store;
        this.confirmations = confirmations;
        this.plans = plans;
        this.moves = moves;
        this.clock = clock;
    }

    /** Starts a run in the caller's transaction. A cluster can have only one active run. */
    @Transactional
    public Run start(ClusterName cluster, String wave, int planRevision, Digest planDigest, Actor by) {
        store.activeRun(cluster).ifPresent(running -> {
            throw Refusal.conflict("Cluster " + cluster + " is already in run " + running.id());
        });
        var now = clock.instant();
        Run run = new Run(
                RunId.random(), cluster, wave, planRevision, planDigest, new RunState.Pending(), 0, now, now, by);
        store.insert(run);
        moves.begin(run, now);
        return run;
    }

    @Transactional
    public Optional<Run> find(RunId id) {
        return store.findRun(id);
    }

    /** Returns all runs, newest first. */
    @Transactional
    public List<Run> all() {
        return store.listRuns();
    }

    /** Returns the most recent successful runs, newest first. */
    @Transactional
    public List<Run> succeeded(int most) {
        return store.succeededRuns(most);
    }

    /** Returns the latest run of each cluster. */
    @Transactional
    public Map<ClusterName, Run> latest() {
        return store.latestRuns();
    }

    @Transactional
    public Optional<Run> latest(ClusterName cluster) {
        return store.latestRun(cluster);
    }

    /** Returns whether the run has started or completed its plan's point of no return. */
    @Transactional
    public boolean hasPassedReturn(Run run) {
        if (!(run.state() instanceof Active at)) {
            return false;
        }
        // A run with an unreadable plan counts as past that point, so that a limit is never exceeded.
        return plans.ifReadable(run).map(plan -> hasPassedReturn(run, plan, at)).orElse(true);
    }

    private boolean hasPassedReturn(Run run, ChangePlan plan, Active at) {
        return plan.pointOfNoReturn()
                .filter(point -> !PointOfReturn.allows(plan, at)
                        || !store.attempts(run.id(), point, Direction.FORWARD).isEmpty())
                .isPresent();
    }

    /** Returns whether the run's current step asks an operator for an answer. */
    @Transactional
    public boolean asksPerson(Run run) {
        return run.state() instanceof Active at
                && plans.ifReadable(run)
                        .flatMap(plan -> at.direction().selectStep(plan.steps().get(at.step())))
                        .filter(Step::waitsForOperator)
                        .isPresent();
    }

    /** Returns the action that the run's current step needs from the operator, if any. */
    @Transactional
    public Optional<OperatorRequest> findRequest(Run run) {
        return run.state() instanceof Active at
                ? plans.ifReadable(run)
                        .flatMap(plan ->
                                findRequest(run, plan.steps().get(at.step()).id(), at.direction()))
                : Optional.empty();
    }

    private Optional<OperatorRequest> findRequest(Run run, StepId step, Direction direction) {
        return store.attempts(run.id(), step, direction).stream()
                .flatMap(attempt -> attempt.findRequest(run.state()).stream())
                .findFirst();
    }

    /** Returns a counter that increases with every write to any run. */
    @Transactional
    public long moves() {
        return store.epochs();
    }

    @Transactional
    public List<Run> active() {
        return store.activeRuns();
    }

    /** Returns a run with all its steps and attempts. */
    @Transactional
    public RunReport report(RunId id) {
        Run run = existing(id);
        return RunReport.of(run, plans.planOf(run), store.attempts(id));
    }

    /** Returns the run's planned steps, or an empty list if its plan cannot be read. */
    @Transactional
    public List<RunReport.StepReport> steps(Run run) {
        return plans.ifReadable(run)
                .map(plan -> RunReport.of(run, plan, store.attempts(run.id())).steps())
                .orElse(List.of());
    }

    /** Returns the cluster's runs, newest first. */
    @Transactional
    public List<Run> of(ClusterName cluster) {
        return store.runsOf(cluster);
    }

    @Transactional
    public Run pause(RunId id, Actor by) {
        return pause(id, "", by);
    }

    /** Stops the run at its next safe point. A run that is already paused is left unchanged. */
    @Transactional
    public Run pause(RunId id, String reason, Actor by) {
        Run run = existing(id);
        if (run.state() instanceof RunState.NeedsAttention at) {
            return moves.move(run, at.paused("Paused by " + by + (reason.isEmpty() ? "" : ": " + reason)), by);
        }
        if (run.state().isDriven()) {
            moves.ask(run, new RunRequest(RunRequest.Kind.PAUSE, by), reason);
        }
        refuseIfFinal(run, "paused");
        return run;
    }

    @Transactional
    public Run resume(RunId id, Actor by) {
        return resume(id, "", by);
    }

    @Transactional
    public Run resume(RunId id, String reason, Actor by) {
        Run run = existing(id);
        if (run.state() instanceof RunState.Paused paused) {
            return moves.drive(run, paused.goesOn(), reason, by);
        }
        throw Refusal.conflict("Run " + id + " is " + run.state().word() + ", not PAUSED: there is nothing to resume");
    }

    @Transactional
    public Run retry(RunId id, Actor by) {
        return retry(id, "", by);
    }

    @Transactional
    public Run retry(RunId id, String reason, Actor by) {
        Run run = existing(id);
        if (run.state() instanceof RunState.NeedsAttention at) {
            return moves.drive(run, at.goesOn(), reason, by);
        }
        throw Refusal.conflict(
                "Run " + id + " is " + run.state().word() + ", not NEEDS_ATTENTION: there is nothing to retry");
    }

    @Transactional
    public Run rollBack(RunId id, Actor by) {
        return rollBack(id, "", by);
    }

    /** Starts a rollback. The request is rejected once the run has passed its point of no return. */
    @Transactional
    public Run rollBack(RunId id, String reason, Actor by) {
        Run run = existing(id);
        refuseIfFinal(run, "rolled back");
        if (run.state() instanceof Active at && !PointOfReturn.allows(plans.planOf(run), at)) {
            throw Refusal.conflict("Run " + id
                    + " has passed the point of no return and cannot be rolled back. Fix the problem and" + " retry");
        }
        if (run.state().isDriven()) {
            moves.ask(run, new RunRequest(RunRequest.Kind.ROLL_BACK, by), reason);
            return run;
        }
        return moves.drive(run, ((Active) run.state()).rollBack(), reason, by);
    }

    /** Answers the gate of a step or, during a rollback, of its undo step. */
    @Transactional
    public void confirm(RunId id, StepId step, String comment, Actor by) {
        Run run = existing(id);
        refuseIfFinal(run, "confirmed");
        Direction direction = run.state().currentDirection();
        Optional<Step> asking = direction.selectStep(stepOf(run, step)).filter(Step::acceptsConfirmation);
        // A deletion cannot be confirmed in advance, only while the step asks for it.
        boolean awaitsConfirmation = findRequest(run, step, direction)
                .filter(request -> request.need() == OperatorRequest.Need.CONFIRMATION)
                .isPresent();
        if (asking.isEmpty() && !awaitsConfirmation) {
            throw Refusal.conflict("Step " + step + " does not ask for an answer"
                    + (direction == Direction.BACK ? " during the rollback" : ""));
        }
        confirmations.confirm(new ConfirmationStore.Asked(id, step, direction), comment, by, clock.instant());
        moves.confirmed(run, step, comment, by);
    }

    private PlannedStep stepOf(Run run, StepId step) {
        return plans.planOf(run).steps().stream()
                .filter(planned -> planned.id().equals(step))
                .findFirst()
                .orElseThrow(() -> Refusal.notFound("Run " + run.id() + " has no step " + step));
    }

    private Run existing(RunId id) {
        return store.findRun(id).orElseThrow(() -> Refusal.notFound("There is no run " + id));
    }

    private static void refuseIfFinal(Run run, String wish) {
        if (run.state().isFinal()) {
            throw Refusal.conflict(
                    "Run " + run.id() + " has ended (" + run.state().word() + ") and cannot be " + wish);
        }
    }
}
