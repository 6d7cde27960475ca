package io.convoy.kafka.partitions;

import io.convoy.kafka.reassignment.RollingMoves.Limits;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How many partitions a broker copies at a time, by what is felt while they move. Pure.
 *
 * <ol>
 *   <li>Begins with the plan's number.
 *   <li>Halves it, to one at least, when a producer had to wait for longer than half a second, or when the cluster is
 *       strained. What is felt in the ten seconds after that has the same cause.
 *   <li>After a calm minute allows one more: up to the plan's number, or four times as many where producers tell how they are.
 * </ol>
 *
 * @param copies that a broker sends, and receives, at a time
 * @param changed when that was last decided, or doubted
 * @param fewest of the whole step
 * @param longest that a producer has waited in the whole step; empty where none tells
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
     * After another look.
     *
     * @param stall that producers have felt since the last one
     * @param isStrained whether replicas lag that nobody moves, or the brokers tell of slow requests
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

    /** Leaders change one at a time on each broker, and faster only where more is borne than was planned. */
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
