package io.convoy.history.past;

import java.time.Instant;
import java.util.Optional;

/**
 * A hold that the audit log shows as set and not yet removed.
 *
 * @param setBy a description of the audit entry that set it
 */
public record HoldThen(String scope, Instant since, Optional<Instant> until, String setBy) {

    public static HoldThen of(Act set) {
        String until = set.text("until");
        Optional<Instant> end = until.isEmpty() ? Optional.empty() : Optional.of(Instant.parse(until));
        return new HoldThen(set.subject(), set.at(), end, set.place());
    }

    /**
     * Merges this hold with a later one for the same scope. If this hold is still active then, its start time is kept.
     */
    public HoldThen followedBy(HoldThen next) {
        boolean stands = until.map(next.since()::isBefore).orElse(true);
        return stands ? new HoldThen(scope, since, next.until(), next.setBy()) : next;
    }

    /**
     * Returns whether the hold is active at the instant, and was set early enough that a decision at that instant must
     * have seen it.
     */
    public boolean standsAt(Instant at) {
        return since.plus(Grace.OF_DECISIONS).isBefore(at)
                && until.map(at::isBefore).orElse(true);
    }

    public boolean covers(SubjectThen subject, String wave) {
        return scope.equals("program")
                || scope.equals("wave:" + wave)
                || scope.equals("cluster:" + subject.name())
                || (scope.startsWith("region:") && subject.in("region").contains(scope.substring("region:".length())));
    }
}
