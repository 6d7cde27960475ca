package io.convoy.engine.cassandra.baseline;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.Collection;
import java.util.Set;

/**
 * The members of the ring when a datacenter's rebuild began. A source that is replaced afterwards takes the rows with it
 * that no other old replica had, whereas their copies remain.
 */
public record CopiedNodes(Set<String> hostIds) {

    private static final NoteKey<CopiedNodes> KEY = new NoteKey<>("copied-nodes", CopiedNodes.class);

    public static void recordOnce(RunNotes notes, String rebuiltDatacenter, Collection<String> hostIds) {
        if (notes.find(keyOf(rebuiltDatacenter)).isEmpty()) {
            notes.put(keyOf(rebuiltDatacenter), new CopiedNodes(Set.copyOf(hostIds)));
        }
    }

    /** Returns false if the run has not recorded the rebuild's start. */
    public static boolean hasJoinedSince(RunNotes notes, String rebuiltDatacenter, String hostId) {
        return notes.find(keyOf(rebuiltDatacenter))
                .filter(copied -> !copied.hostIds.contains(hostId))
                .isPresent();
    }

    private static NoteKey<CopiedNodes> keyOf(String datacenter) {
        return KEY.child(datacenter);
    }
}
