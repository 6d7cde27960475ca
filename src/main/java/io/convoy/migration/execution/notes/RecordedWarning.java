package io.convoy.migration.execution.notes;

import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.Effect;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/** The first warning with one code that a run has had about clients or data. The evidence lists it even after it has ended. */
public record RecordedWarning(Instant at, String code, String text) {

    private static final NoteKey<RecordedWarning> KEY = new NoteKey<>("warning", RecordedWarning.class);

    public static void recordNew(RunNotes notes, List<Condition> conditions, Instant now) {
        for (Condition condition : conditions) {
            if (condition.effect() == Effect.WARN
                    && condition.audience() == Condition.Audience.CLUSTER
                    && (condition.concern().includesClients()
                            || condition.concern().includesData())
                    && notes.find(KEY.child(condition.code())).isEmpty()) {
                notes.put(
                        KEY.child(condition.code()),
                        new RecordedWarning(
                                now,
                                condition.code(),
                                condition.text().lines().findFirst().orElse("")));
            }
        }
    }

    public static List<RecordedWarning> listIn(RunNotes notes) {
        return notes.findAll(KEY).stream()
                .sorted(Comparator.comparing(RecordedWarning::at))
                .toList();
    }
}
