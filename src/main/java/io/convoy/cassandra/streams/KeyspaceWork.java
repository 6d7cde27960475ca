package io.convoy.cassandra.streams;

import io.convoy.cassandra.model.OwnedRange;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The remaining work for one keyspace: the default reads that have not been completed. A read is one range streamed
 * from one source.
 *
 * <p>A range's sources are chosen again only if one of its default sources is down, or if a substitute source was used
 * for it earlier.
 */
final class KeyspaceWork {

    private final KeyspaceCopy copy;
    private final Set<String> available;
    private final Map<String, SomeReads> done;
    private final Map<String, SomeReads> left = new HashMap<>();
    private final List<RebuildPlan.Uncovered> uncovered = new ArrayList<>();

    KeyspaceWork(KeyspaceCopy copy, StreamedRanges ledger, Set<String> available) {
        this.copy = copy;
        this.available = available;
        this.done = ledger.of(copy.keyspace());
        Set<String> down = new HashSet<>(copy.usual().sides().sources());
        down.removeAll(available);
        BitSet open = (BitSet) copy.usual().unreadable().clone();
        for (String target : copy.usual().sides().targets()) {
            SomeReads rest = rest(target);
            left.put(target, rest);
            done(target).ifPresent(made -> open.or(made.unusualRanges()));
            if (!down.isEmpty()) {
                open.or(rest.rangesFrom(down));
            }
        }
        if (!open.isEmpty()) {
            left.replaceAll((target, reads) -> reads.copy());
            open.stream().forEach(this::chooseAnew);
        }
    }

    private SomeReads rest(String target) {
        SomeReads all = copy.usual().all(target);
        return done(target).map(all::without).orElse(all);
    }

    private void chooseAnew(int range) {
        OwnedRange owned = copy.usual().ranges().get(range);
        QuorumCover cover = copy.usual().ring().cover(owned, copy.usual().sides());
        int sources = cover.sources().size();
        BitSet made = new BitSet();
        for (int read = 0; read < sources * cover.targets().size(); read++) {
            String source = cover.sources().get(read % sources);
            made.set(
                    read,
                    done(cover.targets().get(read / sources))
                            .filter(reads -> reads.has(range, source))
                            .isPresent());
        }
        cover.targets().forEach(target -> left(target).clear(range));
        Optional<BitSet> chosen = copy.usual().choose(cover, available, made);
        if (chosen.isEmpty()) {
            uncovered.add(new RebuildPlan.Uncovered(copy.keyspace(), owned.range(), down(cover)));
            return;
        }
        BitSet missing = (BitSet) chosen.get().clone();
        missing.andNot(made);
        missing.stream().forEach(read -> left(cover.targets().get(read / sources))
                .add(range, cover.sources().get(read % sources)));
    }

    private List<String> down(QuorumCover cover) {
        return cover.sources().stream()
                .filter(source -> !available.contains(source))
                .sorted()
                .toList();
    }

    KeyspaceCopy copy() {
        return copy;
    }

    /** Returns the reads that a new node still has to make. The caller must not modify the result. */
    SomeReads left(String target) {
        return left.computeIfAbsent(target, copy.usual()::all);
    }

    List<String> incomplete() {
        return left.entrySet().stream()
                .filter(target -> !target.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    Optional<SomeReads> done(String target) {
        return Optional.ofNullable(done.get(target));
    }

    /** Returns how many reads a new node has completed. */
    int made(String target) {
        return done(target).map(SomeReads::count).orElse(0);
    }

    List<RebuildPlan.Uncovered> uncovered() {
        return uncovered;
    }
}
