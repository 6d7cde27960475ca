package io.convoy.migration.execution.runner;

import io.convoy.common.base.Actor;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.RunId;
import io.convoy.migration.execution.guard.DeletionGuards;
import io.convoy.migration.execution.notes.Leftover;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.execution.store.RunPlanSource;
import io.convoy.migration.execution.store.RunStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Ends a run (the execution of one cluster's migration plan) at its current step, without a rollback and without
 * deleting anything. Settings that the run changed temporarily, such as throttles, are restored by background jobs once
 * the run has ended.
 *
 * <p>What remains for the operator to handle, such as provisioned nodes or data without a verified copy, is stored as
 * <em>leftovers</em> in the run's notes, the key-value data that a run keeps across its steps.
 */
@ApplicationScoped
public class RunAbandonment {

    private final RunStore store;
    private final NoteStore noteStore;
    private final RunPlanSource plans;
    private final DeletionGuards guards;
    private final RunCommands commands;
    private final Clock clock;

    public RunAbandonment(
            RunStore store,
            NoteStore noteStore,
            RunPlanSource plans,
            DeletionGuards guards,
            RunCommands commands,
            Clock clock) {
        this.store = store;
        this.noteStore = noteStore;
        this.plans = plans;
        this.guards = guards;
        this.commands = commands;
        this.clock = clock;
    }

    /** Abandons a run in any state that is not final, even if its plan cannot be read. */
    @Transactional
    public Run abandon(RunId id, String reason, Actor actor) {
        Run run = commands.lockAndRead(id);
        if (run.state().isFinal()) {
            throw Refusal.conflict("Run " + id + " has ended (" + run.state().word() + ") and cannot be abandoned");
        }
        List<Attempt> attempts = store.listAttempts(id);
        JsonNotes notes = noteStore.open(id);
        Optional<Position> lastPosition = plans.findReadablePlan(run).map(plan -> Position.of(run, plan));
        List<Leftover> leftovers = new ArrayList<>(lastPosition
                .map(position ->
                        LeftoverFinder.listLeftovers(position, attempts, guards.listUnprovenLosses(position, notes)))
                .orElseGet(() -> LeftoverFinder.listWithoutPlan(attempts)));
        lastPosition
                .flatMap(position -> LeftoverFinder.findExpiringOffsets(position, notes))
                .ifPresent(leftovers::add);
        if (RestoredRecord.awaitsComparison(notes)) {
            leftovers.add(LeftoverFinder.FORGOTTEN_LEASES);
        }
        Leftover.saveAll(notes, leftovers);
        noteStore.save(id, notes);
        attempts.stream()
                .filter(Attempt::isOpen)
                .forEach(attempt -> store.saveAttempt(
                        id, attempt.withResult(Attempt.Result.FAILED, List.of("Interrupted"), clock.instant())));
        return commands.abandon(
                run, reason, leftovers.stream().map(Leftover::text).toList(), actor);
    }

    /** Lists what the run has left behind. The list is empty unless the run was abandoned. */
    @Transactional
    public List<Leftover> listLeftovers(Run run) {
        return run.state() instanceof RunState.Abandoned ? Leftover.listIn(noteStore.open(run.id())) : List.of();
    }
}
