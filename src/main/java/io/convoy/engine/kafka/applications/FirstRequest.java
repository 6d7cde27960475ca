package io.convoy.engine.kafka.applications;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.StepContext;
import java.time.Duration;
import java.time.Instant;

/**
 * The run note with the time at which an application was first asked to leave the source. From then on, its silence does not show that
 * it is idle, because its owner may act long before answering.
 */
record FirstRequest(Instant at) {
    private static final NoteKey<FirstRequest> KEY = new NoteKey<>("kafka/first-request", FirstRequest.class);

    static void record(String application, StepContext context) {
        if (context.notes().find(KEY.child(application)).isEmpty()) {
            context.notes().put(KEY.child(application), new FirstRequest(context.now()));
        }
    }

    /** Returns for how long the application may have been stopped. Convoy 0.3.0 kept only the beginning of the present stage. */
    static Duration measureAge(ApplicationMove move, StepContext context) {
        return Duration.between(
                context.notes()
                        .find(KEY.child(move.name()))
                        .map(FirstRequest::at)
                        .orElse(move.since()),
                context.now());
    }
}
