package io.convoy.cassandra.streams;

import io.convoy.cassandra.model.TokenRange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Chooses each new node's next rebuild call so that no source with much data left is idle. A source sends at its
 * throughput limit regardless of how many nodes read from it, so the source that finishes last determines the duration
 * of the rebuild.
 *
 * <ol>
 * <li>A node continues with a keyspace that it has started. Otherwise it takes the largest, because small keyspaces
 * fill the gaps at the end.
 * <li>Sources are ranked by the bytes that they still have to send to all nodes, divided by their current readers.
 * <li>Cassandra streams each range from any of the call's sources that holds it. A source is therefore added only with
 * ranges that no other source of the call holds, and only if it holds none of their ranges.
 * <li>A call is limited in bytes, because all of it is streamed again if it fails. Each source sends the same fraction
 * of its remaining data, so that none has to wait for the next call.
 * </ol>
 */
public final class CallSchedule {

    /** Limits the size of the range list that one call passes to Cassandra. */
    private static final int MOST_RANGES = 2_000;

    /** Compensates for floating-point error in sums of fractions. */
    private static final double ALMOST = 1.000001;

    /**
     * The number of sources that a call uses, if available, even if that exceeds its byte limit. With one source per
     * call, some sources would be idle.
     */
    private static final int FEWEST_SOURCES = 4;

    private final RebuildPlan plan;
    private final double bytesPerCall;
    private final Map<String, Integer> readers = new HashMap<>();
    private final Map<Lane, SomeReads> begun = new HashMap<>();
    private final Map<String, Double> toSend = new HashMap<>();

    /** The key for one new node's work on one keyspace. */
    private record Lane(String target, String keyspace) {}

    /**
     * Creates the schedule for one poll.
     *
     * @param openCalls the calls that nodes are currently running
     */
    public CallSchedule(RebuildPlan plan, StreamedRanges ledger, Collection<RebuildCall> open, long bytesPerCall) {
        this.plan = plan;
        this.bytesPerCall = bytesPerCall;
        open.forEach(call -> begin(call, ledger.of(call)));
    }

    private void begin(RebuildCall call, SomeReads reads) {
        plan.keyspaces().stream()
                .filter(keyspace -> keyspace.copy().keyspace().equals(call.keyspace()))
                .forEach(keyspace -> begun.put(
                        new Lane(call.target(), call.keyspace()),
                        left(call.target(), keyspace).without(reads)));
        call.sources().forEach(source -> readers.merge(source, 1, Integer::sum));
    }

    /**
     * Returns the node's next call, or empty if it has none left. The call is recorded as started, so the caller must
     * make it. This method is thread-safe.
     */
    public synchronized Optional<RebuildCall> next(String target) {
        return plan.keyspaces().stream()
                .filter(keyspace -> !left(target, keyspace).isEmpty())
                .max(Comparator.<KeyspaceWork>comparingInt(keyspace -> keyspace.made(target) > 0 ? 1 : 0)
                        .thenComparingLong(keyspace -> keyspace.copy().bytes()))
                .map(keyspace -> next(target, keyspace));
    }

    private SomeReads left(String target, KeyspaceWork keyspace) {
        return begun.getOrDefault(new Lane(target, keyspace.copy().keyspace()), keyspace.left(target));
    }

    private RebuildCall next(String target, KeyspaceWork keyspace) {
        Map<String, List<Integer>> bySource = new TreeMap<>();
        left(target, keyspace).forEach((range, source) -> bySource.computeIfAbsent(source, ignored -> new ArrayList<>())
                .add(range));
        double bytes = bySource.values().stream()
                .flatMap(List::stream)
                .mapToDouble(range -> keyspace.copy().bytes(range))
                .sum();
        Draft draft = new Draft(keyspace.copy(), Math.min(1, bytesPerCall / Math.max(1, bytes)));
        bySource.keySet().stream()
                .sorted(Comparator.comparingDouble((String source) -> -urgency(source)))
                .forEach(source -> draft.add(source, bySource.getOrDefault(source, List.of())));
        RebuildCall call = draft.call(target);
        begin(call, draft.reads(target));
        return call;
    }

    private double urgency(String source) {
        if (toSend.isEmpty()) {
            weigh();
        }
        return toSend.getOrDefault(source, 0.0) / (1 + readers.getOrDefault(source, 0));
    }

    private void weigh() {
        for (KeyspaceWork keyspace : plan.keyspaces()) {
            for (String target : keyspace.copy().usual().sides().targets()) {
                SomeReads reads = left(target, keyspace);
                if (reads.isAllThatIsUsual()) {
                    keyspace.copy()
                            .usual()
                            .of(target)
                            .shares()
                            .forEach((source, share) ->
                                    toSend.merge(source, share * keyspace.copy().rows(), Double::sum));
                } else {
                    reads.forEach((range, source) ->
                            toSend.merge(source, keyspace.copy().bytes(range), Double::sum));
                }
            }
        }
    }

    /** Collects the sources and ranges of one call. */
    private final class Draft {

        private final KeyspaceCopy copy;
        private final double part;
        private final Map<String, List<Integer>> chosen = new TreeMap<>();
        private final Set<String> holders = new HashSet<>();
        private double bytes;
        private int ranges;

        /**
         * Creates an empty builder.
         *
         * @param fraction the fraction of each source's remaining data that goes into this call, so that every source
         *     sends in every call
         */
        Draft(KeyspaceCopy copy, double part) {
            this.copy = copy;
            this.part = part;
        }

        void add(String source, List<Integer> candidates) {
            if (holders.contains(source)) {
                return;
            }
            List<Integer> added = new ArrayList<>();
            double room = ALMOST
                    * part
                    * candidates.stream()
                            .mapToDouble(range -> copy.bytes(range))
                            .sum();
            for (int range : candidates) {
                boolean fits = copy.bytes(range) <= room || added.isEmpty();
                if (isFree(range)
                        && ((fits && hasRoom(range)) || (added.isEmpty() && chosen.size() < FEWEST_SOURCES))) {
                    added.add(range);
                    room -= copy.bytes(range);
                    bytes += copy.bytes(range);
                    ranges++;
                }
            }
            if (!added.isEmpty()) {
                added.forEach(range -> holders.addAll(copy.range(range).replicas()));
                chosen.put(source, added);
            }
        }

        private boolean hasRoom(int range) {
            return bytes + copy.bytes(range) <= bytesPerCall && ranges < MOST_RANGES;
        }

        private boolean isFree(int range) {
            return copy.range(range).replicas().stream().noneMatch(chosen::containsKey);
        }

        SomeReads reads(String target) {
            SomeReads reads = new SomeReads(copy.usual().of(target));
            chosen.forEach((source, some) -> some.forEach(range -> reads.add(range, source)));
            return reads;
        }

        RebuildCall call(String target) {
            Map<String, List<TokenRange>> bySource = new TreeMap<>();
            chosen.forEach((source, some) -> bySource.put(
                    source,
                    some.stream().map(range -> copy.range(range).range()).toList()));
            return new RebuildCall(target, copy.keyspace(), bySource);
        }
    }
}
