package io.convoy.engine.kafka.applications;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.List;

/** The run note with the readers that could have moved before the point of no return, but have stayed in the source. */
record DeferredReaders(List<String> names) {

    private static final NoteKey<DeferredReaders> KEY = new NoteKey<>("kafka/deferred-readers", DeferredReaders.class);

    static void record(CutoverPoll poll) {
        List<String> names = poll.graph().applications().stream()
                .filter(application ->
                        !application.isWriter() && !poll.moveOf(application).hasMoved())
                .map(ApplicationUse::name)
                .toList();
        poll.context().notes().put(KEY, new DeferredReaders(names));
    }

    static List<String> listIn(RunNotes notes) {
        return notes.find(KEY).map(DeferredReaders::names).orElse(List.of());
    }
}
