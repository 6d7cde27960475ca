package io.convoy.engine.cassandra.rebuild;

import io.convoy.common.base.StepId;
import io.convoy.engine.cassandra.baseline.CopiedNodes;
import io.convoy.engine.cassandra.streams.StoredRing;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.StepMemory;
import java.util.Optional;

/**
 * Keeps the {@link StoredRing} of a rebuild in the run's notes, and renumbers the step's memory when the ring changes.
 * Both are stored in one transaction.
 */
final class RebuildRingTracker {

    private static final NoteKey<StoredRing> RING_KEY = new NoteKey<>("rebuild/ring", StoredRing.class);
    private static final NoteKey<RingDigest> DIGEST_KEY = new NoteKey<>("rebuild/ring-digest", RingDigest.class);

    /** Spares each poll from reading the stored ring. */
    record RingDigest(String value) {}

    private final RunNotes notes;
    private final NoteKey<StoredRing> ringKey;
    private final NoteKey<RingDigest> digestKey;

    RebuildRingTracker(RunNotes notes, StepId step) {
        this.notes = notes;
        this.ringKey = RING_KEY.child(step);
        this.digestKey = DIGEST_KEY.child(step);
    }

    /** Memory without a stored ring is from an older Convoy. It stays valid if the ring has not changed since. */
    void followRing(String datacenter, RebuildSnapshot snapshot, StepMemory<RebuildMemory> memory) {
        RingDigest digest = new RingDigest(StoredRing.computeDigest(snapshot.keyspaces(), snapshot.memberHostIds()));
        if (!notes.find(digestKey).equals(Optional.of(digest))) {
            StoredRing ring = StoredRing.of(snapshot.keyspaces(), snapshot.nodes(), snapshot.memberHostIds());
            notes.find(ringKey)
                    .flatMap(former -> memory.get().map(stored -> RebuildState.carryOver(stored, former, snapshot)))
                    .ifPresent(memory::set);
            CopiedNodes.recordOnce(notes, datacenter, snapshot.memberHostIds().values());
            notes.put(ringKey, ring);
            notes.put(digestKey, digest);
        }
    }
}
