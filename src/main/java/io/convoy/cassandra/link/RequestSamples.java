package io.convoy.cassandra.link;

import io.convoy.cassandra.model.ClientHabits;
import io.convoy.cassandra.model.RequestCounts;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Samples how many requests each coordinator has served at each consistency level, and compares the last two samples.
 * Samples are ten seconds apart until two consecutive ones cover all nodes, and a minute apart after that.
 */
final class RequestSamples {

    private static final long SOON_NANOS = Duration.ofSeconds(10).toNanos();
    private static final long LATER_NANOS = Duration.ofMinutes(1).toNanos();

    private @Nullable Sample earlier;
    private @Nullable Sample latest;

    private record Sample(Map<String, RequestCounts> counts, long nanos) {}

    synchronized ClientHabits look(
            Collection<String> nodes, Function<String, RequestCounts> question, Executor threads) {
        Sample last = latest;
        long due = isComparable(nodes) ? LATER_NANOS : SOON_NANOS;
        if (last == null || System.nanoTime() - last.nanos() >= due) {
            earlier = last;
            latest = new Sample(NodeAnswers.ask(nodes, question, threads).given(), System.nanoTime());
        }
        return compared();
    }

    /**
     * Returns whether both samples contain every node. Nodes may join, and a new node has no counters before its first
     * request.
     */
    private boolean isComparable(Collection<String> nodes) {
        Sample from = earlier;
        Sample to = latest;
        return from != null
                && to != null
                && from.counts().keySet().containsAll(nodes)
                && to.counts().keySet().containsAll(nodes);
    }

    private ClientHabits compared() {
        Sample from = earlier;
        Sample to = latest;
        if (to == null) {
            return ClientHabits.UNKNOWN;
        }
        return from == null
                ? new ClientHabits(Duration.ZERO, Map.of(), to.counts())
                : ClientHabits.between(from.counts(), to.counts(), Duration.ofNanos(to.nanos() - from.nanos()));
    }
}
