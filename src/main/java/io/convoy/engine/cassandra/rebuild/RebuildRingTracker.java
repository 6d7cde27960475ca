package io.convoy.engine.cassandra.rebuild;

import io.convoy.common.base.StepId;
import io.convoy.engine.cassandra.baseline.LossLog;
import io.convoy.engine.cassandra.streams.StoredRing;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.StepMemory;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Keeps the {@link StoredRing} of a rebuild in the run's notes, and renumbers the step's memory when the ring changes.
 * Both are stored in one transaction.
 */
final class RebuildRingTracker {

    private static final NoteKey<StoredRing> RING_KEY = new NoteKey<>("rebuild/ring", StoredRing.class);
    private static final NoteKey<RingDigest> DIGEST_KEY = new NoteKey<>("rebuild/ring-digest", RingDigest.class);

    private static final NoteKey<LastReplacement> REPLACEMENT_KEY =
            new NoteKey<>("rebuild/replacement", LastReplacement.class);

    /** The time up to which the progress of replaced nodes has been discarded. */
    record LastReplacement(Instant at) {}

    /** Spares each poll from reading the stored ring. */
    record RingDigest(String value) {}

    private final RunNotes notes;
    private final NoteKey<StoredRing> ringKey;
    private final NoteKey<RingDigest> digestKey;
    private final NoteKey<LastReplacement> replacementKey;

    RebuildRingTracker(RunNotes notes, StepId step) {
        this.notes = notes;
        this.replacementKey = REPLACEMENT_KEY.child(step);
        this.ringKey = RING_KEY.child(step);
        this.digestKey = DIGEST_KEY.child(step);
    }

    /** Memory without a stored ring is from an older Convoy. It stays valid if the ring has not changed since. */
    void followRing(RebuildSnapshot snapshot, StepMemory<RebuildMemory> memory) {
        RingDigest digest = new RingDigest(StoredRing.computeDigest(snapshot.keyspaces(), snapshot.memberHostIds()));
        if (!notes.find(digestKey).equals(Optional.of(digest))) {
            StoredRing ring = StoredRing.of(snapshot.keyspaces(), snapshot.nodes(), snapshot.memberHostIds());
            notes.find(ringKey)
                    .flatMap(former -> memory.get().map(stored -> RebuildState.carryOver(stored, former, snapshot)))
                    .ifPresent(memory::set);

            notes.put(ringKey, ring);
            notes.put(digestKey, digest);
        }
        LossLog.find(notes).ifPresent(log -> forgetReplacedNodes(log, snapshot, memory));
    }

    /** A replacement at the same address keeps its host id, so the ring does not show it. */
    private void forgetReplacedNodes(LossLog log, RebuildSnapshot snapshot, StepMemory<RebuildMemory> memory) {
        Map<String, String> kept = new TreeMap<>(snapshot.hostIds());
        if (kept.values()
                .removeAll(log.listLostStoragesAfter(
                        notes.find(replacementKey).map(LastReplacement::at).orElse(Instant.EPOCH)))) {
            memory.get()
                    .map(stored -> new RebuildState(snapshot.keyspaces(), stored, kept).toMemory())
                    .ifPresent(memory::set);
            notes.put(replacementKey, new LastReplacement(log.at()));
        }
    }
}
