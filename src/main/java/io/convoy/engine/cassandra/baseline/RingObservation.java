package io.convoy.engine.cassandra.baseline;

import io.convoy.engine.cassandra.baseline.HintLossSnapshot.NodeCounters;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The last known state of each member of the ring.
 *
 * @param at the time of the latest reading. It rises with each one, whatever the clocks do, and so orders events and proofs.
 * @param nodes the members by host id
 * @param writtenAt when a datacenter was last found to have coordinated a client's write
 */
record RingObservation(Instant at, Map<String, ObservedNode> nodes, Map<String, Instant> writtenAt) {

    /**
     * One member.
     *
     * @param counters its last answer; empty if it has never answered
     * @param answeredAt the time of that answer
     * @param restartSeenAt the reading that first showed its present process after a restart
     * @param silentNodes the most nodes of its datacenter that were silent at one reading since that answer
     * @param silentAcrossRacks whether any of those was in another rack
     */
    record ObservedNode(
            String datacenter,
            Optional<NodeCounters> counters,
            Instant answeredAt,
            Instant restartSeenAt,
            int silentNodes,
            Optional<String> rack,
            Optional<Boolean> silentAcrossRacks) {

        private ObservedNode withAnswer(NodeCounters answer, Instant now) {
            boolean hasRestarted =
                    counters.filter(known -> !known.isSameProcess(answer)).isPresent();
            return new ObservedNode(
                    datacenter,
                    Optional.of(answer),
                    now,
                    hasRestarted ? now : restartSeenAt,
                    0,
                    rack,
                    Optional.empty());
        }

        private ObservedNode withSilence(List<Peer> silent) {
            boolean hasOtherRacks = silent.stream().anyMatch(peer -> !rack.equals(Optional.of(peer.rack())));
            return new ObservedNode(
                    datacenter,
                    counters,
                    answeredAt,
                    restartSeenAt,
                    Math.max(silentNodes, silent.size()),
                    rack,
                    hasOtherRacks ? Optional.of(true) : silentAcrossRacks);
        }

        private boolean hasWrittenBefore(NodeCounters answer) {
            Optional<Long> before = counters.filter(answer::isSameProcess).flatMap(NodeCounters::clientWrites);
            return !answer.clientWrites().equals(Optional.of(before.orElse(0L)));
        }
    }

    static RingObservation startWith(HintLossSnapshot reading, Ring ring) {
        return new RingObservation(Instant.MIN, Map.of(), Map.of()).with(reading, ring);
    }

    RingObservation with(HintLossSnapshot reading, Ring ring) {
        Instant now = reading.at().isAfter(at) ? reading.at() : at.plusMillis(1);
        Map<String, ObservedNode> members = new TreeMap<>();
        Map<String, Instant> written = new TreeMap<>(writtenAt);
        for (Peer peer : ring.peers()) {
            ObservedNode known = nodes.getOrDefault(
                    peer.hostId(),
                    new ObservedNode(
                            peer.datacenter(),
                            Optional.empty(),
                            Instant.EPOCH,
                            Instant.EPOCH,
                            0,
                            Optional.of(peer.rack()),
                            Optional.empty()));
            NodeCounters answer = reading.countersByHostId().get(peer.hostId());
            if (answer == null) {
                members.put(
                        peer.hostId(),
                        known.withSilence(ring.peersIn(peer.datacenter()).stream()
                                .filter(other -> !reading.hasNode(other.hostId()))
                                .toList()));
            } else {
                members.put(peer.hostId(), known.withAnswer(answer, now));
                if (known.hasWrittenBefore(answer)) {
                    written.put(peer.datacenter(), now);
                }
            }
        }
        return new RingObservation(now, members, written);
    }

    List<ObservedNode> listNodesIn(String datacenter) {
        return nodes.values().stream()
                .filter(node -> node.datacenter.equals(datacenter))
                .toList();
    }

    boolean isIdleSince(String datacenter, Instant time) {
        return !writtenAt.getOrDefault(datacenter, Instant.MIN).isAfter(time);
    }

    /** Returns whether the counters alone show that no node has restarted, joined, left or dropped a hint. */
    boolean isUnchangedSince(HintLossSnapshot baseline) {
        HintLossSnapshot latest = toSnapshot();
        List<String> unread = nodes.keySet().stream()
                .filter(hostId -> !latest.hasNode(hostId))
                .toList();
        return latest.hasKeptAllHintsSince(baseline.withoutNodes(unread, List.of()));
    }

    HintLossSnapshot toSnapshot() {
        Map<String, NodeCounters> counters = new HashMap<>();
        nodes.forEach((hostId, node) -> node.counters.ifPresent(known -> counters.put(hostId, known)));
        return HintLossSnapshot.of(at, counters, Map.of(), true);
    }
}
