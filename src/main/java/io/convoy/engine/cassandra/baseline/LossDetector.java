package io.convoy.engine.cassandra.baseline;

import io.convoy.engine.cassandra.baseline.HintLossSnapshot.NodeCounters;
import io.convoy.engine.cassandra.baseline.PossibleLoss.Cause;
import io.convoy.engine.cassandra.baseline.RingObservation.ObservedNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Lists the events between two successive observations of a ring. {@link PossibleLoss} decides which of them matter. */
final class LossDetector {

    /** Nodes drop hints only after an outage of three hours, by default, so none fits between closer readings. */
    private static final Duration CLOSE_READINGS = Duration.ofHours(2);

    /** Nodes that start within this time count as having been down together, even if no reading has shown that. */
    private static final Duration JOINT_START = Duration.ofMinutes(2);

    private final RingObservation before;
    private final RingObservation after;
    private final Instant recordStart;
    private final List<OutageWatch.Gap> gaps;
    private final CleanShutdowns shutdowns;
    private final List<PossibleLoss> losses = new ArrayList<>();

    private LossDetector(
            RingObservation before,
            RingObservation after,
            Instant recordStart,
            List<OutageWatch.Gap> gaps,
            CleanShutdowns shutdowns) {
        this.before = before;
        this.after = after;
        this.recordStart = recordStart;
        this.gaps = gaps;
        this.shutdowns = shutdowns;
    }

    static List<PossibleLoss> listLosses(
            RingObservation before,
            RingObservation after,
            Instant recordStart,
            List<OutageWatch.Gap> gaps,
            CleanShutdowns shutdowns) {
        LossDetector detector = new LossDetector(before, after, recordStart, gaps, shutdowns);
        Set<String> targetsOfDroppedHints = after.toSnapshot().findTargetsOfLostHintsSince(before.toSnapshot());
        before.nodes().forEach(detector::checkDeparture);
        after.nodes().forEach((hostId, node) -> {
            detector.checkMember(hostId, node);
            if (targetsOfDroppedHints.contains(hostId)) {
                detector.add(Cause.DROPPED_HINTS, hostId, node, 1);
            }
        });
        return detector.losses;
    }

    private void checkDeparture(String hostId, ObservedNode node) {
        if (!after.nodes().containsKey(hostId)) {
            add(
                    Cause.LOST_STORAGE,
                    hostId,
                    node,
                    Math.max(node.silentNodes(), 1 + listOverlapping(node).size()));
            if (after.listNodesIn(node.datacenter()).size()
                    < before.listNodesIn(node.datacenter()).size()) {
                add(Cause.FEWER_NODES, hostId, node, 1);
            }
        }
    }

    private void checkMember(String hostId, ObservedNode node) {
        ObservedNode known = before.nodes().get(hostId);
        if (known == null) {
            add(Cause.NEW_STORAGE, hostId, node, 1);
        }
        if (!node.answeredAt().equals(after.at())) {
            return;
        }
        NodeCounters current = node.counters().orElseThrow();
        if (!current.keepsHints()) {
            add(Cause.UNCOUNTED_HINTS, hostId, node, 1);
        }
        if (known == null || known.counters().isEmpty()) {
            add(Cause.RESTART, hostId, node, 1);
            if (known != null && !hasStorageOlderThanRecord(current)) {
                add(Cause.UNKNOWN_STORAGE, hostId, node, 1);
            }
            return;
        }
        NodeCounters previous = known.counters().get();
        if (previous.keepsHints() != current.keepsHints()) {
            add(Cause.HINT_SETTINGS, hostId, known, 1);
        }
        if (!previous.isSameProcess(current)) {
            add(Cause.RESTART, hostId, known, 1);
            if (!shutdowns.isCleanRestart(hostId, known, Instant.ofEpochMilli(current.startMillis()))) {
                add(Cause.CRASH, hostId, known, 1);
            }
            checkStorage(hostId, known, previous.storageId(), current.storageId());
            checkOutage(hostId, known, current.startMillis());
        }
    }

    private boolean hasStorageOlderThanRecord(NodeCounters node) {
        return node.findFirstStart().filter(recordStart::isAfter).isPresent();
    }

    private void checkStorage(String hostId, ObservedNode known, Optional<Long> previous, Optional<Long> current) {
        if (previous.isEmpty() || current.isEmpty()) {
            add(Cause.UNKNOWN_STORAGE, hostId, known, 1);
        } else if (!previous.equals(current)) {
            add(
                    Cause.LOST_STORAGE,
                    hostId,
                    known,
                    Math.max(known.silentNodes(), listOverlapping(known).size()));
            add(Cause.NEW_STORAGE, hostId, known, 1);
        }
    }

    /** Two outages were apart only if a reading has shown one node back while the other still ran its former process. */
    private List<ObservedNode> listOverlapping(ObservedNode known) {
        return after.listNodesIn(known.datacenter()).stream()
                .filter(node -> node.restartSeenAt().isAfter(known.answeredAt()))
                .toList();
    }

    private void checkOutage(String hostId, ObservedNode known, long startMillis) {
        List<ObservedNode> members = after.listNodesIn(known.datacenter());
        List<ObservedNode> overlapping = listOverlapping(known);
        List<ObservedNode> startedTogether = overlapping.stream()
                .filter(node -> hasStartedWith(node, startMillis))
                .toList();
        int joint = Math.max(startedTogether.size(), Math.min(overlapping.size(), known.silentNodes()));
        if (joint > 1) {
            add(Cause.JOINT_OUTAGE, hostId, known, joint, countRacksIfConfined(known, startedTogether));
        }
        if (joint == 1 || overlapping.size() > joint) {
            Cause cause = overlapping.size() > 1 && hasAnyStartedInGap(overlapping)
                    ? Cause.UNWATCHED_OUTAGE
                    : Cause.UNSEEN_OUTAGE;
            add(cause, hostId, known, overlapping.size(), countRacksIfConfined(known, overlapping));
        }
        // Each coordinator counts the hints that it drops, so one that keeps running still reports a long outage.
        if (overlapping.size() == members.size()
                && (joint > members.size() / 2
                        || known.answeredAt().plus(CLOSE_READINGS).isBefore(after.at()))) {
            add(Cause.LOST_COUNTERS, hostId, known, 1);
        }
    }

    private boolean hasAnyStartedInGap(List<ObservedNode> restarted) {
        return restarted.stream()
                .map(node -> Instant.ofEpochMilli(node.counters().orElseThrow().startMillis()))
                .anyMatch(start -> gaps.stream().anyMatch(gap -> gap.contains(start)));
    }

    /** Returns the number of the datacenter's racks if the outage stayed within the node's own. */
    private Optional<Integer> countRacksIfConfined(ObservedNode known, List<ObservedNode> group) {
        if (known.silentAcrossRacks().orElse(false)
                || group.stream().anyMatch(node -> !node.rack().equals(known.rack()))) {
            return Optional.empty();
        }
        return Optional.of((int) after.listNodesIn(known.datacenter()).stream()
                .map(ObservedNode::rack)
                .distinct()
                .count());
    }

    /** A group is recorded for its last node: the last to answer, and within one reading the last to start. */
    private boolean hasStartedWith(ObservedNode other, long startMillis) {
        long lead = startMillis - other.counters().orElseThrow().startMillis();
        return Math.abs(lead) < JOINT_START.toMillis()
                && (lead >= 0 || other.restartSeenAt().isBefore(after.at()));
    }

    private void add(Cause cause, String hostId, ObservedNode known, int nodes) {
        add(cause, hostId, known, nodes, Optional.empty());
    }

    private void add(Cause cause, String hostId, ObservedNode known, int nodes, Optional<Integer> inOneOfRacks) {
        boolean wasIdle =
                after.isIdleSince(known.datacenter(), known.answeredAt().minus(HintCounters.LISTING_DELAY));
        losses.add(new PossibleLoss(cause, known.datacenter(), hostId, after.at(), nodes, wasIdle, inOneOfRacks));
    }
}
