package io.convoy.engine.cassandra.baseline;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the nodes that may have lost data between a comparison by an earlier release and the upgrade. The whole ring is
 * unproven then, but a downtime has time only for single nodes, and only single nodes are repaired.
 */
final class EarlierLosses {
    static final NoteKey<HintHistory> HISTORY_KEY = new NoteKey<>("hint-history", HintHistory.class);

    /** The part of 0.3.0's note that says when each host id was last seen to have missed hints or to be new. */
    record HintHistory(Map<String, Instant> lossAt) {}

    private EarlierLosses() {}

    static List<PossibleLoss> listSince(
            HintLossSnapshot baseline, RingObservation ring, RunNotes notes, Instant recordStart) {
        HintLossSnapshot latest = ring.toSnapshot();
        Set<String> counted =
                latest.hasKeptAllHintsSince(baseline) ? Set.of() : latest.findTargetsOfLostHintsSince(baseline);
        Map<String, Instant> noted =
                notes.find(HISTORY_KEY).map(HintHistory::lossAt).orElse(Map.of());
        List<PossibleLoss> losses = new ArrayList<>();
        ring.nodes().forEach((hostId, node) -> {
            if (node.counters().isEmpty()) {
                // Its first answer will show only whether it was replaced after the upgrade.
                losses.add(PossibleLoss.ofNode(
                        PossibleLoss.Cause.UNKNOWN_STORAGE,
                        node.datacenter(),
                        hostId,
                        ring.at().plusNanos(1)));
            }
            // An earlier release did not notice a replacement that kept its host id.
            boolean hasNewStorage = node.counters()
                    .flatMap(HintLossSnapshot.NodeCounters::findFirstStart)
                    .filter(start -> start.isAfter(baseline.at()) && start.isBefore(recordStart))
                    .isPresent();
            if (hasNewStorage
                    || counted.contains(hostId)
                    || noted.getOrDefault(hostId, Instant.MIN).isAfter(baseline.at())) {
                losses.add(PossibleLoss.ofNode(
                        baseline.hasNode(hostId) && !hasNewStorage
                                ? PossibleLoss.Cause.DROPPED_HINTS
                                : PossibleLoss.Cause.NEW_STORAGE,
                        node.datacenter(),
                        hostId,
                        recordStart));
            }
        });
        return losses;
    }
}
