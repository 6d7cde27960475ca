package io.convoy.engine.cassandra.baseline;

import io.convoy.engine.cassandra.baseline.HintLossSnapshot.NodeCounters;
import io.convoy.engine.cassandra.baseline.LossEvent.Cause;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.migration.execution.notes.ImmutableNote;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A run's record of what can have lost a write. It only decides about optional passes, and tells people what has happened.
 *
 * @param since the time of the first reading
 * @param at the time of the latest entry. It rises with each one, whatever the clocks do, and so orders events and passes.
 * @param nodes the members by host id
 * @param writtenAt when each datacenter was last found to have coordinated a client's write
 * @param copiedAt when each copy began, by {@code datacenter/keyspace}
 */
public record LossLog(
        Instant since,
        Instant at,
        Map<String, ObservedNode> nodes,
        Map<String, Instant> writtenAt,
        Map<String, Instant> copiedAt,
        List<LossEvent> events)
        implements ImmutableNote {

    private static final NoteKey<LossLog> KEY =
            new NoteKey<>("loss-log", LossLog.class).holdingProofs(LossLog::withGapUntil);

    public LossLog {
        nodes = Collections.unmodifiableMap(new TreeMap<>(nodes));
        writtenAt = Map.copyOf(writtenAt);
        copiedAt = Map.copyOf(copiedAt);
        events = List.copyOf(events);
    }

    public static Optional<LossLog> find(RunNotes notes) {
        return notes.find(KEY);
    }

    /** Returns whether this release or 0.4.0 has begun a record. */
    public static boolean existsIn(RunNotes notes) {
        return find(notes).isPresent() || notes.find(LegacyFailures.KEY).isPresent();
    }

    /** Begins the record before the first copy, so that it is complete. */
    public static LossLog begin(RunNotes notes, HintLossSnapshot reading, Ring ring) {
        Instant runStart = OutageWatch.load(notes, reading.at()).watchedAt();
        List<LossEvent> restarts = reading.countersByHostId().values().stream()
                .filter(node -> node.startMillis() > runStart.toEpochMilli()
                        && node.findFirstStart().filter(runStart::isAfter).isPresent())
                .collect(Collectors.groupingBy(NodeCounters::datacenter, Collectors.counting()))
                .entrySet()
                .stream()
                .filter(count -> count.getValue() > 1)
                .map(count -> LossEvent.of(Cause.EARLY_RESTARTS, count.getKey(), "", reading.at()))
                .toList();
        return new LossLog(reading.at(), Instant.EPOCH, Map.of(), Map.of(), Map.of(), restarts)
                .withReading(reading, ring)
                .settleHints(notes, datacenter -> true);
    }

    /** Adds a reading to the record. A run of an earlier release has none yet, and may have lost anything. */
    public static LossLog observe(RunNotes notes, HintLossSnapshot reading, Ring ring) {
        LossLog before = find(notes).orElseGet(() -> begin(notes, reading, ring)
                .withEvents(LegacyFailures.listIn(notes))
                .record(notes, Cause.UNRECORDED, "", ""));

        LossLog after = before.withReading(reading, ring);
        LossLog log = after.withEvents(
                new ReadingComparison(before, after, OutageWatch.load(notes, reading.at())).listEvents());
        if (after.nodes.keySet().containsAll(before.nodes.keySet())) {
            return log.saveTo(notes);
        }
        // Cassandra discards the hints for a node that has left. They look like any lost hints, and one pass covers
        // both events.
        return log.withEvents(after.nodes.values().stream()
                        .filter(node -> node.countOutstandingHints() > 0)
                        .map(node -> LossEvent.of(Cause.VANISHED_HINTS, node.datacenter(), "", after.at))
                        .toList())
                .settleHints(notes, datacenter -> true);
    }

    /** Adds an event that the counters do not show. */
    public LossLog record(RunNotes notes, Cause cause, String datacenter, String subject) {
        Instant time = at.plusMillis(1);
        return new LossLog(since, time, nodes, writtenAt, copiedAt, events)
                .withEvents(List.of(LossEvent.of(cause, datacenter, subject, time)))
                .saveTo(notes);
    }

    /** Records the start of a copy, which makes up for what happened before the latest reading. */
    void recordCopyStart(RunNotes notes, String datacenter, List<String> keyspaces) {
        Map<String, Instant> starts = new HashMap<>(copiedAt);

        keyspaces.forEach(keyspace -> starts.putIfAbsent(datacenter + "/" + keyspace, at));
        if (starts.size() > copiedAt.size()) {
            new LossLog(since, at, nodes, writtenAt, starts, events).saveTo(notes);
        }
    }

    /** Returns the time after which events count for a keyspace that has had no pass. */
    public Instant findCopyStart(WriteFlow flow, String keyspace) {
        return copiedAt.getOrDefault(
                flow.destination() + "/" + keyspace,
                copiedAt.getOrDefault(flow.origin() + "/" + keyspace, Instant.EPOCH));
    }

    /** Lists the events after a time because of which the flow's destination can lack a write to the keyspace. */
    public List<LossEvent> listEventsAfter(Instant time, WriteFlow flow, Keyspace keyspace) {
        Instant copyStart = findCopyStart(flow, keyspace.name());
        // A setting stays, so a pass can only catch up with it. It is therefore dated to the copy.
        Stream<LossEvent> settings = streamUncountingNodes()
                .map(node -> LossEvent.of(Cause.UNCOUNTED_HINTS, node.datacenter(), "", copyStart.plusNanos(1)));
        return Stream.concat(events.stream(), settings)
                .filter(event -> event.at().isAfter(time)
                        && (event.at().isAfter(copyStart) || event.cause() == Cause.UNRECORDED)
                        && event.canLoseWrite(flow, keyspace))
                .toList();
    }

    public boolean countsAllLostHints() {
        return streamUncountingNodes().findAny().isEmpty();
    }

    private Stream<ObservedNode> streamUncountingNodes() {
        return nodes.values().stream()
                .filter(node -> !node.counters().map(NodeCounters::keepsHints).orElse(true));
    }

    /** Counts the undelivered hints, in the selected datacenters, that no pass or event accounts for. */
    public long countOutstandingHints(Predicate<String> datacenters) {
        return nodes.values().stream()
                .filter(node -> datacenters.test(node.datacenter()))
                .mapToLong(ObservedNode::countOutstandingHints)
                .sum();
    }

    /** Records a loss if the datacenter has outstanding hints. The caller must have seen all its listed hints delivered. */
    public void recordVanishedHints(RunNotes notes, String datacenter) {
        if (countOutstandingHints(datacenter::equals) > 0) {
            record(notes, Cause.VANISHED_HINTS, datacenter, "").settleHints(notes, datacenter::equals);
        }
    }

    /** Stops waiting for the hints that are undelivered now. */
    public LossLog settleHints(RunNotes notes, Predicate<String> datacenters) {
        Map<String, ObservedNode> settled = new HashMap<>(nodes);
        settled.replaceAll((hostId, node) -> datacenters.test(node.datacenter()) ? node.withHintsSettled() : node);
        return new LossLog(since, at, settled, writtenAt, copiedAt, events).saveTo(notes);
    }

    /** Returns whether a reading after the time has shown a client's write through the datacenter. */
    public boolean hasWrittenAfter(String datacenter, Instant time) {
        return writtenAt.getOrDefault(datacenter, Instant.MIN).isAfter(time);
    }

    /** Returns whether the node had no write to lose at its last answer, and its datacenter has coordinated none since. */
    public boolean isIdle(Peer peer) {
        return Optional.ofNullable(nodes.get(peer.hostId()))
                .filter(this::wasIdle)
                .isPresent();
    }

    boolean wasIdle(ObservedNode node) {
        return node.countOutstandingHints() == 0
                && !hasWrittenAfter(node.datacenter(), node.answeredAt().minus(HintCounters.LISTING_DELAY));
    }

    /**
     * Returns whether a quorum of the datacenter may have lost its disks or its unsynced commit logs. Disks need not be lost
     * together, because a replacement may stream from the replica that has missed a write.
     */
    public boolean hasQuorumFailed(String datacenter, int replicas) {
        List<LossEvent> failures = streamFailures()
                .filter(event -> event.datacenter().equals(datacenter))
                .toList();
        return failures.stream().anyMatch(event -> event.nodes() > 1 && event.includesQuorum(replicas))
                || failures.stream()
                                .filter(event -> event.cause() == Cause.LOST_STORAGE)
                                .map(LossEvent::subject)
                                .distinct()
                                .count()
                        > replicas / 2;
    }

    /** Returns the events in which a process has ended. */
    public Stream<LossEvent> streamFailures() {
        return events.stream().filter(event -> event.cause() == Cause.RESTART || event.cause() == Cause.LOST_STORAGE);
    }

    /** Returns the host ids of the nodes that were found to have lost their data after the time. */
    public Set<String> listLostStoragesAfter(Instant time) {
        return events.stream()
                .filter(event ->
                        event.cause() == Cause.LOST_STORAGE && event.at().isAfter(time))
                .map(LossEvent::subject)
                .collect(Collectors.toSet());
    }

    HintLossSnapshot toSnapshot() {
        Map<String, NodeCounters> counters = new HashMap<>();
        nodes.forEach((hostId, node) -> node.counters().ifPresent(known -> counters.put(hostId, known)));
        return HintLossSnapshot.of(at, counters, true);
    }

    private LossLog withReading(HintLossSnapshot reading, Ring ring) {
        Instant now = reading.at().isAfter(at) ? reading.at() : at.plusMillis(1);
        Map<String, ObservedNode> members = new HashMap<>();
        Map<String, Instant> written = new HashMap<>(writtenAt);
        for (Peer peer : ring.peers()) {
            ObservedNode known = nodes.getOrDefault(peer.hostId(), ObservedNode.unread(peer));
            NodeCounters answer = reading.countersByHostId().get(peer.hostId());
            members.put(peer.hostId(), answer == null ? known : known.withAnswer(answer, now));
            if (answer != null && known.hasWrittenBefore(answer)) {
                written.put(peer.datacenter(), now);
            }
        }
        return new LossLog(since, now, members, written, copiedAt, events);
    }

    /** A log that ends before the time cannot prove that nothing has happened since. */
    private Optional<LossLog> withGapUntil(Instant time) {
        return Optional.of(
                at.isBefore(time) ? withEvents(List.of(LossEvent.of(Cause.UNRECORDED, "", "", time))) : this);
    }

    private LossLog withEvents(List<LossEvent> added) {
        List<LossEvent> all = new ArrayList<>(events);
        for (LossEvent event : added) {
            LossEvent merged = event.superseding(all);
            // What a node has missed is gone with its disk.
            all.removeIf(earlier -> earlier.isSupersededBy(event)
                    || (event.cause() == Cause.LOST_STORAGE
                            && earlier.subject().equals(event.subject())
                            && !earlier.outage().isZero()));
            all.add(merged);
        }
        return new LossLog(since, at, nodes, writtenAt, copiedAt, all);
    }

    private LossLog saveTo(RunNotes notes) {
        notes.put(KEY, this);
        return this;
    }
}
