package io.convoy.engine.cassandra.ring;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.List;

/**
 * A lost node that Convoy removes from the ring. It is stored before the removal begins, so that a crash cannot skip the repair.
 *
 * @param keyspacesToRepair the keyspaces whose ranges get a new replica by the removal, and that are not repaired yet
 */
public record LostMember(String address, String datacenter, String rack, List<String> keyspacesToRepair) {

    private static final NoteKey<LostMember> KEY = new NoteKey<>("lost-member", LostMember.class);

    public LostMember {
        keyspacesToRepair = List.copyOf(keyspacesToRepair);
    }

    public static List<LostMember> listIn(RunNotes notes) {
        return notes.findAll(KEY);
    }

    public void saveTo(RunNotes notes) {
        notes.put(KEY.child(address), this);
    }

    public LostMember withFirstKeyspaceRepaired() {
        return new LostMember(address, datacenter, rack, keyspacesToRepair.subList(1, keyspacesToRepair.size()));
    }
}
