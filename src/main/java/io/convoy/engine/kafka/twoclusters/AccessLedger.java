package io.convoy.engine.kafka.twoclusters;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a run knows about the destination's access rules. The step that copies them creates this note. A run without it
 * changes no access rule, because it cannot tell its own entries from an operator's.
 *
 * <p>An entry is recorded after it has been created. If a crash loses that record, Convoy later asks the operator to
 * remove the entry instead of removing it.
 *
 * @param copied the fingerprints of the entries that Convoy has created
 * @param confirmed the names of the differences that the operator accepted when confirming that step
 */
record AccessLedger(Set<String> copied, Set<String> confirmed) {

    static final AccessLedger EMPTY = new AccessLedger(Set.of(), Set.of());

    private static final NoteKey<AccessLedger> KEY = new NoteKey<>("kafka/copied-access", AccessLedger.class);

    AccessLedger {
        copied = Collections.unmodifiableSet(new TreeSet<>(copied));
        confirmed = Collections.unmodifiableSet(new TreeSet<>(confirmed));
    }

    static Optional<AccessLedger> find(RunNotes notes) {
        return notes.find(KEY);
    }

    void save(RunNotes notes) {
        notes.put(KEY, this);
    }
}
