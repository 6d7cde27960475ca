package io.convoy.engine.kafka.twoclusters;

import io.convoy.inventory.model.ExistingTarget;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.StepContext;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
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

    /**
     * Selects the ACLs that the run may have created. A restored run has no record of those after its backup, so every ACL on a
     * moved name counts. Such an ACL may also be the owner's, so a revocation or a rollback only reports it.
     */
    public static Predicate<AclBinding> loadPossibleFilter(Set<AclBinding> required, StepContext context) {
        Predicate<AclBinding> isRecorded = load(context.notes())::contains;
        return ExistingTarget.of(context.cluster())
                .filter(target -> !context.notes().isComplete())
                .map(target -> TenantAcls.ofRun(target, required, context.notes()))
                .map(moved -> isRecorded.or(acl -> moved.belongsToMove(acl.pattern())))
                .orElse(isRecorded);
    }

    public boolean contains(AclBinding acl) {
        return names.contains(TenantAcls.describe(acl));
    }
}
