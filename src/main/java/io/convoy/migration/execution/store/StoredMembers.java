package io.convoy.migration.execution.store;

import io.convoy.common.base.ClusterName;
import io.convoy.inventory.model.Endpoint;
import io.convoy.migration.execution.notes.FollowUp;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps a cluster's client endpoints with its run. At the end of a move, the inventory may name only nodes that are gone.
 * The endpoints are not used after the run, because their addresses may be given to other machines. Only a follow-up run inherits them.
 */
@ApplicationScoped
public class StoredMembers {

    private static final NoteKey<Members> KEY = new NoteKey<>("cluster-members", Members.class);

    record Members(List<String> endpoints) {}

    private final RunStore runs;
    private final NoteStore noteStore;

    StoredMembers(RunStore runs, NoteStore noteStore) {
        this.runs = runs;
        this.noteStore = noteStore;
    }

    /** Ignores an empty collection, which only means that the members have not been read. */
    public static void save(RunNotes notes, Collection<Endpoint> endpoints) {
        List<String> sorted =
                endpoints.stream().map(Endpoint::toString).sorted().toList();
        if (!sorted.isEmpty()) {
            notes.put(KEY, new Members(sorted));
        }
    }

    public static List<Endpoint> listIn(RunNotes notes) {
        return notes.find(KEY).stream()
                .flatMap(members -> members.endpoints().stream())
                .map(Endpoint::parse)
                .toList();
    }

    @Transactional
    public List<Endpoint> list(ClusterName cluster) {
        return runs.findActiveRun(cluster)
                .map(run -> listOwnOrInherited(noteStore.open(run.id())))
                .orElse(List.of());
    }

    private List<Endpoint> listOwnOrInherited(RunNotes notes) {
        return Stream.concat(
                        Stream.of(notes),
                        FollowUp.listAbandonedRuns(notes).stream().map(noteStore::open))
                .map(StoredMembers::listIn)
                .filter(members -> !members.isEmpty())
                .findFirst()
                .orElse(List.of());
    }
}
