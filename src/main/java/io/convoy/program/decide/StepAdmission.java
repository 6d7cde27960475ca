package io.convoy.program.decide;

import io.convoy.program.model.Member;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a run may start its next step or continue its current one. It performs no I/O. The rules are:
 *
 * <ol>
 * <li>A started step that cannot be interrupted always continues.
 * <li>A hold stops every other step.
 * <li>A forward step needs an open window. If the step cannot be interrupted, the window must stay open for its
 * 90th-percentile duration.
 * <li>Limits on clusters past their point of no return are checked when a cluster is about to pass it.
 * </ol>
 */
public final class StepAdmission {

    private StepAdmission() {}

    /** Returns the hold or closed window that withholds the step, if any. */
    public static Optional<WithholdReason> keeper(Member member, List<Hold> holds, NextStep next, Instant now) {
        if (next.begun() && !next.interruptible()) {
            return Optional.empty();
        }
        return Admission.held(member, holds, now)
                .or(() -> next.wayBack() ? Optional.empty() : closed(member, next, now));
    }

    /**
     * Returns the limit that prevents a cluster from passing its point of no return, if any. Call this only for the
     * step that passes it.
     */
    public static Optional<WithholdReason> passing(Roster roster, Situation situation, Member member) {
        // A cluster that has started this step is already counted.
        return situation.of(member).pastReturn()
                ? Optional.empty()
                : Usage.of(roster, situation).keepsFromPassing(member);
    }

    private static Optional<WithholdReason> closed(Member member, NextStep next, Instant now) {
        Duration length = next.interruptible() ? Duration.ZERO : next.longest();
        return member.open().isOpenFor(length, now)
                ? Optional.empty()
                : Optional.of(new WithholdReason.Closed(length, member.open().opensFor(length, now)));
    }
}
