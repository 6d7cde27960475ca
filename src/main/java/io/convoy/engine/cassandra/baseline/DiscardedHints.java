package io.convoy.engine.cassandra.baseline;

import io.convoy.engine.cassandra.baseline.HintLossSnapshot.NodeCounters;
import io.convoy.engine.cassandra.baseline.RingObservation.ObservedNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Counts the hints that Cassandra has deleted because their target left the ring. They look like any other lost hints,
 * but only that node's ranges lack their writes, and its departure has made those unproven.
 *
 * <p>A node does not count its deliveries by target. Its discarded hints are therefore the lower of two numbers: those
 * that it has written for the target, and the growth of its undelivered hints since the target's last answer.
 *
 * @param undeliveredAtLastAnswer for each silent member's host id, the undelivered hints of each process at its last answer
 */
record DiscardedHints(Map<String, Map<String, Long>> undeliveredAtLastAnswer, List<Discard> discards) {

    static final DiscardedHints NONE = new DiscardedHints(Map.of(), List.of());

    /** The hints that one process held for a node whose departure was seen at this time. */
    record Discard(Instant at, String process, long hints) {}

    DiscardedHints {
        undeliveredAtLastAnswer = Map.copyOf(undeliveredAtLastAnswer);
        discards = List.copyOf(discards);
    }

    DiscardedHints update(RingObservation before, RingObservation after) {
        Map<String, Map<String, Long>> silent = new HashMap<>();
        List<Discard> all = new ArrayList<>(discards);
        before.nodes().forEach((hostId, known) -> {
            ObservedNode node = after.nodes().get(hostId);
            if (node == null) {
                known.counters()
                        .ifPresent(target -> all.addAll(
                                listDiscards(target.address(), findUndeliveredAtLastAnswer(hostId, before), after)));
            } else if (node.answeredAt().isBefore(after.at())) {
                silent.put(hostId, findUndeliveredAtLastAnswer(hostId, before));
            }
        });
        if (!all.isEmpty()) {
            Set<String> running = mapUndelivered(after.toSnapshot()).keySet();
            all.removeIf(discard -> !running.contains(discard.process()));
        }
        return new DiscardedHints(silent, all);
    }

    /** Returns by how much the discards have raised the count of undelivered hints outside a datacenter. */
    long countBetween(HintLossSnapshot earlier, HintLossSnapshot later, String ignoredDatacenter) {
        Map<String, Long> start = mapUndelivered(earlier);
        Map<String, Long> byProcess = discards.stream()
                .filter(discard -> discard.at().isAfter(earlier.at()))
                .collect(Collectors.toMap(Discard::process, Discard::hints, Long::sum));
        return later.countersByHostId().values().stream()
                .filter(holder -> !holder.datacenter().equals(ignoredDatacenter))
                .mapToLong(holder ->
                        Math.min(byProcess.getOrDefault(nameProcess(holder), 0L), measureGrowth(holder, start)))
                .sum();
    }

    private Map<String, Long> findUndeliveredAtLastAnswer(String hostId, RingObservation previous) {
        return Objects.requireNonNullElseGet(
                undeliveredAtLastAnswer.get(hostId), () -> mapUndelivered(previous.toSnapshot()));
    }

    private static List<Discard> listDiscards(String target, Map<String, Long> start, RingObservation ring) {
        return ring.toSnapshot().countersByHostId().values().stream()
                .map(holder -> new Discard(
                        ring.at(),
                        nameProcess(holder),
                        Math.min(
                                holder.hintsForAbsentNodes().orElse(Map.of()).getOrDefault(target, 0L),
                                measureGrowth(holder, start))))
                .filter(discard -> discard.hints() > 0)
                .toList();
    }

    private static long measureGrowth(NodeCounters holder, Map<String, Long> start) {
        return Math.max(0, holder.undelivered() - start.getOrDefault(nameProcess(holder), 0L));
    }

    private static Map<String, Long> mapUndelivered(HintLossSnapshot snapshot) {
        return snapshot.countersByHostId().values().stream()
                .collect(Collectors.toUnmodifiableMap(
                        DiscardedHints::nameProcess, NodeCounters::undelivered, Math::max));
    }

    private static String nameProcess(NodeCounters node) {
        return node.address() + "@" + node.startMillis();
    }
}
