package io.convoy.migration.execution.runner;

import io.convoy.common.base.Actor;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.migration.execution.notes.CancelledDowntime;
import io.convoy.migration.execution.notes.LostNode;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.replan.ReturnedBrokers;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.FailureCounters;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.Amendment;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.execution.store.RunStore;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Puts a run on the plan of an approved amendment, in the caller's transaction. */
@ApplicationScoped
public class RunAmender {

    private final RunStore store;
    private final NoteStore noteStore;
    private final RunCommands commands;
    private final Clock clock;

    public RunAmender(RunStore store, NoteStore noteStore, RunCommands commands, Clock clock) {
        this.store = store;
        this.noteStore = noteStore;
        this.commands = commands;
        this.clock = clock;
    }

    /** Locks the run until the transaction ends, and has it polled afterwards. */
    public Run lock(RunId id) {
        return commands.lockAndRead(id);
    }

    /**
     * Switches the plan. Attempts and step memory are stored by step id, so they stay. A poll that is in progress cannot
     * store its outcome. A run that needs attention continues, unless a restore has stopped it; a paused one stays paused.
     *
     * @return the step whose open attempt was ended, because other steps now come first
     */
    public Optional<StepId> switchPlan(Run run, Position from, Position to, Amendment amendment, Actor actor) {
        Instant now = clock.instant();
        String name = "amendment " + amendment.number();
        StepId current = from.plan().steps().get(from.step()).id();
        if (from.direction() == RunState.Direction.FORWARD
                && CancelledDowntime.findReturning(noteStore.open(run.id()), current)
                        .isPresent()) {
            throw Refusal.conflict("The clients of " + run.cluster()
                    + " are still stopped. Start them on the old nodes as the run asks, then approve " + name);
        }
        Optional<Attempt> interrupted = store.listAttempts(run.id(), current, from.direction()).stream()
                .filter(attempt -> attempt.isOpen()
                        && !to.plan().steps().get(to.step()).id().equals(current))
                .findFirst();
        interrupted.ifPresent(attempt -> store.saveAttempt(
                run.id(),
                attempt.withFailureCounters(FailureCounters.NONE)
                        .withResult(Attempt.Result.FAILED, List.of("Interrupted by " + name), now)));
        amendment
                .proposal()
                .adopted()
                .forEach(step -> store.saveAttempt(
                        run.id(),
                        Attempt.begin(step, RunState.Direction.FORWARD, 1, run.epoch(), now)
                                .withResult(
                                        Attempt.Result.DONE,
                                        List.of("Not executed: " + name
                                                + " found the cluster in this state, and added the step for its undo"),
                                        now)));
        JsonNotes notes = noteStore.open(run.id());
        // The address is left out, because the replacement may have taken it over.
        amendment.proposal().replacedBrokers().forEach((node, id) -> new LostNode(
                        node, List.of(), Optional.of(id), "Replaced, according to " + name, actor.name(), now)
                .saveTo(notes));
        ReturnedBrokers.listIds(from.plan(), to.plan()).forEach(id -> LostNode.recordReturn(notes, id, now));
        noteStore.save(run.id(), notes);

        RunState.Active next = RunState.inProgressAt(to.step(), to.direction());
        if (run.state() instanceof RunState.NeedsAttention && !RestoredRecord.awaitsComparison(notes)) {
            commands.changeState(run, next, actor);
        } else if (run.state() instanceof RunState.NeedsAttention stop) {
            store.writeState(run, next.needsAttention(stop.reason()), now);
        } else {
            store.writeState(
                    run, run.state() instanceof RunState.Paused pause ? next.paused(pause.reason()) : next, now);
        }
        store.writePlan(run.id(), amendment.proposal().plan());
        return interrupted.map(Attempt::step);
    }
}
