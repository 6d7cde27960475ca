package io.convoy.engine.cassandra.baseline;

import io.convoy.engine.cassandra.baseline.HintLossSnapshot.NodeCounters;
import io.convoy.engine.cassandra.ring.Peer;
import java.time.Instant;
import java.util.Optional;

/**
 * The last known state of a member of the ring.
 *
 * @param counters its last answer; empty if it has never answered
 * @param settledHints how many of its undelivered hints a pass or an event accounts for
 */
record ObservedNode(
        String datacenter, String rack, Optional<NodeCounters> counters, Instant answeredAt, long settledHints) {

    static ObservedNode unread(Peer peer) {
        return new ObservedNode(peer.datacenter(), peer.rack(), Optional.empty(), Instant.EPOCH, 0);
    }

    ObservedNode withAnswer(NodeCounters answer, Instant now) {
        // The count is negative once a process has delivered the hints of its predecessor.
        long settled = Math.min(
                answer.undelivered(), counters.filter(answer::isSameProcess).isPresent() ? settledHints : 0);
        return new ObservedNode(datacenter, rack, Optional.of(answer), now, settled);
    }

    ObservedNode withHintsSettled() {
        return new ObservedNode(datacenter, rack, counters, answeredAt, settledHints + countOutstandingHints());
    }

    long countOutstandingHints() {
        return counters.map(NodeCounters::undelivered).orElse(0L) - settledHints;
    }

    boolean hasWrittenBefore(NodeCounters answer) {
        long before = counters.filter(answer::isSameProcess)
                .flatMap(NodeCounters::clientWrites)
                .orElse(0L);
        return !answer.clientWrites().equals(Optional.of(before));
    }

    Instant findStart() {
        return Instant.ofEpochMilli(counters.map(NodeCounters::startMillis).orElse(0L));
    }
}
