package io.convoy.engine.cassandra.baseline;

import io.convoy.common.base.ClusterName;
import io.convoy.engine.cassandra.baseline.PossibleLoss.Cause;
import io.convoy.engine.cassandra.baseline.PossibleLoss.Urgency;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.migration.execution.notes.ImmutableNote;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A run's record of the ranges in which replicas may lack writes. Client gates, comparisons and deletion guards read it.
 *
 * <ol>
 * <li>Each reading of the nodes adds the {@link PossibleLoss}es since the previous one.
 * <li>A keyspace's ranges stay unproven until a comparison succeeds that covers them and began after the loss.
 * <li>A keyspace that an earlier release compared is unproven as a whole, unless nothing has changed since its baseline.
 * </ol>
 *
 * <p>Ranges are named by their node, because a large ring has 30,000 of them. Every change is written to the notes at
 * once, so an instance must not be kept across a call that uses another.
 */
public final class UnprovenRanges {

    private static final NoteKey<Stored> KEY = new NoteKey<>("unproven-ranges", Stored.class);

    /** A cluster is small if all its data can be compared in this time. It then compares after every possible loss. */
    private static final Duration SHORT_PASS = Duration.ofHours(1);

    /** What a comparison can be sufficient for. */
    public enum Purpose {
        /** The move of clients, which in a large cluster leaves the less urgent losses for later. */
        CLIENTS,
        TRANSACTIONS,
        /** The repair after the destination's joint failures, which a downtime may postpone. */
        REPAIR,
        DELETION
    }

    /**
     * The note.
     *
     * @param since the time of the first reading
     * @param losses the latest of each kind for each node
     * @param provenAt the start of the last sufficient comparison, by {@link #keyOf flow and keyspace}
     * @param excusedAt the start of the deletion guard's first finished comparison, by flow and keyspace
     * @param copiedFrom the start of the copy, by new datacenter
     * @param passTime the estimate for comparing all data, without sampling
     */
    record Stored(
            Instant since,
            RingObservation ring,
            List<PossibleLoss> losses,
            Map<String, Map<Purpose, Instant>> provenAt,
            Map<String, Instant> excusedAt,
            Map<String, Instant> copiedFrom,
            Optional<Duration> passTime,
            Optional<DiscardedHints> discardedHints)
            implements ImmutableNote {

        Stored {
            losses = List.copyOf(losses);
            provenAt = provenAt.entrySet().stream()
                    .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, times -> Map.copyOf(times.getValue())));
            excusedAt = Map.copyOf(excusedAt);
            copiedFrom = Map.copyOf(copiedFrom);
        }
    }

    private final RunNotes notes;
    private final Instant since;
    private final List<PossibleLoss> losses;
    private final Map<String, Map<Purpose, Instant>> provenAt = new TreeMap<>();
    private final Map<String, Instant> excusedAt;
    private final Map<String, Instant> copiedFrom;
    private RingObservation ring;
    private DiscardedHints discardedHints;
    private Optional<Duration> passTime;

    private UnprovenRanges(RunNotes notes, Stored stored) {
        this.notes = notes;
        this.since = stored.since();
        this.ring = stored.ring();
        this.discardedHints = stored.discardedHints().orElse(DiscardedHints.NONE);
        this.losses = new ArrayList<>(stored.losses());
        stored.provenAt().forEach((key, times) -> provenAt.put(key, new TreeMap<>(times)));
        this.excusedAt = new TreeMap<>(stored.excusedAt());
        this.copiedFrom = new TreeMap<>(stored.copiedFrom());
        this.passTime = stored.passTime();
    }

    public static Optional<UnprovenRanges> find(RunNotes notes) {
        return notes.find(KEY).map(stored -> new UnprovenRanges(notes, stored));
    }

    /** Adds a reading to the run's record, or begins the record with it. */
    public static UnprovenRanges observe(RunNotes notes, HintLossSnapshot reading, Ring members) {
        UnprovenRanges ranges = find(notes)
                .orElseGet(() -> new UnprovenRanges(
                        notes,
                        new Stored(
                                reading.at(),
                                RingObservation.startWith(reading, members),
                                List.of(),
                                Map.of(),
                                Map.of(),
                                Map.of(),
                                Optional.empty(),
                                Optional.empty())));
        RingObservation next = ranges.ring.with(reading, members);
        List<OutageWatch.Gap> gaps = notes.find(OutageWatch.KEY)
                .map(watch -> watch.listGaps(reading.at()))
                .orElse(List.of());
        LossDetector.listLosses(ranges.ring, next, ranges.since, gaps, CleanShutdowns.load(notes))
                .forEach(ranges::add);
        // A datacenter leaves the ring only after its own guards have seen its hints delivered.
        ranges.losses.removeIf(loss -> members.peersIn(loss.datacenter()).isEmpty());
        ranges.discardedHints = ranges.discardedHints.update(ranges.ring, next);
        ranges.ring = next;
        ranges.save();
        return ranges;
    }

    /** Takes over the step's earlier comparisons that this record has not seen. */
    public UnprovenRanges adoptBaselines(VerifyDatacenter step, ComparisonBaselines baselines, ClusterName cluster) {
        WriteFlow flow = new WriteFlow(step.source(), step.datacenter());
        for (String keyspace : step.keyspaces()) {
            if (!provenAt.containsKey(keyOf(flow, keyspace))) {
                baselines
                        .findOldestBaseline(cluster, step.datacenter(), Set.of(keyspace))
                        .ifPresent(baseline -> {
                            EarlierLosses.listSince(baseline, ring, notes, since).stream()
                                    .filter(loss -> !losses.contains(loss))
                                    .forEach(losses::add);
                            Instant time = ring.isUnchangedSince(baseline) ? ring.at() : Instant.EPOCH;
                            Stream.of(flow, flow.reverse()).forEach(each -> stamp(keyOf(each, keyspace), time));
                            save();
                        });
            }
        }
        return this;
    }

    /** Returns the time under which the latest reading is recorded. */
    public Instant observedAt() {
        return ring.at();
    }

    /** Counts the {@link DiscardedHints} of the nodes outside a datacenter, from a snapshot to the latest reading. */
    public long countHintsDiscardedSince(HintLossSnapshot earlier, String ignoredDatacenter) {
        return discardedHints.countBetween(earlier, ring.toSnapshot(), ignoredDatacenter);
    }

    public void recordVanishedHints(String datacenter) {
        add(PossibleLoss.ofDatacenter(Cause.VANISHED_HINTS, datacenter, ring.at()));
        save();
    }

    /** Records the start of a datacenter's first copy, which makes up for all earlier losses. */
    public void recordCopyStart(String datacenter) {
        if (copiedFrom.putIfAbsent(datacenter, ring.at()) == null) {
            save();
        }
    }

    /** Records a comparison of all ranges, which holds in both directions. */
    public void recordFullComparison(WriteFlow flow, List<String> keyspaces, Instant start) {
        Stream.of(flow, flow.reverse()).forEach(each -> recordComparison(each, keyspaces, start, Purpose.values()));
    }

    /** Records a successful comparison. One that began before this record is left to {@link #adoptBaselines}. */
    public void recordComparison(WriteFlow flow, List<String> keyspaces, Instant start, Purpose... purposes) {
        for (String keyspace : keyspaces) {
            if (start.isBefore(since)) {
                Stream.of(flow, flow.reverse()).forEach(each -> provenAt.remove(keyOf(each, keyspace)));
            } else {
                // A comparison that was interrupted can end after one that began later.
                Map<Purpose, Instant> times =
                        provenAt.computeIfAbsent(keyOf(flow, keyspace), unused -> new TreeMap<>());
                Stream.of(purposes)
                        .forEach(purpose ->
                                times.merge(purpose, start, (known, added) -> known.isAfter(added) ? known : added));
            }
        }
        save();
    }

    /** Records that the deletion guard's comparison has ended. */
    public void recordFinalPass(WriteFlow flow, String keyspace, Instant start) {
        excusedAt.putIfAbsent(keyOf(flow, keyspace), start);
        save();
    }

    public void estimatePassOnce(Supplier<Duration> estimate) {
        if (passTime.isEmpty()) {
            passTime = Optional.of(estimate.get());
            save();
        }
    }

    public boolean isSmallCluster() {
        return canCompareAllWithin(SHORT_PASS);
    }

    /** Returns true without an estimate, which leads to a comparison that makes one. */
    public boolean canCompareAllWithin(Duration time) {
        return passTime.orElse(Duration.ZERO).compareTo(time) <= 0;
    }

    /** Returns the time after which losses count for at least one of the keyspaces. */
    public Instant findProvenAt(WriteFlow flow, List<String> keyspaces, Purpose purpose) {
        return keyspaces.stream()
                .map(keyspace -> Optional.ofNullable(provenAt.get(keyOf(flow, keyspace)))
                        .map(times -> times.getOrDefault(purpose, Instant.EPOCH))
                        .or(() -> findCopyStart(flow.destination()))
                        // In a rollback, a keyspace that was never compared may have taken writes on the new nodes.
                        .or(() -> findCopyStart(flow.origin()))
                        .orElse(ring.at()))
                .min(Comparator.naturalOrder())
                .orElse(ring.at());
    }

    /** Returns what is unproven in keyspaces with these replication factors in the destination. */
    public OpenLosses findLosses(WriteFlow flow, List<String> keyspaces, Set<Integer> replicas, Purpose purpose) {
        Set<PossibleLoss> excused = new HashSet<>(losses);
        keyspaces.forEach(keyspace ->
                excused.retainAll(findExcused(flow, keyspace, replicas).losses()));
        return findLossesAfter(findProvenAt(flow, keyspaces, purpose), flow, replicas)
                .filter(loss -> !excused.contains(loss));
    }

    public OpenLosses findLossesAfter(Instant time, WriteFlow flow, Set<Integer> replicas) {
        List<PossibleLoss> open = losses.stream()
                .filter(loss -> loss.at().isAfter(time) && loss.judge(flow, replicas) != Urgency.HARMLESS)
                .collect(Collectors.toCollection(ArrayList::new));
        if (time.isBefore(since)) {
            open.add(PossibleLoss.ofDatacenter(Cause.UNRECORDED, flow.destination(), since));
        }
        return new OpenLosses(flow, replicas, open);
    }

    /**
     * Returns whether a quorum of the destination may have lost its disks or its unsynced commit logs while the record was kept.
     * Disks need not be lost together, because a replacement may stream from the replica that has missed a write.
     */
    public boolean hasQuorumOutage(WriteFlow flow, int replicas) {
        List<PossibleLoss> open =
                findLossesAfter(Instant.EPOCH, flow, Set.of(replicas)).losses();
        List<PossibleLoss> lostDisks = open.stream()
                .filter(loss ->
                        loss.cause() == Cause.LOST_STORAGE && loss.datacenter().equals(flow.destination()))
                .toList();
        return lostDisks.stream().map(PossibleLoss::hostId).distinct().count() > replicas / 2
                || lostDisks.stream().anyMatch(loss -> loss.countFailedReplicas(replicas) > replicas / 2)
                || open.stream()
                        .anyMatch(loss -> loss.cause() == Cause.JOINT_OUTAGE || loss.cause() == Cause.UNWATCHED_OUTAGE);
    }

    /** Returns the events since the start of the deletion guard's long comparison that do not call for yet another one. */
    public OpenLosses findExcused(WriteFlow flow, String keyspace, Set<Integer> replicas) {
        return findLossesAfter(excusedAt.getOrDefault(keyOf(flow, keyspace), Instant.MAX), flow, replicas)
                .filter(loss -> !isSmallCluster() && loss.isCoveredByAnotherCopy(flow, replicas));
    }

    /** Returns whether no reading after the time has shown a client's write through the datacenter. */
    public boolean isIdleSince(String datacenter, Instant time) {
        return !time.isBefore(since) && ring.isIdleSince(datacenter, time);
    }

    /** Returns the host ids of the nodes that were found to have lost their data after the time. */
    public Set<String> listLostStoragesAfter(Instant time) {
        return losses.stream()
                .filter(loss -> loss.cause() == Cause.LOST_STORAGE && loss.at().isAfter(time))
                .map(PossibleLoss::hostId)
                .collect(Collectors.toSet());
    }

    /** Returns the datacenter's failures that may have left an acknowledged write of the keyspace on a single replica. */
    public JointFailures findJointFailures(WriteFlow flow, String datacenter, Keyspace keyspace, Purpose purpose) {
        return new JointFailures(
                losses.stream()
                        .filter(loss -> loss.datacenter().equals(datacenter))
                        .toList(),
                findProvenAt(flow, List.of(keyspace.name()), purpose),
                keyspace.replication().replicasIn(datacenter),
                isSmallCluster(),
                datacenter.equals(flow.destination()));
    }

    /** Returns whether all nodes of a datacenter outside the flow may have failed together while its clients wrote. */
    public boolean hasThirdDatacenterFailed(WriteFlow flow, List<String> keyspaces) {
        Instant proven = findProvenAt(flow, keyspaces, Purpose.DELETION);
        return losses.stream()
                .filter(loss -> !loss.datacenter().equals(flow.origin())
                        && !loss.datacenter().equals(flow.destination()))
                .anyMatch(loss -> loss.cause() == Cause.LOST_COUNTERS
                        && !loss.wasIdle()
                        && loss.at().isAfter(proven));
    }

    public Optional<Instant> findCopyStart(String datacenter) {
        return Optional.ofNullable(copiedFrom.get(datacenter));
    }

    /** Counts the nodes whose data may have been lost while the record was kept. */
    public long countLostStorages(String datacenter) {
        return losses.stream()
                .filter(loss -> loss.datacenter().equals(datacenter)
                        && (loss.cause() == Cause.LOST_STORAGE || loss.cause() == Cause.UNKNOWN_STORAGE))
                .map(PossibleLoss::hostId)
                .distinct()
                .count();
    }

    /** Returns when a node of each datacenter was last seen to have restarted, joined or left. */
    public Map<String, Instant> findLastRestarts() {
        return losses.stream()
                .filter(loss -> loss.cause() == Cause.RESTART || loss.cause() == Cause.LOST_STORAGE)
                .collect(Collectors.toMap(PossibleLoss::datacenter, PossibleLoss::at, (earlier, later) -> later));
    }

    private void add(PossibleLoss loss) {
        losses.removeIf(earlier -> earlier.isRepeatedBy(loss));
        losses.add(loss);
    }

    private void stamp(String key, Instant time) {
        Stream.of(Purpose.values()).forEach(purpose -> provenAt.computeIfAbsent(key, unused -> new TreeMap<>())
                .put(purpose, time));
    }

    private void save() {
        notes.put(
                KEY,
                new Stored(
                        since, ring, losses, provenAt, excusedAt, copiedFrom, passTime, Optional.of(discardedHints)));
    }

    private static String keyOf(WriteFlow flow, String keyspace) {
        return flow.origin() + "/" + flow.destination() + "/" + keyspace;
    }
}
