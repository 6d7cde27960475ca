package io.convoy.engine.cassandra.streams;

import io.convoy.engine.cassandra.model.TokenRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Chooses the next JMX {@code rebuild} call of each new node. In one call, a node streams some token ranges of one
 * keyspace from several sources (nodes of the old datacenter).
 *
 * <p>A source sends at its throughput limit regardless of how many nodes read from it, so the source that finishes last
 * determines the duration of the rebuild. These rules keep sources with much data left from being idle:
 *
 * <ol>
 * <li>A node continues with a keyspace that it has started. Otherwise it takes the largest, because small keyspaces
 * fill the gaps at the end.
 * <li>Sources are ranked by the bytes that they still have to send to all nodes, divided by the number of nodes that
 * read from them.
 * <li>Cassandra streams each range from any of the call's sources that holds it. To control the choice, each range of a
 * call must be held by exactly one of its sources.
 * <li>A call is limited in bytes, because all of it is streamed again if it fails. Each source sends the same fraction
 * of its remaining data, so that none has to wait for the next call.
 * </ol>
 *
 * <p>In the code, a <em>target</em> is the address of a new node, a <em>read</em> is one range streamed from one
 * source, and an {@code int} range is an index into the ring's ranges. The <em>default</em> reads are those planned for
 * the case that all sources are up.
 */
public final class CallSchedule {

    /** The maximum number of ranges in one call, which limits the size of the argument that is passed to Cassandra. */
    private static final int MAX_RANGES_PER_CALL = 2_000;

    /**
     * Slightly enlarges a source node's byte budget in a rebuild call, so that floating-point error does not exclude a
     * range that fits exactly.
     */
    private static final double ROUNDING_MARGIN = 1.000001;

    /**
     * The minimum number of source nodes that one rebuild call streams from, provided that enough are available. This
     * minimum takes precedence over the call's byte limit. With one source per call, some sources would be idle.
     */
    private static final int MIN_SOURCES_PER_CALL = 4;

    private final RebuildPlan plan;
    private final StreamedRanges ledger;
    private final long bytesPerCall;
    private final Map<String, Integer> readerCountBySource = new HashMap<>();
    private final Map<NodeKeyspace, RangeReadSet> remainingAfterStartedCalls = new HashMap<>();
    private final Map<String, Double> bytesToSendBySource = new HashMap<>();

    /** The key for one new node's work on one keyspace. */
    private record NodeKeyspace(String target, String keyspace) {}

    /**
     * Creates the schedule for one poll.
     *
     * @param ledger the ranges that each new node has already streamed
     * @param openCalls the calls that nodes are currently running
     */
    public CallSchedule(RebuildPlan plan, StreamedRanges ledger, Collection<RebuildCall> openCalls, long bytesPerCall) {
        this.plan = plan;
        this.ledger = ledger;
        this.bytesPerCall = bytesPerCall;
        openCalls.forEach(call -> recordStartedCall(call, ledger.readsOfCall(call)));
    }

    private void recordStartedCall(RebuildCall call, RangeReadSet reads) {
        plan.keyspaces().stream()
                .filter(keyspaceWork ->
                        keyspaceWork.keyspaceToRebuild().keyspace().equals(call.keyspace()))
                .forEach(keyspaceWork -> remainingAfterStartedCalls.put(
                        new NodeKeyspace(call.target(), call.keyspace()),
                        remainingReads(call.target(), keyspaceWork).without(reads)));
        call.sources().forEach(source -> readerCountBySource.merge(source, 1, Integer::sum));
    }

    /**
     * Returns the next JMX {@code rebuild} call for a new node, or empty if it has nothing left to stream. The call is
     * recorded as started, so the caller must make it. This method is thread-safe.
     *
     * @param maxBytes a further limit for the call's size
     */
    public synchronized Optional<RebuildCall> nextCall(String target, long maxBytes) {
        return findNextWork(target)
                .map(keyspaceWork -> buildCall(target, keyspaceWork, (double) Math.min(bytesPerCall, maxBytes)));
    }

    /** Returns the keyspace of the node's next call, if that is its first for this keyspace. */
    public synchronized Optional<String> findKeyspaceToBegin(String target) {
        return findNextWork(target)
                .filter(keyspaceWork -> keyspaceWork.countCompletedReads(target) == 0)
                .map(keyspaceWork -> keyspaceWork.keyspaceToRebuild().keyspace());
    }

    private Optional<KeyspaceRebuildWork> findNextWork(String target) {
        return plan.keyspaces().stream()
                .filter(keyspaceWork -> !remainingReads(target, keyspaceWork).isEmpty())
                .max(Comparator.<KeyspaceRebuildWork>comparingInt(
                                keyspaceWork -> keyspaceWork.countCompletedReads(target) > 0 ? 1 : 0)
                        .thenComparingLong(
                                keyspaceWork -> keyspaceWork.keyspaceToRebuild().bytesPerNode()));
    }

    /** Estimates the bytes that a call streams. */
    public synchronized double estimateBytes(RebuildCall call) {
        return plan.keyspaces().stream()
                .map(KeyspaceRebuildWork::keyspaceToRebuild)
                .filter(keyspace -> keyspace.keyspace().equals(call.keyspace()))
                .flatMapToDouble(keyspace -> ledger.readsOfCall(call).groupBySource().values().stream()
                        .flatMapToInt(Arrays::stream)
                        .mapToDouble(keyspace::estimateRangeBytes))
                .sum();
    }

    private RangeReadSet remainingReads(String target, KeyspaceRebuildWork keyspaceWork) {
        return remainingAfterStartedCalls.getOrDefault(
                new NodeKeyspace(target, keyspaceWork.keyspaceToRebuild().keyspace()),
                keyspaceWork.remainingReads(target));
    }

    private RebuildCall buildCall(String target, KeyspaceRebuildWork keyspaceWork, double maxBytes) {
        Map<String, int[]> bySource = remainingReads(target, keyspaceWork).groupBySource();
        double bytes = bySource.values().stream()
                .flatMapToInt(Arrays::stream)
                .mapToDouble(range -> keyspaceWork.keyspaceToRebuild().estimateRangeBytes(range))
                .sum();
        CallBuilder builder =
                new CallBuilder(keyspaceWork.keyspaceToRebuild(), Math.min(1, maxBytes / Math.max(1, bytes)), maxBytes);
        bySource.keySet().stream()
                .sorted(Comparator.comparingDouble((String source) -> -backlogPerReader(source)))
                .forEach(source -> builder.addSource(source, Objects.requireNonNull(bySource.get(source))));
        RebuildCall call = builder.toCall(target);
        RangeReadSet reads = builder.toReadSet(target);
        ledger.rememberReads(call, reads);
        recordStartedCall(call, reads);
        return call;
    }

    private double backlogPerReader(String source) {
        if (bytesToSendBySource.isEmpty()) {
            computeBytesToSend();
        }
        return bytesToSendBySource.getOrDefault(source, 0.0) / (1 + readerCountBySource.getOrDefault(source, 0));
    }

    private void computeBytesToSend() {
        for (KeyspaceRebuildWork keyspaceWork : plan.keyspaces()) {
            for (String target : keyspaceWork
                    .keyspaceToRebuild()
                    .defaultAssignment()
                    .rebuildNodes()
                    .targets()) {
                RangeReadSet reads = remainingReads(target, keyspaceWork);
                if (reads.isExactlyDefault()) {
                    keyspaceWork
                            .keyspaceToRebuild()
                            .defaultAssignment()
                            .readsOf(target)
                            .sharesBySource()
                            .forEach((source, share) -> bytesToSendBySource.merge(
                                    source,
                                    share * keyspaceWork.keyspaceToRebuild().unreplicatedBytes(),
                                    Double::sum));
                } else {
                    reads.groupBySource()
                            .forEach((source, ranges) ->
                                    addBytesToSend(source, ranges, keyspaceWork.keyspaceToRebuild()));
                }
            }
        }
    }

    private void addBytesToSend(String source, int[] ranges, KeyspaceToRebuild keyspace) {
        double bytes = bytesToSendBySource.getOrDefault(source, 0.0);
        double keyspaceBytes = keyspace.unreplicatedBytes();
        for (int range : ranges) {
            bytes += keyspace.defaultAssignment().shareOf(range) * keyspaceBytes;
        }
        bytesToSendBySource.put(source, bytes);
    }

    /** Collects the source nodes and token ranges of one JMX {@code rebuild} call. */
    private static final class CallBuilder {

        private final KeyspaceToRebuild keyspace;
        private final double fraction;
        private final double maxBytes;
        private final Map<String, List<Integer>> rangesBySource = new HashMap<>();
        private final Set<String> replicasOfChosenRanges = new HashSet<>();
        private double bytes;
        private int rangeCount;

        /**
         * Creates an empty builder.
         *
         * @param fraction the fraction of each source's remaining data that goes into this call, so that every source
         *     sends in every call
         */
        CallBuilder(KeyspaceToRebuild keyspace, double fraction, double maxBytes) {
            this.keyspace = keyspace;
            this.fraction = fraction;
            this.maxBytes = maxBytes;
        }

        void addSource(String source, int[] candidates) {
            if (replicasOfChosenRanges.contains(source)) {
                return;
            }
            List<Integer> addedRanges = new ArrayList<>();
            double remainingBytes = ROUNDING_MARGIN
                    * fraction
                    * Arrays.stream(candidates)
                            .mapToDouble(range -> keyspace.estimateRangeBytes(range))
                            .sum();
            for (int range : candidates) {
                boolean fits = keyspace.estimateRangeBytes(range) <= remainingBytes || addedRanges.isEmpty();
                if (((fits && hasCapacityFor(range))
                                || (addedRanges.isEmpty() && rangesBySource.size() < MIN_SOURCES_PER_CALL))
                        && isHeldByNoChosenSource(range)) {
                    addedRanges.add(range);
                    remainingBytes -= keyspace.estimateRangeBytes(range);
                    bytes += keyspace.estimateRangeBytes(range);
                    rangeCount++;
                }
            }
            if (!addedRanges.isEmpty()) {
                addedRanges.forEach(range ->
                        replicasOfChosenRanges.addAll(keyspace.rangeAt(range).replicas()));
                rangesBySource.put(source, addedRanges);
            }
        }

        private boolean hasCapacityFor(int range) {
            return bytes + keyspace.estimateRangeBytes(range) <= maxBytes && rangeCount < MAX_RANGES_PER_CALL;
        }

        private boolean isHeldByNoChosenSource(int range) {
            return Collections.disjoint(
                    rangesBySource.keySet(), keyspace.rangeAt(range).replicas());
        }

        RangeReadSet toReadSet(String target) {
            RangeReadSet reads = new RangeReadSet(keyspace.defaultAssignment().readsOf(target));
            rangesBySource.forEach(
                    (source, rangeIndexes) -> rangeIndexes.forEach(range -> reads.addRead(range, source)));
            return reads;
        }

        RebuildCall toCall(String target) {
            Map<String, List<TokenRange>> bySource = new TreeMap<>();
            rangesBySource.forEach((source, rangeIndexes) -> bySource.put(
                    source,
                    rangeIndexes.stream()
                            .map(range -> keyspace.rangeAt(range).range())
                            .toList()));
            return new RebuildCall(target, keyspace.keyspace(), bySource);
        }
    }
}
