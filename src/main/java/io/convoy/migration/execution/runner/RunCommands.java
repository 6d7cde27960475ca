package io.convoy.migration.execution.runner;

import io.convoy.common.base.Actor;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.migration.execution.notes.LostNode;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunRequest;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.RunStore;
import io.convoy.migration.execution.triggers.RunTriggers;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Applies operators' commands to a run, which is the execution of one cluster's migration plan. Each command updates
 * the run, the trigger that schedules its next poll (one short call of the current step's handler), and the audit log
 * in the caller's transaction.
 */
@ApplicationScoped
public class RunCommands {

    private final RunStore store;
    private final RunTriggers triggers;
    private final RunPolicies policies;
    private final Clock clock;

    public RunCommands(RunStore store, RunTriggers triggers, RunPolicies policies, Clock clock) {
        this.store = store;
        this.triggers = triggers;
        this.policies = policies;
        this.clock = clock;
    }

    void registerNewRun(Run run, Instant now) {
        policies.recordAudit(
                run.startedBy(),
                "run.created",
                run,
                Map.of("planDigest", run.planDigest().value()));
        triggers.schedule(run.id(), now);
    }

    Run changeState(Run run, RunState nextState, Actor actor) {
        return changeState(run, nextState, nextState.reason(), actor);
    }

    private Run changeState(Run run, RunState nextState, String reason, Actor actor) {
        Run updatedRun = store.writeState(run, nextState, clock.instant());
        policies.recordAudit(actor, "run." + nextState.word().toLowerCase(Locale.ROOT), run, reason);
        return updatedRun;
    }

    /**
     * Continues a stopped run on an operator's command. The operator thereby accepts the unplanned changes to the
     * cluster that were reported so far, so they do not stop the run again.
     */
    Run continueRun(Run run, RunState nextState, String reason, Actor actor) {
        triggers.schedule(run.id(), clock.instant());
        // The run may have been stopped outside a poll, or by a release that did not record the interruption.
        store.listAttempts(run.id()).stream()
                .filter(attempt -> attempt.isOpen() && !attempt.wasInterrupted())
                .forEach(attempt -> store.saveAttempt(run.id(), attempt.markInterrupted()));
        policies.acceptReportedDrift(run, actor);
        return changeState(run, nextState, reason, actor);
    }

    /**
     * Stores a request to pause or roll back a run that is in progress, and asks for an immediate poll, which applies
     * the request.
     */
    void submitRequest(Run run, RunRequest request, String reason) {
        triggers.wakeUp(run.id());
        store.saveRequest(run.id(), request);
        if (request.kind() == RunRequest.Kind.ROLL_BACK) {
            policies.recordAudit(request.actor(), "run.asked-to-roll-back", run, reason);
        } else {
            policies.recordAudit(
                    request.actor(),
                    "run.asked-to-pause",
                    run,
                    Map.of("reason", reason, "withWave", request.kind() == RunRequest.Kind.PAUSE_WITH_WAVE));
        }
    }

    /** Withdraws a pause of this run that still waits for its step to wind down. Returns false if there is none. */
    boolean withdrawPause(Run run, String reason, Actor actor) {
        boolean isPending = !run.state().isFinal()
                && store.findRequest(run.id())
                        .filter(request -> request.kind() == RunRequest.Kind.PAUSE)
                        .isPresent();
        if (isPending) {
            store.clearRequest(run.id(), RunRequest.Kind.PAUSE);
            policies.recordAudit(actor, "run.pause-withdrawn", run, reason);
        }
        return isPending;
    }

    /** Locks and reads the run, and has it polled as soon as the transaction ends. */
    Run lockAndRead(RunId id) {
        Run run = lock(id);
        triggers.wakeUp(id);
        return run;
    }

    /** Locks the run against concurrent polls and operator commands until the transaction ends, and then reads it. */
    Run lock(RunId id) {
        if (store.count("id", id.value()) == 0) {
            throw Refusal.notFound("There is no run " + id);
        }
        triggers.lock(id);
        return store.rereadRun(id).orElseThrow();
    }

    /**
     * Records an operator's decision about the current step. If the run is unfinished but Convoy has stopped polling it
     * ({@code isDriven()} is false), this also resumes the run.
     */
    Run recordDecision(Run run, String action, Map<String, ?> details, Actor actor) {
        policies.recordAudit(actor, action, run, details);
        return run.state() instanceof RunState.Active state && !state.isDriven()
                ? continueRun(run, state.resume(), "", actor)
                : run;
    }

    /**
     * Ends the run immediately. A poll that is in progress cannot store its outcome, because this write increments the
     * run's optimistic-locking version (its epoch).
     */
    Run abandon(Run run, String reason, List<String> leftovers, Actor actor) {
        triggers.remove(run.id());
        Run abandonedRun =
                store.writeState(run, new RunState.Abandoned("Abandoned by " + actor + ": " + reason), clock.instant());
        policies.recordAudit(actor, "run.abandoned", run, Map.of("reason", reason, "left", leftovers));
        return abandonedRun;
    }

    /** Unlike a decision about a step, this does not resume a stopped run, which would also accept unrelated drift. */
    void recordLostNode(Run run, LostNode node, Actor actor) {
        policies.recordAudit(actor, "node.lost", run, Map.of("node", node.name(), "reason", node.reason()));
    }

    void recordConfirmation(Run run, StepId step, String comment, Actor actor) {
        policies.recordAudit(actor, "step.confirmed", run, Map.of("step", step.value(), "comment", comment));
        triggers.wakeUp(run.id());
    }
}
