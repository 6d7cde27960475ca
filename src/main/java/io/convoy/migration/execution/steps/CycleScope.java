package io.convoy.migration.execution.steps;

import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.migration.execution.notes.FreezeCycle;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.TunedFreeze;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The {@link FreezeCycle} that applies to one poll.
 *
 * @param name the step that owns the cycle, {@link FreezeCycle#REPAIRS} or {@link FreezeCycle#AFTERCARE}
 * @param continuesFreeze whether earlier steps have used a part of the first freeze
 */
record CycleScope(
        Cluster cluster,
        RunId run,
        RunNotes notes,
        StepId name,
        Duration longestFreeze,
        boolean continuesFreeze,
        Instant now) {

    /** The name of a copy of the run's latest freeze or gap, whichever step or repair owns it. */
    private static final StepId LATEST = new StepId("latest");

    static CycleScope of(Position position, StepContext context) {
        boolean isFrozen = SchemaWindows.reliesOnFreeze(position);
        return new CycleScope(
                context.cluster(),
                context.run(),
                context.notes(),
                isFrozen ? context.step() : FreezeCycle.REPAIRS,
                TunedFreeze.findIn(context.notes())
                        .or(() -> SchemaWindows.findLongestFreeze(position))
                        .orElseGet(() -> MigrationTarget.longestFreezeOf(context.cluster())),
                isFrozen && position.plan().outline().isFrozenBefore(position.step() - 1),
                context.now());
    }

    /** Returns whether the run's schema freeze protects the streams. Otherwise a lease does. */
    boolean usesGuardrails() {
        return !name.equals(FreezeCycle.REPAIRS) && !name.equals(FreezeCycle.AFTERCARE);
    }

    Optional<FreezeCycle> findCycle() {
        return FreezeCycle.find(notes, name);
    }

    /** Saves the cycle with a renewed lease if it needs one, and shortens a freeze whose bound has been lowered. */
    void save(FreezeCycle cycle) {
        if (cycle.phase() == FreezeCycle.Phase.GAP) {
            cycle.saveTo(notes, name);
            saveAsLatest(cycle);
            return;
        }
        FreezeCycle bounded = cycle.withUntil(Collections.min(List.of(cycle.until(), now.plus(longestFreeze))));
        // Whole minutes spare most polls a write.
        Instant leaseEnd = now.plus(FreezeCycle.LEASE_TIME).truncatedTo(ChronoUnit.MINUTES);
        (usesGuardrails() ? bounded : bounded.withLeaseUntil(leaseEnd)).saveTo(notes, name);
        if (cycle.phase() == FreezeCycle.Phase.FROZEN) {
            saveAsLatest(new FreezeCycle(bounded.phase(), bounded.since(), bounded.until(), bounded.fraction()));
        }
    }

    void saveAsLatest(FreezeCycle cycle) {
        cycle.saveTo(notes, LATEST);
    }

    /** Returns when the gap after the run's latest freeze or repair is due, unless it has begun or was due long ago. */
    Optional<Instant> findOutstandingGap() {
        return FreezeCycle.find(notes, LATEST)
                .filter(cycle -> cycle.phase() == FreezeCycle.Phase.FROZEN)
                .map(FreezeCycle::until)
                .filter(now.minus(longestFreeze)::isBefore);
    }

    Duration findCallTime() {
        return findCycle().map(cycle -> cycle.findCallTime(longestFreeze, now)).orElse(Duration.ZERO);
    }
}
