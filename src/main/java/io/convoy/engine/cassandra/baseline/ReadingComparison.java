package io.convoy.engine.cassandra.baseline;

import io.convoy.engine.cassandra.baseline.HintLossSnapshot.NodeCounters;
import io.convoy.engine.cassandra.baseline.LossEvent.Cause;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the {@link LossEvent}s between two successive readings of a ring. */
record ReadingComparison(LossLog before, LossLog after, OutageWatch watch) {

    List<LossEvent> listEvents() {
        List<LossEvent> events = new ArrayList<>();
        before.nodes().forEach((hostId, known) -> {
            if (!after.nodes().containsKey(hostId)) {
                events.add(describeFailure(Cause.LOST_STORAGE, hostId, known, after.at()));
            }
        });
        Set<String> lackingHints = after.toSnapshot().findTargetsOfLostHintsSince(before.toSnapshot());
        after.nodes().forEach((hostId, node) -> {
            ObservedNode known = before.nodes().get(hostId);
            if (known == null) {
                events.add(LossEvent.of(Cause.NEW_NODE, node.datacenter(), hostId, after.at()));
                return;
            }
            if (lackingHints.contains(hostId)) {
                // The hint window had passed by then. A watched outage has its own event with its whole length.
                events.add(describeOutage(
                        Cause.DROPPED_HINTS, hostId, node, watch.watchedAt().minus(LossEvent.HINT_WINDOW)));
            }
            if (node.answeredAt().equals(after.at())) {
                checkAnswer(hostId, known, node, events);
            }
        });
        return events;
    }

    private void checkAnswer(String hostId, ObservedNode known, ObservedNode node, List<LossEvent> events) {
        NodeCounters current = node.counters().orElseThrow();
        if (known.counters().map(NodeCounters::keepsHints).orElse(true) != current.keepsHints()) {
            events.add(LossEvent.of(Cause.UNCOUNTED_HINTS, node.datacenter(), "", after.at()));
        }
        boolean hasRestarted = known.counters().filter(current::isSameProcess).isEmpty();
        if (hasRestarted) {
            events.add(describeFailure(
                    hasKeptStorage(known, current) ? Cause.RESTART : Cause.LOST_STORAGE,
                    hostId,
                    known,
                    node.findStart()));
        }
        if (watch.downSince().containsKey(hostId)
                || (hasRestarted && node.findStart().isAfter(watch.watchedAt()))) {
            // A replacement has missed nothing from before its first start.
            Instant start = Collections.max(List.of(
                    watch.findFailureTime(hostId, after.at()),
                    current.findFirstStart().orElse(Instant.EPOCH)));
            events.add(describeOutage(Cause.OUTAGE, hostId, node, start));
        }
    }

    /** A replacement at the same address keeps its host id. A node that does not tell its storage may be one. */
    private boolean hasKeptStorage(ObservedNode known, NodeCounters current) {
        return current.findFirstStart()
                .filter(firstStart -> known.counters()
                        .map(previous -> previous.storageId().equals(current.storageId()))
                        .orElseGet(() -> firstStart.isBefore(before.since())))
                .isPresent();
    }

    private LossEvent describeOutage(Cause cause, String hostId, ObservedNode node, Instant start) {
        return new LossEvent(
                cause, node.datacenter(), hostId, after.at(), Duration.between(start, after.at()), 1, 1, false);
    }

    private LossEvent describeFailure(Cause cause, String hostId, ObservedNode known, Instant end) {
        Instant start = Collections.max(List.of(watch.findFailureTime(hostId, end), known.answeredAt()));
        Map<String, ObservedNode> members = new HashMap<>(before.nodes());
        members.replaceAll(after.nodes()::getOrDefault);
        members.values().removeIf(node -> !node.datacenter().equals(known.datacenter()));
        List<String> failedRacks = members.entrySet().stream()
                .filter(member ->
                        member.getKey().equals(hostId) || wasAway(member.getKey(), member.getValue(), start, end))
                .map(member -> member.getValue().rack())
                .toList();
        long racks =
                members.values().stream().map(ObservedNode::rack).distinct().count();
        return new LossEvent(
                cause,
                known.datacenter(),
                hostId,
                after.at(),
                Duration.ZERO,
                failedRacks.size(),
                failedRacks.stream().allMatch(known.rack()::equals) ? (int) racks : 1,
                after.wasIdle(known));
    }

    /** A node that is still silent counts too, so that a joint failure is known before its last node returns. */
    private boolean wasAway(String hostId, ObservedNode node, Instant start, Instant end) {
        Instant back = node.answeredAt().equals(after.at()) ? node.findStart() : after.at();
        return back.isAfter(start) && watch.findFailureTime(hostId, back).isBefore(end);
    }
}
