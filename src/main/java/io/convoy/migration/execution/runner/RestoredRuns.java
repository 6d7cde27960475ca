package io.convoy.migration.execution.runner;

import io.convoy.common.base.Actor;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.execution.store.RunStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.util.List;

/** Stops the runs of a restored database, because their clusters may have changed since the backup. */
@ApplicationScoped
public class RestoredRuns {

    private final RunStore store;
    private final RunCommands commands;
    private final NoteStore noteStore;
    private final Clock clock;

    RestoredRuns(RunStore store, RunCommands commands, NoteStore noteStore, Clock clock) {
        this.noteStore = noteStore;
        this.clock = clock;
        this.store = store;
        this.commands = commands;
    }

    /**
     * Puts every unfinished run into the state {@code NEEDS_ATTENTION}, and returns how many there are. Pausing them
     * would not be enough: resuming a wave resumes all its paused runs, whereas an operator must check each of these
     * individually.
     */
    @Transactional(Transactional.TxType.MANDATORY)
    public int stopAll(String backupTime) {
        List<Run> runs = store.listActiveRuns();
        for (Run run : runs) {
            // A pending pause or rollback request is discarded. Otherwise a rollback requested before the backup would
            // begin on a cluster that may have changed since.
            store.findRequest(run.id()).ifPresent(request -> store.clearRequest(run.id(), request.kind()));
            commands.changeState(
                    run, ClaimDecision.activeState(run).needsAttention(describe(run, backupTime)), Actor.CONVOY);
            JsonNotes notes = noteStore.open(run.id());
            new RestoredRecord(clock.instant(), false).saveTo(notes);
            noteStore.save(run.id(), notes);
        }
        return runs.size();
    }

    /** Returns whether the run was ever restored, whatever state it has had since. */
    @Transactional
    public boolean wasRestored(Run run) {
        return RestoredRecord.existsIn(noteStore.open(run.id()));
    }

    /** 0.2.0 recognises the first words, also while it runs beside this version. */
    private static String describe(Run run, String backupTime) {
        String reason = run.state().reason();
        return "Convoy was restored from a backup of " + backupTime + ", and the cluster may have changed since."
                + " Retry or roll back only if the cluster is still at this step; otherwise abandon the run."
                + " Convoy cannot undo later changes, so check throttles, stream limits, Reaper's schedules and where clients connect yourself."
                + " At the backup the run was " + run.state().word() + (reason.isEmpty() ? "" : ": " + reason);
    }
}
