package io.convoy.migration.execution.notes;

import io.convoy.common.base.StepId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The note of a step that stops clients, once Convoy has cancelled its downtime. The run is then at that step twice more: it
 * first executes the step's undo, which starts the clients on the old side, and then asks for the stop again.
 *
 * @param count how often the downtime has been cancelled
 * @param isReturning whether the clients have yet to start on the old side
 */
public record CancelledDowntime(int count, String reason, boolean isReturning) {

    private static final NoteKey<CancelledDowntime> KEY = new NoteKey<>("cancelled-downtime", CancelledDowntime.class);

    public static Optional<CancelledDowntime> find(RunNotes notes, StepId stop) {
        return notes.find(KEY.child(stop));
    }

    public static Optional<CancelledDowntime> findReturning(RunNotes notes, StepId stop) {
        return find(notes, stop).filter(CancelledDowntime::isReturning);
    }

    /** Records a cancellation, also for the evidence. */
    public static void record(RunNotes notes, StepId stop, String reason, Instant now) {
        int count = find(notes, stop).map(CancelledDowntime::count).orElse(0) + 1;
        notes.put(KEY.child(stop), new CancelledDowntime(count, reason, true));
        notes.putMeasurement(
                KEY.child(stop, count).text(),
                new Measurement(
                        "Cancelled downtime",
                        now,
                        "Convoy cancelled the downtime before it asked any client to start on the new nodes.",
                        List.of("Step", "Reason"),
                        List.of(List.of(stop.value(), reason)),
                        List.of()));
    }

    public static void endReturn(RunNotes notes, StepId stop) {
        find(notes, stop)
                .ifPresent(
                        found -> notes.put(KEY.child(stop), new CancelledDowntime(found.count, found.reason, false)));
    }
}
