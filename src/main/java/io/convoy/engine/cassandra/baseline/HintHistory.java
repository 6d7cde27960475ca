package io.convoy.engine.cassandra.baseline;

import io.convoy.engine.cassandra.baseline.HintLossSnapshot.NodeCounters;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What successive readings of the hint counters have shown during a run. Unlike the counters, it survives restarts.
 *
 * <p>Every coordinator counts the hints that it drops for an absent replica, so the peers of a restarted node still
 * report an outage. They cannot report the last seconds of hints that a crash loses. The history is therefore no proof
 * for a deletion, which {@link WriteFlow} gives.
 *
 * @param since the time of the first reading
 * @param latest each node's last known counters
 * @param lossAt when a node was last seen to have missed hints or to be new, by host id
 * @param restartAt when a node was last seen to have restarted, joined or left, by datacenter
 * @param gapAt when the counters last failed to cover the time between two readings, by datacenter: all its nodes had
 *     restarted, at once or unobserved for hours, or hint settings had changed
 * @param readAt when a node last responded, by datacenter
 */
public record HintHistory(
        Instant since,
        HintLossSnapshot latest,
        Map<String, Instant> lossAt,
        Map<String, Instant> restartAt,
        Map<String, Instant> gapAt,
        Map<String, Instant> readAt) {
    /** Nodes drop hints only after an outage of three hours, by default, so none fits between closer readings. */
    private static final Duration CLOSE_READINGS = Duration.ofHours(2);

    private static final NoteKey<HintHistory> NOTE = new NoteKey<>("hint-history", HintHistory.class);

    public static Optional<HintHistory> find(RunNotes notes) {
        return notes.find(NOTE);
    }

    /**
     * Adds a reading to the run's history.
     *
     * @param first the reading with which the history begins if the run has none
     */
    public static HintHistory record(RunNotes notes, HintLossSnapshot first, HintLossSnapshot current, Ring ring) {
        HintHistory history =
                find(notes).orElseGet(() -> startWith(first, current)).with(current, ring);
        notes.put(NOTE, history);
        return history;
    }

    private static HintHistory startWith(HintLossSnapshot first, HintLossSnapshot current) {
        // An older release's snapshot has only sums, which are of use if they have not changed.
        boolean hasNodes = first.nodes().isPresent();
        return new HintHistory(
                hasNodes || current.hasKeptAllHintsSince(first) ? first.at() : current.at(),
                hasNodes ? first : current,
                Map.of(),
                Map.of(),
                Map.of(),
                Map.of());
    }

    private HintHistory with(HintLossSnapshot current, Ring ring) {
        Set<String> losses = new HashSet<>(current.findTargetsOfLostHintsSince(latest));
        Set<String> restarted = new HashSet<>();
        Set<String> witnessed = new HashSet<>();
        Set<String> gaps = new HashSet<>();
        current.countersByHostId().forEach((hostId, node) -> {
            NodeCounters before = latest.countersByHostId().get(hostId);
            (before != null && before.startMillis() == node.startMillis() ? witnessed : restarted)
                    .add(node.datacenter());
            if (before == null) {
                losses.add(hostId);
            } else if (before.keepsHints() != node.keepsHints()) {
                gaps.add(node.datacenter());
            }
        });
        Set<String> members = ring.peers().stream().map(Peer::hostId).collect(Collectors.toSet());
        Map<String, NodeCounters> known = new HashMap<>(current.countersByHostId());
        latest.countersByHostId().forEach((hostId, node) -> {
            if (members.contains(hostId)) {
                known.putIfAbsent(hostId, node);
            } else {
                restarted.add(node.datacenter());
            }
        });
        restarted.stream()
                .filter(datacenter -> !witnessed.contains(datacenter) && !isQuickRollingRestart(datacenter, current))
                .forEach(gaps::add);
        Instant now = current.at();
        return new HintHistory(
                since,
                HintLossSnapshot.of(now, known, Map.of(), true),
                stamp(lossAt, losses, now),
                stamp(restartAt, restarted, now),
                stamp(gapAt, gaps, now),
                stamp(
                        readAt,
                        current.countersByHostId().values().stream()
                                .map(NodeCounters::datacenter)
                                .collect(Collectors.toSet()),
                        now));
    }

    private boolean isQuickRollingRestart(String datacenter, HintLossSnapshot current) {
        return isAfter(readAt, datacenter, current.at().minus(CLOSE_READINGS))
                && !WriteFlow.hasMajorityRestartedAtOnce(
                        latest.startTimesIn(datacenter), current.startTimesIn(datacenter));
    }

    private static Map<String, Instant> stamp(Map<String, Instant> times, Set<String> keys, Instant now) {
        Map<String, Instant> result = new HashMap<>(times);
        keys.forEach(key -> result.put(key, now));
        return result;
    }

    /** Returns the host ids of the nodes in both datacenters that are known to have missed writes after the time. */
    public Set<String> findLossesAfter(Instant time, WriteFlow flow) {
        return flow.retainMembers(
                lossAt.keySet().stream()
                        .filter(hostId -> isAfter(lossAt, hostId, time))
                        .collect(Collectors.toSet()),
                latest);
    }

    /** Returns whether an outage after the time could have gone unnoticed. */
    public boolean hasGapAfter(Instant time, WriteFlow flow) {
        return since.isAfter(time) || isAfter(gapAt, flow.origin(), time) || isAfter(gapAt, flow.destination(), time);
    }

    /** Returns whether the origin may have lost any hint after the time without counting it. */
    public boolean mayHaveUncountedLossAfter(Instant time, WriteFlow flow) {
        return hasGapAfter(time, flow)
                || isAfter(restartAt, flow.origin(), time)
                || !latest.keepsHintsIn(flow.origin());
    }

    private static boolean isAfter(Map<String, Instant> times, String key, Instant time) {
        return times.getOrDefault(key, Instant.MIN).isAfter(time);
    }
}
