package io.convoy.engine.cassandra.rebuild;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.DurationText;
import io.convoy.common.base.Plurals;
import io.convoy.engine.cassandra.connection.NodeBackoff;
import io.convoy.engine.cassandra.streams.RebuildPlan;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Builds the messages that explain why a rebuild is delayed, stalled or failing. It performs no I/O.
 *
 * <p>A <em>target</em> is the address of a new node, and its <em>open call</em> is the JMX {@code rebuild} call that it
 * is running. A range is <em>uncovered</em> if so many of its old replicas are down that the others might lack a write
 * that reached a quorum.
 */
final class RebuildWarnings {

    private RebuildWarnings() {}

    /**
     * Returns an error message if the rebuild calls of one new node have failed too many times in a row, and otherwise
     * empty.
     */
    static Optional<String> repeatedFailureMessage(
            RebuildSnapshot snapshot, RebuildState state, RebuildSettings settings) {
        return snapshot.hostIds().keySet().stream()
                .filter(target -> state.failuresOf(target).failures() >= settings.maxConsecutiveFailures())
                .findFirst()
                .map(target -> "Rebuild of " + target + " failed "
                        + state.failuresOf(target).failures() + " times, most recently with: "
                        + state.failuresOf(target).cause());
    }

    /**
     * Returns a message if a stream has received nothing for longer than the stall timeout. An operator must then act,
     * because only restarting a Cassandra process ends such a stream.
     */
    static Optional<String> stalledStreamMessage(
            RebuildSnapshot snapshot, RebuildState state, RebuildSettings settings, CallTimes times, Instant now) {
        return state.openCallsByNode().values().stream()
                .filter(openCall ->
                        snapshot.liveNodes().contains(openCall.call().target()))
                .filter(openCall -> Duration.between(openCall.lastProgressAt(), now)
                                .compareTo(settings.stallTimeout().plus(times.findAllowedSilence(openCall)))
                        > 0)
                .findFirst()
                .map(openCall -> describeStall(snapshot, openCall, now));
    }

    private static String describeStall(RebuildSnapshot snapshot, OpenRebuildCall openCall, Instant now) {
        Set<String> downNodes = new TreeSet<>(openCall.call().sources());
        downNodes.removeAll(snapshot.liveNodes());
        String peerState =
                downNodes.isEmpty() ? "All sources are UP" : "These sources are DOWN: " + String.join(", ", downNodes);
        String sourceToRestart = openCall.call().sources().size() == 1
                ? String.join("", openCall.call().sources())
                : "the source that hangs";
        return "Rebuild of " + openCall.call().target() + " has received nothing for "
                + DurationText.format(Duration.between(openCall.lastProgressAt(), now)) + ", after "
                + new ByteSize(openCall.receivedBytes())
                + " of " + openCall.call() + ". " + peerState
                + ". Cassandra cannot stop a stream: restart " + sourceToRestart + ", or "
                + openCall.call().target() + "; the rest is then streamed again";
    }

    /** Describes what the rebuild is waiting for, or returns empty if nothing delays it. */
    static Optional<String> describeDelays(
            RebuildSnapshot snapshot,
            RebuildPlan remainingPlan,
            RebuildState state,
            Map<String, String> unreachableNodes,
            Instant now) {
        List<String> delays = new ArrayList<>();
        Set<String> downNodes = new TreeSet<>(remainingPlan.incompleteTargets());
        downNodes.removeAll(snapshot.liveNodes());
        downNodes.addAll(unreachableNodes.keySet());
        if (!downNodes.isEmpty()) {
            delays.add("waits until " + String.join(", ", downNodes) + " can be reached");
        }
        describeUncoveredRanges(remainingPlan).ifPresent(delays::add);
        remainingPlan.incompleteTargets().stream()
                .filter(target -> state.failuresOf(target).failures() > 0)
                .map(target -> describeLastFailure(target, state.failuresOf(target), now))
                .forEach(delays::add);
        return delays.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", delays));
    }

    private static Optional<String> describeUncoveredRanges(RebuildPlan remainingPlan) {
        if (remainingPlan.uncoveredRanges().isEmpty()) {
            return Optional.empty();
        }
        Set<String> downNodes = new TreeSet<>();
        remainingPlan.uncoveredRanges().forEach(uncoveredRange -> downNodes.addAll(uncoveredRange.downSources()));
        return Optional.of(Plurals.format(remainingPlan.uncoveredRanges().size(), "range waits", "ranges wait")
                + " for " + String.join(", ", downNodes) + ": without them, a write that only they have could be lost");
    }

    private static String describeLastFailure(String target, NodeBackoff failures, Instant now) {
        long seconds = Math.max(0, Duration.between(now, failures.retryAt()).toSeconds());
        return "the last stream of " + target + " failed (" + failures.cause() + "), its ranges are streamed again in "
                + seconds + " s";
    }
}
