package io.convoy.migration.execution.steps;

import io.convoy.common.base.DurationText;
import io.convoy.common.base.Plurals;
import io.convoy.migration.execution.notes.FreezeCycle;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.StepTrait;
import io.convoy.migration.schema.freeze.FreezeProgress;
import io.convoy.migration.schema.freeze.SchemaFreezes;
import io.convoy.migration.schema.permits.SchemaFreeze;
import io.convoy.migration.schema.permits.WaitingJobs;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Lifts the schema freeze for the gaps of a rebuild or a view repair, and sets it again. The step's
 * handler begins a gap when its
 * streams have ended, and is not called until the freeze is back.
 *
 * <p>A gap lasts until its earliest end, and then until the {@link WaitingJobs} have had their turn or their time to
 * return is over. Jobs that are refused again, because a node is down, keep it open for at most half of the longest freeze.
 */
@Singleton
class FreezeGaps {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private final SchemaFreezes freezes;
    private final WaitingJobs waitingJobs;

    FreezeGaps(SchemaFreezes freezes, WaitingJobs waitingJobs) {
        this.freezes = freezes;
        this.waitingJobs = waitingJobs;
    }

    /** Returns the step's outcome during a gap, or empty if the schema is to be frozen. */
    Optional<Outcome> keepGapOpen(Position position, StepContext context) {
        return SchemaWindows.findLongestFreeze(position)
                .flatMap(longest -> FreezeCycle.find(context.notes(), context.step())
                        .filter(cycle -> cycle.phase() == FreezeCycle.Phase.GAP)
                        .map(gap -> advanceGap(gap, longest, context)));
    }

    private Outcome advanceGap(FreezeCycle gap, Duration longestFreeze, StepContext context) {
        Instant now = context.now();
        Instant latestEnd =
                gap.since().plus(Collections.max(List.of(WaitingJobs.RETURN_TIME, longestFreeze.dividedBy(2))));
        int jobs = now.isBefore(latestEnd) ? waitingJobs.count(context.cluster().name()) : 0;
        if (jobs == 0 && !now.isBefore(gap.until())) {
            gap.endGap().saveTo(context.notes(), context.step());
            return report(gap, "The pause for schema changes is over", Duration.ZERO);
        }
        FreezeProgress release =
                freezes.release(context.cluster(), context.run(), "the copy pauses for schema changes");
        // The remaining time changes with every poll, so the pause does not count as a stall.
        String detail = now.isBefore(gap.until())
                ? "for at least " + DurationText.format(Duration.between(now, gap.until()))
                : "for at most " + DurationText.format(Duration.between(now, latestEnd)) + ", because "
                        + Plurals.format(jobs, "refused job has", "refused jobs have") + " not been served yet";
        return report(
                gap,
                release.isComplete() ? "The copy pauses for schema changes, " + detail : release.describe(),
                POLL_INTERVAL);
    }

    /**
     * Begins the next freeze of a rebuild. The caller has requested it, and found no open permit.
     *
     * @return the step's outcome if the rebuild must not stream yet
     */
    Optional<Outcome> beginFreeze(Position position, StepContext context) {
        Optional<Duration> longestFreeze = SchemaWindows.findLongestFreeze(position);
        if (longestFreeze.isEmpty()) {
            return Optional.empty();
        }
        Optional<FreezeCycle> cycle = FreezeCycle.find(context.notes(), context.step());
        if (RestoredRecord.existsIn(context.notes())
                && cycle.map(found -> found.phase() == FreezeCycle.Phase.FROZEN).orElse(true)) {
            // The backup may show a freeze that has been released since.
            FreezeProgress progress = freezes.enforce(context.cluster(), context.run());
            if (!progress.coversReachableNodes()) {
                return Optional.of(Outcome.waiting(progress.describe(), POLL_INTERVAL));
            }
        }
        if (cycle.isPresent()) {
            if (cycle.get().phase() == FreezeCycle.Phase.FROZEN) {
                return Optional.empty();
            }
            FreezeProgress progress = freezes.enforce(context.cluster(), context.run());
            if (!progress.coversReachableNodes()) {
                return Optional.of(report(cycle.get(), progress.describe(), POLL_INTERVAL));
            }
        }
        Instant requestedAt = freezes.find(context.cluster().name())
                .map(SchemaFreeze::requestedAt)
                .orElse(context.now());
        // A view repair continues the freeze of the steps before it, and gets only the time that they have left.
        boolean continuesFreeze = cycle.isEmpty()
                && SchemaWindows.findGaps(position)
                        .filter(StepTrait.LeavesGaps::continuesFreeze)
                        .isPresent();
        FreezeCycle.beginFreeze(requestedAt, longestFreeze.get(), continuesFreeze ? requestedAt : context.now())
                .saveTo(context.notes(), context.step());
        return Optional.empty();
    }

    private static Outcome report(FreezeCycle gap, String detail, Duration checkAgainAfter) {
        return new Outcome.Waiting(new Progress(detail, gap.fraction(), List.of()), checkAgainAfter);
    }
}
