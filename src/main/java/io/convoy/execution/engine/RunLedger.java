package io.convoy.execution.engine;

import io.convoy.base.Actor;
import io.convoy.base.RunId;
import io.convoy.execution.notes.StepOverride;
import io.convoy.execution.run.Attempt;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Run;
import io.convoy.execution.run.RunRequest;
import io.convoy.execution.run.RunState;
import io.convoy.execution.run.UpcomingStep;
import io.convoy.execution.store.ConfirmationStore;
import io.convoy.execution.store.FrozenPlans;
import io.convoy.execution.store.JsonMemory;
import io.convoy.execution.store.JsonNotes;
import io.convoy.execution.store.NoteStore;
import io.convoy.execution.store.RunStore;
import io.convoy.execution.triggers.FiredTrigger;
import io.convoy.execution.triggers.RunTriggers;
import io.convoy.plan.model.PlannedStep;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** Runs the two transactions around every handler call: the claim before it and the settlement after it. */
@ApplicationScoped
public class RunLedger {

    private final RunStore store;
    private final ConfirmationStore confirmations;
    private final NoteStore notes;
    private final LookAhead lookAhead;
    private final RunTriggers triggers;
    private final RunGuards guards;

    public RunLedger(
            RunStore store,
            ConfirmationStore confirmations,
            NoteStore notes,
            FrozenPlans plans,
            RunTriggers triggers,
            RunGuards guards) {
        this.store = store;
        this.confirmations = confirmations;
        this.notes = notes;
        this.lookAhead = new LookAhead(store, plans, guards);
        this.triggers = triggers;
        this.guards = guards;
    }

    /**
     * Claims the run's next handler call. Returns empty if there is nothing to call now; the next poll is then already
     * scheduled, if one is needed.
     */
    @Transactional
    public Optional<ClaimedStep> claim(FiredTrigger trigger, Instant now) {
        if (!triggers.lockForClaim(trigger)) {
            return Optional.empty();
        }
        Run run = store.findRun(trigger.run()).orElseThrow();
        Optional<RunRequest> request = store.takeRequest(run.id());
        boolean isToGoOn = request.isPresent() || run.state().isDriven();
        Optional<Prospect> prospect =
                isToGoOn && !run.state().isFinal() ? lookAhead.of(run, request.isPresent(), now) : Optional.empty();
        return carryOut(Claim.decide(run, request, prospect, now), run, now);
    }

    private Optional<ClaimedStep> carryOut(Claim claim, Run run, Instant now) {
        if (claim instanceof Claim.Call call) {
            return Optional.of(begin(run, call.prospect(), now));
        }
        if (claim instanceof Claim.Tell told) {
            guards.tell(run, told.changes());
            move(run, told.next(), Actor.CONVOY, now);
        } else if (claim instanceof Claim.Move move) {
            move(run, move.next(), move.by(), now);
        } else if (claim instanceof Claim.Withhold withheld) {
            hold(run, withheld.next(), now);
        } else if (claim instanceof Claim.Refuse refused) {
            guards.audit(refused.by(), "run.rollback-refused", run, refused.why());
            triggers.schedule(run.id(), now);
        } else {
            triggers.suspend(run.id());
        }
        return Optional.empty();
    }

    /** Makes the run wait. Its state is written only when the reason changes, not on every poll. */
    private void hold(Run run, RunState.Waiting next, Instant now) {
        if (!run.state().reason().equals(next.reason())) {
            store.write(run, next, now);
        }
        triggers.schedule(run.id(), next.until());
    }

    private ClaimedStep begin(Run run, Prospect seen, Instant now) {
        Run present = store.write(run, Claim.position(run).goesOn(), now);
        UpcomingStep ahead = seen.ahead();
        PlannedStep planned = ahead.planned();
        Attempt attempt = seen.attempt(present.epoch(), now);
        store.save(run.id(), attempt);
        if (seen.beginsTheRun()) {
            guards.audit(run.startedBy(), "run.started", run, "Plan revision " + run.planRevision());
        }
        if (!ahead.begun()) {
            guards.audit(Actor.CONVOY, "step.begun", run, begun(ahead, attempt));
        }
        Optional<String> answer =
                confirmations.commentOf(new ConfirmationStore.Asked(run.id(), planned.id(), ahead.direction()));
        JsonMemory memory = store.memory(run.id(), planned.id(), ahead.direction());
        JsonNotes kept = notes.open(run.id());
        Optional<StepOverride> override =
                StepOverride.find(kept, planned.id(), ahead.direction().name());
        return new ClaimedStep(
                present, seen.plan(), planned, ahead.direction(), attempt, memory, kept, answer, override);
    }

    private static Map<String, ?> begun(UpcomingStep ahead, Attempt attempt) {
        PlannedStep planned = ahead.planned();
        return Map.of(
                "step", planned.id().value(),
                "direction", attempt.direction().name(),
                "attempt", attempt.number(),
                "interruptible", planned.apply().canBeInterrupted(),
                "passesReturn", ahead.passesReturn(),
                "expected", planned.expected().toSeconds(),
                "longest", ahead.longest().toSeconds());
    }

    /** Stores the outcome of a handler call and schedules the next poll. */
    @Transactional
    public void settle(ClaimedStep work, Outcome outcome, Instant now) {
        Settlement settlement = Settlement.of(work, outcome, guards.retryPolicy(), now);
        arrange(work.run().id(), settlement.state(), now);
        store.write(work.run(), settlement.state(), now);
        remember(work, outcome);
        notes.save(work.run().id(), work.notes());
        store.save(work.run().id(), settlement.attempt());
        if (settlement.state() instanceof RunState.Succeeded) {
            guards.announceSuccess(work.run(), work.plan());
        }
        settlement
                .noteworthy()
                .ifPresent(act -> guards.audit(
                        Actor.CONVOY,
                        act,
                        work.run(),
                        Map.of(
                                "step",
                                work.planned().id().value(),
                                "notes",
                                settlement.attempt().notes())));
    }

    /** Stores the step memory if it has changed, and deletes it when the step is done. */
    private void remember(ClaimedStep work, Outcome outcome) {
        Optional<String> kept = outcome instanceof Outcome.Done
                ? Optional.empty()
                : work.memory().after();
        if (!kept.equals(work.memory().before())) {
            store.remember(work.run().id(), work.planned().id(), work.direction(), kept);
        }
    }

    private void arrange(RunId id, RunState state, Instant now) {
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

    private void move(Run run, RunState next, Actor by, Instant now) {
        arrange(run.id(), next, now);
        store.write(run, next, now);
        guards.audit(by, "run." + next.word().toLowerCase(java.util.Locale.ROOT), run, next.reason());
    }
}
