package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.offsets.TopicOwnership;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells which consumer groups a run has asked to use the destination. */
public final class ReleasedGroups {

    private ReleasedGroups() {}

    /** Lists the groups of the released applications. Convoy 0.3.0 recorded them only in the moves, and not the idle ones of a drain-out. */
    public static Set<String> listIn(RunNotes notes) {
        TopicOwnership ownership = TopicOwnership.load(notes);
        if (ownership.readers().isPresent()) {
            return ownership.listReleasedGroups();
        }
        return ApplicationMove.listIn(notes).stream()
                .filter(ApplicationMove::mayUseDestination)
                .flatMap(move ->
                        Stream.concat(move.subscriptions().keySet().stream(), move.movedGroups().keySet().stream()))
                .collect(Collectors.toSet());
    }
}
