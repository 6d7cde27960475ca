package io.convoy.engine.kafka.applications;

import io.convoy.migration.execution.notes.RunNotes;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells which consumer groups a run has asked to use the destination. */
public final class ReleasedGroups {

    private ReleasedGroups() {}

    /** Lists the groups of the released applications. In a drain-out, it lacks those that were idle when they were asked. */
    public static Set<String> listIn(RunNotes notes) {
        return ApplicationMove.listIn(notes).stream()
                .filter(ApplicationMove::mayUseDestination)
                .flatMap(move ->
                        Stream.concat(move.subscriptions().keySet().stream(), move.movedGroups().keySet().stream()))
                .collect(Collectors.toSet());
    }
}
