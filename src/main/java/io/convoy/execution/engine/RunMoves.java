package io.convoy.execution.engine;

import io.convoy.base.Actor;
import io.convoy.base.Refusal;
import io.convoy.base.RunId;
import io.convoy.base.StepId;
import io.convoy.execution.run.Run;
import io.convoy.execution.run.RunRequest;
import io.convoy.execution.run.RunState;
import io.convoy.execution.store.RunStore;
import io.convoy.execution.triggers.RunTriggers;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Applies operators' commands to a run. Each command updates the run, its trigger and the audit log in the caller's
 * transaction.
 */
@ApplicationScoped
public class RunMoves {

    private final RunStore store;
    private final RunTriggers triggers;
    private final RunGuards guards;
    private final Clock clock;

    public RunMoves(RunStore store, RunTriggers triggers, RunGuards guards, Clock clock) {
        this.store = store;
        this.triggers = triggers;
        this.guards = guards;
        this.clock = clock;
    }

    void begin(Run run, Instant now) {
        guards.audit(
                run.startedBy(),
                "run.created",
                run,
                Map.of("planDigest", run.planDigest().value()));
        triggers.schedule(run.id(), now);
    }

    Run move(Run run, RunState next, Actor by) {
        return move(run, next, next.reason(), by);
    }

    private Run move(Run run, RunState next, String reason, Actor by) {
        Run moved = store.write(run, next, clock.instant());
        guards.audit(by, "run." + next.word().toLowerCase(Locale.ROOT), run, reason);
        return moved;
    }

    /** Continues a stopped run on an operator's command, which also accepts the drift reported so far. */
    Run drive(Run run, RunState next, String reason, Actor by) {
        triggers.schedule(run.id(), clock.instant());
        guards.accept(run, by);
        return move(run, next, reason, by);
    }

    void ask(Run run, RunRequest request, String reason) {
        triggers.wakeUp(run.id());
        store.request(run.id(), request);
        guards.audit(
                request.by(),
                "run.asked-to-" + request.kind().name().toLowerCase(Locale.ROOT).replace('_', '-'),
                run,
                reason);
    }

    /**
     * Serialises the caller with the run's polls and with other operators, and then reads the run. The run is polled
     * soon afterwards.
     */
    Run lock(RunId id) {
        if (store.count("id", id.value()) == 0) {
            throw Refusal.notFound("There is no run " + id);
        }
        triggers.wakeUp(id);
        return store.findRun(id).orElseThrow();
    }

    /** Records an operator's decision about the current step, and continues the run if it is stopped. */
    Run decide(Run run, String act, Map<String, ?> details, Actor by) {
        guards.audit(by, act, run, details);
        return run.state() instanceof RunState.Active at && !at.isDriven() ? drive(run, at.goesOn(), "", by) : run;
    }

    /** Ends the run immediately. The outcome of a poll that is in progress is rejected because of its stale epoch. */
    Run abandon(Run run, String reason, List<String> left, Actor by) {
        triggers.remove(run.id());
        Run ended = store.write(run, new RunState.Abandoned("Abandoned by " + by + ": " + reason), clock.instant());
        guards.audit(by, "run.abandoned", run, Map.of("reason", reason, "left", left));
        return ended;
    }

    void confirmed(Run run, StepId step, String comment, Actor by) {
        guards.audit(by, "step.confirmed", run, Map.of("step", step.value(), "comment", comment));
        triggers.wakeUp(run.id());
    }
}
