package io.convoy.engine.kafka.twoclusters;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.acl.AclBinding;

/**
 * The ACLs that a run has found missing in an existing destination and may have created there. They are stored one poll
 * before their creation, so that a rollback finds them after a crash.
 */
public record OwnedAcls(Set<String> names) {

    private static final NoteKey<OwnedAcls> KEY = new NoteKey<>("kafka/owned-acls", OwnedAcls.class);

    public static OwnedAcls load(RunNotes notes) {
        return notes.find(KEY).orElseGet(() -> new OwnedAcls(Set.of()));
    }

    /** Stores the entries' names, and returns whether any is new. */
    static boolean announce(List<AclBinding> entries, RunNotes notes) {
        Set<String> names = new TreeSet<>(load(notes).names());
        boolean isChanged =
                names.addAll(entries.stream().map(TenantAcls::describe).toList());
        if (isChanged) {
            notes.put(KEY, new OwnedAcls(names));
        }
        return isChanged;
    }

    public boolean contains(AclBinding acl) {
        return names.contains(TenantAcls.describe(acl));
    }
}
