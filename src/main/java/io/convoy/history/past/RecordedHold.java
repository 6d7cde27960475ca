package io.convoy.history.past;

import java.time.Instant;
import java.util.Optional;

/**
 * A hold that the audit log shows as set and not yet removed.
 *
 * @param setBy a description of the audit entry that set it
 */
public record RecordedHold(String scope, Instant since, Optional<Instant> until, String setBy) {

    public static RecordedHold of(HistoryEvent event) {
        String until = event.detailText("until");
        Optional<Instant> end = until.isEmpty() ? Optional.empty() : Optional.of(Instant.parse(until));
        return new RecordedHold(event.subject(), event.at(), end, event.describeEntry());
    }

    /**
     * Merges this hold with a later one for the same scope. If this hold is still active then, its start time is kept.
     */
    public RecordedHold mergeWith(RecordedHold next) {
        boolean isStillActive = until.map(next.since()::isBefore).orElse(true);
        return isStillActive ? new RecordedHold(scope, since, next.until(), next.setBy()) : next;
    }

    /**
     * Returns whether the hold is active at the instant, and was set early enough that a decision at that instant must
     * have seen it.
     */
    public boolean isActiveAt(Instant instant) {
        return since.plus(GracePeriods.DECISION).isBefore(instant)
                && until.map(instant::isBefore).orElse(true);
    }

    public boolean appliesTo(RecordedClusterAttributes cluster, String wave) {
        return scope.equals("program")
                || scope.equals("wave:" + wave)
                || scope.equals("cluster:" + cluster.name())
                || (scope.startsWith("region:")
                        && cluster.valuesOf("region").contains(scope.substring("region:".length())));
    }
}
