package io.convoy.migration.execution.notes;

import java.util.Comparator;
import java.util.Optional;

/** A throttle that replaces the plan's, in bytes per second for each node. */
public record Tuning(Source source, long throttle) {

    private static final NoteKey<Tuning> KEY = new NoteKey<>("tuning", Tuning.class);

    /** Where a throttle comes from, in the order of precedence. */
    public enum Source {
        OPERATOR,
        WINDOW
    }

    /** Returns the throttle that applies to the run now, or empty if the nodes' own limits do. */
    public static Optional<Long> findThrottle(RunNotes notes, Optional<Long> planned) {
        return notes.findAll(KEY).stream()
                .min(Comparator.comparing(Tuning::source))
                .map(Tuning::throttle)
                .or(() -> planned);
    }

    public static Optional<Long> findSetBy(RunNotes notes, Source source) {
        return notes.findAll(KEY).stream()
                .filter(tuning -> tuning.source() == source)
                .map(Tuning::throttle)
                .findFirst();
    }

    /** Sets or removes one source's throttle, and returns whether that has changed it. */
    public static boolean update(RunNotes notes, Source source, Optional<Long> throttle) {
        if (findSetBy(notes, source).equals(throttle)) {
            return false;
        }
        throttle.ifPresentOrElse(
                rate -> notes.put(KEY.child(source), new Tuning(source, rate)), () -> notes.remove(KEY.child(source)));
        return true;
    }
}
