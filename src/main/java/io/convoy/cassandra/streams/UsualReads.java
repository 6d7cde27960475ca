package io.convoy.cassandra.streams;

import io.convoy.base.Digest;
import io.convoy.cassandra.model.OwnedRange;
import io.convoy.cassandra.model.TokenRange;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The source from which each new node reads each range while every source is up. All keyspaces with the same
 * replication share one assignment.
 *
 * <p>Computing it takes time proportional to the size of the ring, so it is done once for each ring. The stored
 * progress of a rebuild refers to these reads by index.
 */
public final class UsualReads {

    private final ReplicaRing ring;
    private final Sides sides;
    private final KnownChoices choices;
    private final Map<TokenRange, Integer> places = new HashMap<>();
    private final Map<String, NodeReads> nodes = new HashMap<>();
    private final Map<String, SomeReads> all = new ConcurrentHashMap<>();
    private final BitSet unreadable = new BitSet();
    private final double[] shares;
    private final String fingerprint;

    public UsualReads(ReplicaRing ring, Sides sides) {
        this(ring, sides, new KnownChoices());
    }

    /**
     * Creates the assignment with an existing cache.
     *
     * @param selectionCache a cache that was used only for rings with the same replication factors
     */
    UsualReads(ReplicaRing ring, Sides sides, KnownChoices choices) {
        this.choices = choices;
        this.ring = ring;
        this.sides = sides;
        this.shares = RangeShares.of(ring.ranges());
        sides.targets().forEach(target -> nodes.put(target, new NodeReads()));
        StringBuilder text = new StringBuilder();
        for (int range = 0; range < ring.ranges().size(); range++) {
            add(range, text);
        }
        this.fingerprint = Digest.of(text.toString()).brief();
    }

    private void add(int range, StringBuilder text) {
        OwnedRange owned = ring.ranges().get(range);
        places.put(owned.range(), range);
        QuorumCover cover = ring.cover(owned, sides);
        Optional<BitSet> chosen = choices.choose(cover, sides.racks(), sides.sources(), new BitSet());
        text.append(owned.range()).append(owned.replicas()).append(chosen);
        if (chosen.isEmpty()) {
            unreadable.set(range);
            return;
        }
        int sources = cover.sources().size();
        chosen.get().stream().forEach(read -> of(cover.targets().get(read / sources))
                .add(range, cover.sources().get(read % sources), shares[range]));
    }

    public boolean isOf(Sides now) {
        return sides.equals(now);
    }

    /** Returns a digest of the assignment. It changes whenever any index would refer to a different read. */
    String fingerprint() {
        return fingerprint;
    }

    public List<OwnedRange> ranges() {
        return ring.ranges();
    }

    ReplicaRing ring() {
        return ring;
    }

    Sides sides() {
        return sides;
    }

    NodeReads of(String target) {
        return nodes.getOrDefault(target, NodeReads.NONE);
    }

    /** Returns the set of all default reads of this node. The caller must not modify it. */
    SomeReads all(String target) {
        return all.computeIfAbsent(target, ignored -> SomeReads.all(of(target)));
    }

    /** Returns the ranges that have too few source replicas even when all sources are up. */
    BitSet unreadable() {
        return unreadable;
    }

    /** Returns the index of a range in the ring, or -1 if there is no such range. */
    int place(TokenRange range) {
        return places.getOrDefault(range, -1);
    }

    /** Returns the fraction of a keyspace's rows that lies in this range. */
    double share(int range) {
        return shares[range];
    }

    Optional<BitSet> choose(QuorumCover cover, Set<String> available, BitSet done) {
        return choices.choose(cover, sides.racks(), available, done);
    }
}
