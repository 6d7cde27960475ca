package io.convoy.engine.cassandra.baseline;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The keyspaces whose copy to a datacenter has ended, and so has checked for truncated tables. */
public record FinishedCopies(Set<String> names) {

    private static final NoteKey<FinishedCopies> KEY = new NoteKey<>("compared-keyspaces", FinishedCopies.class);

    public static Set<String> list(RunNotes notes, String datacenter) {
        return notes.find(KEY.child(datacenter)).map(FinishedCopies::names).orElse(Set.of());
    }

    public static void add(RunNotes notes, String datacenter, List<String> keyspaces) {
        Set<String> names = new TreeSet<>(list(notes, datacenter));
        names.addAll(keyspaces);
        notes.put(KEY.child(datacenter), new FinishedCopies(names));
    }
}
