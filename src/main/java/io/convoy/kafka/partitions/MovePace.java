package io.convoy.kafka.partitions;

import io.convoy.kafka.reassignment.RollingMoves.Limits;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adapts the number of partitions that a broker copies at a time to the observed producer latency.
 *
 * <ol>
 * <li>It starts with the planned number.
 * <li>It halves the number, to a minimum of one, when a producer waited longer than half a second or the cluster is
 * strained. It does not halve again for ten seconds, because further delays have the same cause.
 * <li>After a minute without delays it adds one, up to the planned number, or up to four times that number if a canary
 * measures the latency.
 * </ol>
 *
 * @param copies the number of partitions that a broker sends, and receives, at a time
 * @param changedAt the time of the last change, or of the last delay that could not lower the number further
 * @param minCopies the lowest number during the step
 * @param maxWait the longest producer wait during the step; empty if no canary measures it
 */
public record MovePace(int copies, Instant changed, int fewest, Optional<Duration> longest) {

    public static final Duration BEARABLE = Duration.ofMillis(500);

    private static final Duration SAME_CAUSE = Duration.ofSeconds(10);
    private static final Duration CALM = Duration.ofMinutes(1);
    private static final int MOST_TIMES = 4;

    static MovePace first(int planned, Instant now) {
        return new MovePace(planned, now.minus(SAME_CAUSE), planned, Optional.empty());
    }

    /**
     * Returns the concurrency after another poll.
     *
     * @param stall the longest producer wait since the previous poll
     * @param isStrained whether replicas that are not being moved lag, or the brokers report slow requests
     */
    MovePace felt(Optional<Duration> stall, boolean isStrained, int planned, Instant now) {
        Optional<Duration> most = stall.flatMap(waited ->
                        longest.filter(before -> before.compareTo(waited) > 0).or(() -> stall))
                .or(() -> longest);
        Duration calm = Duration.between(changed, now);
        if (isStrained || stall.filter(waited -> waited.compareTo(BEARABLE) > 0).isPresent()) {
            int fewer = calm.compareTo(SAME_CAUSE) < 0 ? copies : Math.max(1, copies / 2);
            Instant since = fewer < copies || calm.compareTo(SAME_CAUSE) >= 0 ? now : changed;
            return new MovePace(fewer, since, Math.min(fewest, fewer), most);
        }
        int ceiling = most.isPresent() ? MOST_TIMES * planned : planned;
        return calm.compareTo(CALM) >= 0 && copies < ceiling
                ? new MovePace(copies + 1, now, fewest, most)
                : new MovePace(copies, changed, fewest, most);
    }

    /**
     * Returns the limits for copies and leader elections. Each broker changes one leader at a time, and more only if
     * the concurrency is at least twice the planned one.
     */
    Limits limits(int planned) {
        return new Limits(copies, Math.max(1, copies / planned));
    }

    String words(int planned) {
        Optional<String> changedTo = copies == planned
                ? Optional.empty()
                : Optional.of("each broker copies " + copies + " instead of " + planned + " partitions at a time");
        Optional<String> waits = longest.map(waited -> "a producer waited " + waited.toMillis() + " ms at most");
        return Stream.concat(changedTo.stream(), waits.stream()).collect(Collectors.joining("; "));
    }

    Optional<String> evidence(int planned) {
        return longest.map(waited -> "The canary waited " + waited.toMillis()
                + " ms at most for an acknowledgement, while each broker copied "
                + (fewest < planned ? planned + " down to " + fewest : String.valueOf(planned))
                + " partitions at a time");
    }
}
