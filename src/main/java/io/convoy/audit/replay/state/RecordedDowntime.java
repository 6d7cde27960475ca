package io.convoy.audit.replay.state;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Optional;

/**
 * The steps between a stop of clients and their start, as the audit entry of each of these steps records them.
 *
 * @param stop the id of the step that stops the clients
 * @param start the id of the step that starts them again
 * @param longest the longer of the expected and the P90 duration of all the steps together
 */
public record RecordedDowntime(String stop, String start, Duration longest) {

    /** Returns the downtime to which the step of a {@code step.begun} entry belongs. */
    public static Optional<RecordedDowntime> of(HistoryEvent event) {
        JsonNode details = event.details().path("downtime");
        return details.isObject()
                ? Optional.of(new RecordedDowntime(
                        details.path("stop").asText(),
                        details.path("start").asText(),
                        Duration.ofSeconds(Math.max(
                                details.path("expected").asLong(),
                                details.path("longest").asLong()))))
                : Optional.empty();
    }

    /**
     * Returns whether the entry's step begins while clients are down. The entry is not taken at its word: the earlier
     * entries of the run must show that the clients were asked to stop and have not started since.
     */
    public static boolean isContinuedBy(HistoryEvent event, ReplayedRun run) {
        return !(run.haveClientsReturned() && event.direction() == RecordedDirection.FORWARD)
                && of(event).filter(downtime -> downtime.isUnderWay(run)).isPresent();
    }

    private boolean isUnderWay(ReplayedRun run) {
        boolean isDownForCutover =
                run.attemptsAt(stop, RecordedDirection.FORWARD).lastAttemptNumber() > 0
                        && run.attemptsAt(start, RecordedDirection.FORWARD)
                                .completedBy()
                                .isEmpty();
        boolean isDownForRollback =
                run.attemptsAt(start, RecordedDirection.BACK).lastAttemptNumber() > 0;
        return (isDownForCutover || isDownForRollback)
                && run.attemptsAt(stop, RecordedDirection.BACK).completedBy().isEmpty();
    }
}
