package io.convoy.migration.execution.steps;

import io.convoy.common.base.DurationText;
import io.convoy.migration.execution.notes.FreezeCycle;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StreamGate;
import io.convoy.migration.schema.freeze.StreamActivity;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BooleanSupplier;

/** The {@link StreamGate} of one poll. Afterwards it decides, from what was asked and reported, whether a gap begins. */
final class CycleGate implements StreamGate {

    private final FreezeGaps gaps;
    private final CycleScope scope;
    private boolean isRequested;
    private boolean isReported;
    private boolean isStreaming;
    private boolean skipsGaps;
    private Optional<Outcome.Waiting> wait = Optional.empty();

    CycleGate(FreezeGaps gaps, CycleScope scope) {
        this.gaps = gaps;
        this.scope = scope;
    }

    @Override
    public Optional<Duration> requestStart() {
        if (!isRequested) {
            isRequested = true;
            if (!scope.usesGuardrails()) {
                wait = gaps.awaitLease(scope, skipsGaps);
            } else if (findFrozenCycle().isEmpty()) {
                // OpenPermitsPrecondition has already checked a cycle that is frozen.
                wait = gaps.awaitFreeze(scope);
            }
        }
        return Optional.of(scope.findCallTime()).filter(time -> wait.isEmpty() && !time.isZero());
    }

    @Override
    public boolean requestRepair() {
        if (requestStart().isEmpty()) {
            return false;
        }
        wait = findFrozenCycle()
                .filter(cycle -> scope.usesGuardrails() && cycle.isTooLateForRepair(scope.longestFreeze(), scope.now()))
                .map(cycle -> new Outcome.Waiting(
                        Progress.unmeasured("The repair continues after the pause for schema changes, which begins in "
                                + DurationText.format(Duration.between(scope.now(), cycle.until()))),
                        FreezeSchemaHandler.POLL_INTERVAL));
        return wait.isEmpty();
    }

    @Override
    public void reportRunning(boolean isRunning) {
        isReported = true;
        isStreaming |= isRunning;
    }

    @Override
    public void skipGaps() {
        skipsGaps = true;
    }

    /** Returns the permit or the gap because of which nothing streams. */
    Optional<Outcome.Waiting> findWait() {
        return wait.filter(unused -> !isStreaming);
    }

    /**
     * Renews or ends the lease, and begins or postpones a gap that is due.
     *
     * @param prepareGap the {@link GapCheck}s of the step
     * @return whether the next poll should follow at once
     */
    boolean finishPoll(OptionalDouble copied, BooleanSupplier prepareGap) {
        if (isStreaming) {
            scope.findCycle().ifPresent(scope::save);
            return false;
        }
        if (!scope.usesGuardrails() && !isRequested) {
            settleLease();
            return false;
        }
        Optional<FreezeCycle> next =
                findFrozenCycle().filter(this::isGapDue).flatMap(cycle -> endFreeze(cycle, copied, prepareGap));
        next.ifPresent(scope::save);
        return next.isPresent();
    }

    /**
     * Ends the lease if its repairs have ended. Without their owner's report the nodes decide. They also show other tools'
     * repairs, so they can delay the gap by one longest freeze at most.
     */
    void settleLease() {
        scope.findCycle().filter(cycle -> cycle.isLeasedAt(scope.now())).ifPresent(cycle -> {
            if (isReported || gaps.readActivity(scope).isQuiet()) {
                cycle.withLeaseUntil(scope.now()).saveTo(scope.notes(), scope.name());
            } else if (scope.now().isBefore(cycle.until().plus(scope.longestFreeze()))) {
                scope.save(cycle);
            }
        });
    }

    /** A poll that has not reached the streams leaves the latest of them time to appear on the nodes. */
    private boolean isGapDue(FreezeCycle cycle) {
        return (isReported || isRequested)
                ? wait.isEmpty() && scope.findCallTime().isZero()
                : scope.now().isAfter(cycle.until().plus(IdleRunGaps.IDLE_TIME));
    }

    /**
     * Asks the nodes, because a stream that was started just before a crash of Convoy is recorded nowhere. What outlasts the
     * time for such a stream belongs to another tool, and must stop neither the gaps nor the copy.
     */
    private Optional<FreezeCycle> endFreeze(FreezeCycle cycle, OptionalDouble copied, BooleanSupplier prepareGap) {
        Duration longest = scope.longestFreeze();
        StreamActivity activity = gaps.readActivity(scope);
        boolean isOverdue = isRequested
                && scope.now()
                        .isAfter(cycle.until()
                                .plus(Collections.min(List.of(FreezeCycle.LEASE_TIME, longest.dividedBy(4)))));
        boolean isNodeDown = isRequested && !activity.doAllNodesAnswer();
        // A node that is only cut off would return with its guardrails set, and refuse a permitted drop.
        boolean canRelease = !isNodeDown || !scope.usesGuardrails();
        if (canRelease && !activity.mayStream() && (!activity.mayRepair() || isOverdue) && prepareGap.getAsBoolean()) {
            return Optional.of(cycle.beginGap(longest, copied, scope.now()));
        }
        // The streams wait out a reboot, because in a rolling one the next attempt may find another node down.
        // They wait only once, so that a long outage does not idle the other nodes.
        return isOverdue || (isNodeDown && cycle.isPostponed(longest))
                ? Optional.of(cycle.postponeGap(longest, scope.now()))
                : Optional.empty();
    }

    private Optional<FreezeCycle> findFrozenCycle() {
        return scope.findCycle().filter(cycle -> cycle.phase() == FreezeCycle.Phase.FROZEN);
    }
}
