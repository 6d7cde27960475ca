package io.convoy.kafka.sharedcluster;

import io.convoy.base.ByteSize;
import io.convoy.base.DurationText;
import io.convoy.kafka.reassignment.CopyRates;
import io.convoy.kafka.reassignment.CopyTime;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.Finding.Severity;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Estimates the copy throughput between old and new brokers. A connection carries one socket buffer per round trip, so
 * over a long distance Kafka's default buffers limit the throughput, not the bandwidth.
 */
record LinkSpeed(SharedClusterMigration move) {

    /** The assumed bytes per second of an unconstrained broker: about half of a gigabit link. */
    private static final long USUAL = ByteSize.parse("50MiB").bytes();

    /** The size up to which Linux grows a socket buffer automatically by default. */
    private static final long GROWN = ByteSize.parse("4MiB").bytes();

    private static final long MOST_FETCHED = ByteSize.parse("16MiB").bytes();
    private static final Duration FAR = Duration.ofMillis(5);
    private static final String SENDING = "socket.send.buffer.bytes";
    private static final String USUALLY_SENDING = "102400";
    private static final String BY_THE_SYSTEM = "-1";
    private static final String FETCHERS = "num.replica.fetchers";
    private static final String FETCHED = "replica.fetch.max.bytes";

    /** Returns the rates at which one broker sends or receives all its copies. */
    CopyRates rates() {
        return new CopyRates(Math.min(wanted(), carried(buffer())), USUAL);
    }

    private long wanted() {
        return move.throttle().orElse(USUAL);
    }

    private long buffer() {
        long set = Long.parseLong(move.inherited()
                .settings()
                .getOrDefault(SENDING, USUALLY_SENDING)
                .strip());
        return set < 0 ? GROWN : set;
    }

    /**
     * Returns the bytes per second that this buffer size allows, with one connection for each partition that a broker
     * copies at a time.
     */
    private long carried(long buffer) {
        return way().map(trip -> SharedClusterPlan.BATCH * buffer * 1_000_000_000L / trip.toNanos())
                .orElse(Long.MAX_VALUE);
    }

    private Optional<Duration> way() {
        return move.roundTrip().filter(trip -> trip.compareTo(FAR) >= 0);
    }

    /**
     * Returns the settings that new brokers need to copy over a long distance; empty if the round trip is short or
     * unknown.
     */
    Map<String, String> settings() {
        Map<String, String> settings = new TreeMap<>();
        way().ifPresent(trip -> {
            settings.put("replica.socket.receive.buffer.bytes", BY_THE_SYSTEM);
            settings.put("socket.receive.buffer.bytes", BY_THE_SYSTEM);
            settings.put(SENDING, BY_THE_SYSTEM);
            settings.put(FETCHERS, Long.toString(atLeast(FETCHERS, SharedClusterPlan.BATCH)));
            long onTheWay = Math.min(MOST_FETCHED, 2 * wanted() * trip.toMillis() / 1000);
            settings.put(FETCHED, Long.toString(atLeast(FETCHED, Math.max(1L << 20, onTheWay))));
        });
        return settings;
    }

    private long atLeast(String key, long least) {
        return Math.max(
                least,
                Long.parseLong(
                        move.inherited().settings().getOrDefault(key, "0").strip()));
    }

    /** Returns a warning if the old brokers' send buffers limit the copy rate. */
    Optional<Finding> finding(CopyTime copies) {
        CopyRates better = new CopyRates(Math.min(wanted(), carried(GROWN)), USUAL);
        Duration now = copies.at(rates());
        Duration then = copies.at(better);
        return rates().link() >= better.link()
                ? Optional.empty()
                : Optional.of(new Finding(
                        Severity.WARNING,
                        "link",
                        "A word to the new brokers and back takes "
                                + way().orElseThrow().toMillis() + " ms. Old brokers send with " + SENDING + "="
                                + buffer() + ", so each copies at most " + new ByteSize(rates().link())
                                + " a second over that way: all partitions take about " + DurationText.format(now)
                                + ", instead of " + DurationText.format(then) + ".",
                        "Set " + SENDING + "=-1 on the old brokers and restart them one by one before the move. New"
                                + " brokers get the buffers that they need."));
    }
}
