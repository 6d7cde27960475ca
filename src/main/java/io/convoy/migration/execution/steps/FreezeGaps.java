package io.convoy.migration.execution.steps;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.DurationText;
import io.convoy.common.base.Plurals;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.notes.FreezeCycle;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.schema.freeze.FreezeProgress;
import io.convoy.migration.schema.freeze.SchemaFreezes;
import io.convoy.migration.schema.freeze.StreamActivity;
import io.convoy.migration.schema.permits.Permit;
import io.convoy.migration.schema.permits.SchemaFreeze;
import io.convoy.migration.schema.permits.SchemaPermits;
import io.convoy.migration.schema.permits.WaitingJobs;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * Takes a {@link FreezeCycle} from a gap to the next freeze. {@link CycleGate} begins the gaps.
 *
 * <ol>
 * <li>A gap lasts until its earliest end, and then until the {@link WaitingJobs} have had their turn or their time to
 * return is over. Jobs that are refused again, because a node is down, keep it open for at most half of the longest freeze.
 * <li>The refusal of new permits is committed.
 * <li>The open permits end.
 * <li>Under a run's schema freeze, the guardrails are set.
 * </ol>
 */
@Singleton
class FreezeGaps {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /** A lease with less time left might end before this poll's renewal is committed. */
    private static final Duration LEASE_MARGIN = Duration.ofMinutes(5);

    private final SchemaFreezes freezes;
    private final SchemaPermits permits;
    private final WaitingJobs waitingJobs;

    FreezeGaps(SchemaFreezes freezes, SchemaPermits permits, WaitingJobs waitingJobs) {
        this.freezes = freezes;
        this.permits = permits;
        this.waitingJobs = waitingJobs;
    }

    /** Returns why a step under the run's schema freeze must wait, or empty if the freeze is in effect. */
    Optional<Outcome.Waiting> awaitFreeze(CycleScope scope) {
        return keepGapOpen(scope).or(() -> requestFreeze(scope)).or(() -> beginFreeze(scope));
    }

    /** The freeze exists already, unless a gap has ended or an operator has skipped the step that sets it. */
    Optional<Outcome.Waiting> requestFreeze(CycleScope scope) {
        freezes.requestFreeze(
                scope.cluster().name(), scope.run(), "Run " + scope.run() + " streams data to a new datacenter");
        return awaitPermits(scope.cluster().name());
    }

    /**
     * Returns why a repair outside a schema freeze must wait, or empty if no job has a permit or can get one. The notes must
     * be committed between two calls.
     */
    Optional<Outcome.Waiting> awaitLease(CycleScope scope, boolean skipsGaps) {
        Optional<Outcome.Waiting> gap = skipsGaps ? Optional.empty() : keepGapOpen(scope);
        if (gap.isPresent()) {
            return gap;
        }
        Instant now = scope.now();
        ClusterName cluster = scope.cluster().name();
        FreezeCycle cycle = scope.findCycle()
                .filter(found -> found.phase() != FreezeCycle.Phase.GAP && !found.isOver(scope.longestFreeze(), now))
                .orElseGet(() -> FreezeCycle.requestFreeze(OptionalDouble.empty(), now));
        scope.save(cycle);
        if (!cycle.isLeasedAt(now.plus(LEASE_MARGIN))) {
            // A repair can delay the step that sets or releases the freeze, which protects nothing meanwhile.
            freezes.release(scope.cluster(), scope.run(), "its run is not copying data");
            return Optional.of(report(cycle, "Convoy stops granting permits before it repairs", Duration.ZERO));
        }
        Optional<Outcome.Waiting> wait = awaitPermits(cluster);
        if (wait.isEmpty() && cycle.phase() == FreezeCycle.Phase.FREEZING) {
            FreezeCycle frozen = FreezeCycle.beginFreeze(cycle.since(), scope.longestFreeze(), now);
            scope.save(skipsGaps ? frozen : keepOutstandingGap(frozen, scope));
        } else if (wait.isEmpty() && scope.findCallTime().isZero() && (skipsGaps || waitingJobs.count(cluster) == 0)) {
            // Without guardrails, only a job that has asked for a permit needs a gap.
            scope.save(FreezeCycle.beginFreeze(now, scope.longestFreeze(), now));
        }
        return wait;
    }

    /** Returns why the removal of nodes must wait. It has no gaps, so the jobs that it refuses get theirs from the next repair or copy. */
    Optional<Outcome.Waiting> awaitRemoval(CycleScope scope) {
        FreezeCycle frozen = FreezeCycle.beginFreeze(scope.now(), scope.longestFreeze(), scope.now());
        scope.saveAsLatest(keepOutstandingGap(frozen, scope));
        return awaitPermits(scope.cluster().name());
    }

    /** Waits for the open permits, which may outlast the step's time limit. New ones must be refused already. */
    private Optional<Outcome.Waiting> awaitPermits(ClusterName cluster) {
        List<Permit> openPermits = permits.listOpenAfterPendingGrants(cluster);
        if (openPermits.isEmpty()) {
            return Optional.empty();
        }
        String detail = new FreezeProgress.WaitingForPermits(openPermits).describe()
                + ". The run continues by itself. To end a permit whose job has stopped, send DELETE /api/v1/clusters/"
                + cluster + "/schema-permits/" + openPermits.get(0).id();
        return Optional.of(new Outcome.Waiting(Progress.unmeasured(detail), FreezeSchemaHandler.POLL_INTERVAL, true)
                .addCondition(RunCode.SCHEMA_PERMIT_OPEN.toCondition(detail)));
    }

    StreamActivity readActivity(CycleScope scope) {
        return freezes.readStreamActivity(scope.cluster());
    }

    private Optional<Outcome.Waiting> keepGapOpen(CycleScope scope) {
        return scope.findCycle()
                .filter(cycle -> cycle.phase() == FreezeCycle.Phase.GAP)
                .map(gap -> advanceGap(restartIfMissed(gap, scope), scope));
    }

    /** The poll after a gap's start releases the freeze. If it comes late, as after a crash, the gap's time has served no job. */
    private FreezeCycle restartIfMissed(FreezeCycle gap, CycleScope scope) {
        boolean isMissed = !scope.now().isBefore(gap.until())
                && freezes.find(scope.cluster().name())
                        .filter(freeze -> freeze.belongsTo(scope.run())
                                && !freeze.isReleasing()
                                && freeze.requestedAt().isBefore(gap.since()))
                        .isPresent();
        if (!isMissed) {
            return gap;
        }
        FreezeCycle restarted = gap.beginGap(scope.longestFreeze(), gap.fraction(), scope.now());
        scope.save(restarted);
        return restarted;
    }

    private Outcome.Waiting advanceGap(FreezeCycle gap, CycleScope scope) {
        Instant now = scope.now();
        Instant latestEnd = gap.since()
                .plus(Collections.max(
                        List.of(WaitingJobs.RETURN_TIME, scope.longestFreeze().dividedBy(2))));
        int jobs = now.isBefore(latestEnd) ? waitingJobs.count(scope.cluster().name()) : 0;
        if (jobs == 0 && !now.isBefore(gap.until())) {
            scope.save(FreezeCycle.requestFreeze(gap.fraction(), now));
            return report(gap, "The pause for schema changes is over", Duration.ZERO);
        }
        FreezeProgress release = freezes.release(scope.cluster(), scope.run(), "the copy pauses for schema changes");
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

    private Optional<Outcome.Waiting> beginFreeze(CycleScope scope) {
        Optional<FreezeCycle> cycle = scope.findCycle();
        // A backup may show a freeze that has been released since.
        if (cycle.filter(found -> found.phase() == FreezeCycle.Phase.FROZEN
                        && !RestoredRecord.invalidates(found.since(), scope.notes()))
                .isPresent()) {
            return Optional.empty();
        }
        // After a skipped freeze step, a background job enforces the first freeze on the reachable nodes.
        if (cycle.isPresent() || RestoredRecord.existsIn(scope.notes())) {
            FreezeProgress progress = freezes.enforce(scope.cluster(), scope.run());
            if (!progress.coversReachableNodes()) {
                OptionalDouble fraction = cycle.map(FreezeCycle::fraction).orElse(OptionalDouble.empty());
                return Optional.of(
                        new Outcome.Waiting(new Progress(progress.describe(), fraction, List.of()), POLL_INTERVAL));
            }
        }
        Instant requestedAt = freezes.find(scope.cluster().name())
                .map(SchemaFreeze::requestedAt)
                .orElse(scope.now());
        // Jobs may have been refused since a restore, under a freeze that the backup does not show.
        Instant refusedSince = RestoredRecord.findTime(scope.notes())
                .filter(restoredAt -> cycle.isEmpty() && restoredAt.isBefore(requestedAt))
                .orElse(requestedAt);
        FreezeCycle frozen = FreezeCycle.beginFreeze(
                refusedSince,
                scope.longestFreeze(),
                cycle.isEmpty() && scope.continuesFreeze() ? requestedAt : scope.now());
        scope.save(cycle.isEmpty() ? keepOutstandingGap(frozen, scope) : frozen);
        return Optional.empty();
    }

    /** A copy or a repair can directly follow another. The jobs that still wait then get the gap that they were told. */
    private FreezeCycle keepOutstandingGap(FreezeCycle frozen, CycleScope scope) {
        return scope.findOutstandingGap()
                .filter(due -> due.isBefore(frozen.until())
                        && waitingJobs.count(scope.cluster().name()) > 0)
                .map(due -> frozen.withUntil(Collections.max(List.of(due, scope.now()))))
                .orElse(frozen);
    }

    private static Outcome.Waiting report(FreezeCycle gap, String detail, Duration checkAgainAfter) {
        return new Outcome.Waiting(new Progress(detail, gap.fraction(), List.of()), checkAgainAfter);
    }
}
