package io.convoy.migration.execution.notes;

/**
 * The nodes that a leaving datacenter had after its latest decommission. The plan cannot tell, because nodes that are
 * down are removed out of turn.
 */
public record RemainingNodes(long count) {

    private static final NoteKey<RemainingNodes> KEY = new NoteKey<>("remaining-nodes", RemainingNodes.class);

    public static boolean existIn(RunNotes notes, String datacenter) {
        return notes.find(keyOf(datacenter))
                .filter(remaining -> remaining.count > 0)
                .isPresent();
    }

    public void saveTo(RunNotes notes, String datacenter) {
        notes.put(keyOf(datacenter), this);
    }

    private static NoteKey<RemainingNodes> keyOf(String datacenter) {
        return KEY.child(datacenter);
    }
}
