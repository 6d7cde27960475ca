package io.convoy.migration.execution.steps;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.notes.FreezeCycle;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.execution.store.RunStore;
import io.convoy.migration.schema.freeze.SchemaFreezes;
import io.quarkus.arc.All;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lifts the schema freeze of a run that starts no streams, because it is paused, stopped, outside its maintenance window,
 * or held after a restore. The calls that it has started end first.
 */
@Singleton
class IdleRunGaps {

    /** A rebuild call that the last poll has started is visible as a stream within this time. */
    static final Duration IDLE_TIME = Duration.ofSeconds(30);

    /** A run's epoch, and since when this instance has seen it. Every poll changes the epoch. */
    private record Sighting(RunId run, long epoch, Instant since) {}

    private final RunStore runs;
    private final NoteStore noteStore;
    private final SchemaFreezes freezes;
    private final List<GapCheck> gapChecks;
    private final Clock clock;
    private final Map<ClusterName, Sighting> sightings = new ConcurrentHashMap<>();

    IdleRunGaps(RunStore runs, NoteStore noteStore, SchemaFreezes freezes, @All List<GapCheck> gapChecks, Clock clock) {
        this.runs = runs;
        this.noteStore = noteStore;
        this.freezes = freezes;
        this.gapChecks = gapChecks;
        this.clock = clock;
    }

    /** Begins a gap and releases the run's freeze, if the run is idle and its streams have ended. */
    void releaseIfIdle(Cluster cluster, RunId id, Position position) {
        readRun(id)
                .filter(run -> Position.of(run, position.plan()).isSameAs(position) && isIdle(run))
                .filter(run -> beginGap(cluster, run, position))
                .ifPresent(run -> freezes.releaseIf(
                        cluster,
                        id,
                        "its run is not copying data",
                        () -> readRun(id).orElseThrow().epoch() == run.epoch()));
    }

    private Optional<Run> readRun(RunId id) {
        return QuarkusTransaction.requiringNew().call(() -> runs.findRun(id));
    }

    private boolean isIdle(Run run) {
        Instant now = clock.instant();
        // The polls of a restored run start nothing until it has been compared with its cluster.
        boolean isHeld = RestoredRecord.awaitsComparison(noteStore.open(run.id()));
        Sighting sighting = sightings.merge(
                run.cluster(),
                new Sighting(run.id(), run.epoch(), now),
                (earlier, latest) -> earlier.run().equals(latest.run()) && (isHeld || earlier.epoch() == latest.epoch())
                        ? earlier
                        : latest);
        // A run in the state Running may be in the middle of a slow poll.
        return !(run.state() instanceof RunState.Running)
                && !now.isBefore(sighting.since().plus(IDLE_TIME));
    }

    private boolean beginGap(Cluster cluster, Run run, Position position) {
        StepId stepId = position.plan().steps().get(position.step()).id();
        Instant now = clock.instant();
        JsonNotes notes = noteStore.open(run.id());
        if (FreezeCycle.find(notes, stepId)
                .filter(cycle -> cycle.phase() == FreezeCycle.Phase.GAP)
                .isEmpty()) {
            StepContext context = new StepContext(
                    run.id(), stepId, position.direction(), cluster, 1, now, now, Optional.empty(), notes);
            if (!freezes.readStreamActivity(cluster).isQuiet() || !GapCheck.prepareAll(gapChecks, position, context)) {
                return false;
            }
            FreezeCycle.beginIdleGap(now).saveTo(notes, stepId);
        }
        return QuarkusTransaction.requiringNew().call(() -> {
            // If the run has been polled meanwhile, it may have started another stream.
            boolean isUnchanged = runs.lockIfActive(run.id())
                    && runs.findRun(run.id()).orElseThrow().epoch() == run.epoch();
            if (isUnchanged) {
                noteStore.save(run.id(), notes);
            }
            return isUnchanged;
        });
    }
}
