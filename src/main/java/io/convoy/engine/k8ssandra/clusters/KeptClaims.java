package io.convoy.engine.k8ssandra.clusters;

import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.List;
import java.util.Optional;

/** A run's note of the old volume claims that it has kept. They are known by their uids, because a new claim can take a name. */
record KeptClaims(List<String> uids) {

    private static final NoteKey<KeptClaims> KEY = new NoteKey<>("kept-claims", KeptClaims.class);

    static void save(RunNotes notes, List<Resource> claims) {
        notes.put(
                KEY,
                new KeptClaims(claims.stream()
                        .flatMap(claim -> findUid(claim).stream())
                        .toList()));
    }

    static Optional<KeptClaims> find(RunNotes notes) {
        return notes.find(KEY);
    }

    boolean contains(Resource claim) {
        return findUid(claim).filter(uids::contains).isPresent();
    }

    private static Optional<String> findUid(Resource claim) {
        return claim.textAt("metadata", "uid");
    }
}
