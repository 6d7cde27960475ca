package io.convoy.engine.cassandra.baseline;

import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.Set;
import java.util.TreeSet;

/** The old nodes that were down during a rebuild. The copy can lack the failed writes that only they have. */
public record SkippedSources(Set<String> addresses) {
    private static final NoteKey<SkippedSources> KEY = new NoteKey<>("skipped-sources", SkippedSources.class);

    public static SkippedSources load(RunNotes notes, String newDatacenter) {
        return notes.find(KEY.child(newDatacenter)).orElse(new SkippedSources(Set.of()));
    }

    public static void record(RunNotes notes, String newDatacenter, Set<String> sources, Set<String> liveNodes) {
        Set<String> skipped = new TreeSet<>(sources);
        skipped.removeAll(liveNodes);
        if (!skipped.isEmpty()) {
            skipped.addAll(load(notes, newDatacenter).addresses);
            notes.put(KEY.child(newDatacenter), new SkippedSources(skipped));
        }
    }

    public boolean canHideFailedWrites(Keyspace keyspace, String source) {
        return !addresses.isEmpty() && doesComparisonHideDisagreement(keyspace, source);
    }

    /** Of two replicas, the comparison's own quorum read repairs the other, so that they no longer disagree on such a row. */
    public static boolean doesComparisonHideDisagreement(Keyspace keyspace, String source) {
        return keyspace.replication().replicasIn(source) == 2;
    }
}
