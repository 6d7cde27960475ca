package io.convoy.cassandra.rebuild;

import io.convoy.base.ByteSize;
import io.convoy.base.DurationText;
import io.convoy.cassandra.link.NodeTrouble;
import io.convoy.cassandra.streams.RebuildPlan;
import io.convoy.inventory.model.Plurals;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Builds the messages that explain why a rebuild is delayed, stalled or failing. It performs no I/O. */
final class RebuildWarnings {

    private RebuildWarnings() {}

    /** Returns a message if one node's calls have failed too many times in a row. */
    static Optional<String> hopeless(RebuildSnapshot scene, RebuildState state, RebuildSettings settings) {
        return scene.hostIds().keySet().stream()
                .filter(target -> state.trouble(target).failures() >= settings.failures())
                .findFirst()
                .map(target -> "Rebuild of " + target + " failed "
                        + state.trouble(target).failures() + " times, most recently with: "
                        + state.trouble(target).cause());
    }

    /**
     * Returns a message if a stream has received nothing for longer than the stall timeout. An operator must then act,
     * because only restarting a Cassandra process ends such a stream.
     */
    static Optional<String> stalled(RebuildSnapshot scene, RebuildState state, RebuildSettings settings, Instant now) {
        return state.open().values().stream()
                .filter(open -> scene.live().contains(open.call().target()))
                .filter(open -> Duration.between(open.moved(), now).compareTo(settings.stall()) > 0)
                .findFirst()
                .map(open -> stalled(scene, open, now));
    }

    private static String stalled(RebuildSnapshot scene, OpenCall open, Instant now) {
        Set<String> down = new TreeSet<>(open.call().sources());
        down.removeAll(scene.live());
        String state = down.isEmpty() ? "UP" : "DOWN: " + String.join(", ", down);
        String sources =
                open.call().sources().size() == 1 ? String.join("", open.call().sources()) : "the source that hangs";
        return "Rebuild of " + open.call().target() + " has received nothing for "
                + DurationText.format(Duration.between(open.moved(), now)) + ", after " + new ByteSize(open.received())
                + " of " + open.call() + ", which its peers see " + state
                + ". Cassandra cannot stop a stream: restart " + sources + ", or "
                + open.call().target() + "; the rest is then streamed again";
    }

    /** Describes what the rebuild is waiting for, or returns empty if nothing delays it. */
    static Optional<String> words(
            RebuildSnapshot scene, RebuildPlan left, RebuildState state, Map<String, String> silent, Instant now) {
        List<String> worries = new ArrayList<>();
        Set<String> down = new TreeSet<>(left.incomplete());
        down.removeAll(scene.live());
        down.addAll(silent.keySet());
        if (!down.isEmpty()) {
            worries.add("waits for " + String.join(", ", down) + " to come back");
        }
        uncovered(left).ifPresent(worries::add);
        left.incomplete().stream()
                .filter(target -> state.trouble(target).failures() > 0)
                .map(target -> trouble(target, state.trouble(target), now))
                .forEach(worries::add);
        return worries.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", worries));
    }

    private static Optional<String> uncovered(RebuildPlan left) {
        if (left.uncovered().isEmpty()) {
            return Optional.empty();
        }
        Set<String> down = new TreeSet<>();
        left.uncovered().forEach(uncovered -> down.addAll(uncovered.down()));
        return Optional.of(Plurals.format(left.uncovered().size(), "range waits", "ranges wait") + " for "
                + String.join(", ", down) + ": without them, a write that only they have could be lost");
    }

    private static String trouble(String target, NodeTrouble trouble, Instant now) {
        long seconds = Math.max(0, Duration.between(now, trouble.again()).toSeconds());
        return "the last stream of " + target + " failed (" + trouble.cause() + "), its ranges are streamed again in "
                + seconds + " s";
    }
}
