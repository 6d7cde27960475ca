package io.convoy.engine.kafka.sharedcluster;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.DurationText;
import io.convoy.engine.kafka.reassignment.CopyRates;
import io.convoy.engine.kafka.reassignment.CopyWorkload;
import io.convoy.migration.plan.model.DataWork;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Estimates the copy throughput between old and new brokers. A connection carries one socket buffer of data per round
 * trip. Over a long distance, the limit is therefore Kafka's default buffer size rather than the network's bandwidth.
 */
record LinkThroughput(SharedClusterMigration migration) {

    /** The assumed bytes per second of an unconstrained broker. */
    private static final long DEFAULT_RATE = DataWork.REASSIGNMENT.defaultRate().bytes();

    /** The size up to which Linux grows a socket buffer automatically by default. */
    private static final long AUTO_TUNED_BUFFER_BYTES = ByteSize.parse("4MiB").bytes();

    private static final long MAX_FETCH_BYTES = ByteSize.parse("16MiB").bytes();
    /** The shortest round-trip time at which socket buffers are assumed to limit the throughput. */
    private static final Duration LONG_ROUND_TRIP = Duration.ofMillis(5);

    private static final String SEND_BUFFER_KEY = "socket.send.buffer.bytes";
    private static final String DEFAULT_SEND_BUFFER = "102400";
    private static final String OS_DEFAULT = "-1";
    private static final String FETCHERS_KEY = "num.replica.fetchers";
    private static final String FETCH_BYTES_KEY = "replica.fetch.max.bytes";

    /**
     * Returns the estimated bytes per second at which one broker copies replicas: from old to new brokers, and among
     * the new brokers.
     */
    CopyRates rates() {
        return new CopyRates(Math.min(desiredRate(), rateForBuffer(sendBufferBytes())), DEFAULT_RATE);
    }

    private long desiredRate() {
        return migration.throttle().orElse(DEFAULT_RATE);
    }

    private long sendBufferBytes() {
        long configured = Long.parseLong(migration
                .sourceConfiguration()
                .settings()
                .getOrDefault(SEND_BUFFER_KEY, DEFAULT_SEND_BUFFER)
                .strip());
        return configured < 0 ? AUTO_TUNED_BUFFER_BYTES : configured;
    }

    /**
     * Returns the bytes per second that this buffer size allows, with one connection for each partition that a broker
     * copies at a time.
     */
    private long rateForBuffer(long bufferBytes) {
        return findLongRoundTrip()
                .map(roundTrip ->
                        SharedClusterPlanBuilder.COPIES_PER_BROKER * bufferBytes * 1_000_000_000L / roundTrip.toNanos())
                .orElse(Long.MAX_VALUE);
    }

    private Optional<Duration> findLongRoundTrip() {
        return migration.roundTrip().filter(roundTrip -> roundTrip.compareTo(LONG_ROUND_TRIP) >= 0);
    }

    /**
     * Returns the settings that new brokers need to copy over a long distance; empty if the round trip is short or
     * unknown. Socket buffer sizes are left to the operating system. The fetch size is the number of bytes that the
     * desired rate transfers in two round trips, kept between 1 MiB and {@code MAX_FETCH_BYTES}. If the old brokers set
     * a larger fetch size, theirs is used.
     */
    Map<String, String> brokerSettings() {
        Map<String, String> settings = new TreeMap<>();
        findLongRoundTrip().ifPresent(roundTrip -> {
            settings.put("replica.socket.receive.buffer.bytes", OS_DEFAULT);
            settings.put("socket.receive.buffer.bytes", OS_DEFAULT);
            settings.put(SEND_BUFFER_KEY, OS_DEFAULT);
            settings.put(
                    FETCHERS_KEY,
                    Long.toString(inheritedOrAtLeast(FETCHERS_KEY, SharedClusterPlanBuilder.COPIES_PER_BROKER)));
            long inFlightBytes = Math.min(MAX_FETCH_BYTES, 2 * desiredRate() * roundTrip.toMillis() / 1000);
            settings.put(
                    FETCH_BYTES_KEY,
                    Long.toString(inheritedOrAtLeast(FETCH_BYTES_KEY, Math.max(1L << 20, inFlightBytes))));
        });
        return settings;
    }

    private long inheritedOrAtLeast(String key, long minimum) {
        return Math.max(
                minimum,
                Long.parseLong(migration
                        .sourceConfiguration()
                        .settings()
                        .getOrDefault(key, "0")
                        .strip()));
    }

    /** Returns a warning if the old brokers' send buffers limit the copy rate. */
    Optional<Finding> checkSendBuffer(CopyWorkload workload) {
        CopyRates tunedRates =
                new CopyRates(Math.min(desiredRate(), rateForBuffer(AUTO_TUNED_BUFFER_BYTES)), DEFAULT_RATE);
        Duration currentDuration = workload.durationAt(rates());
        Duration tunedDuration = workload.durationAt(tunedRates);
        return rates().crossSiteRate() >= tunedRates.crossSiteRate()
                ? Optional.empty()
                : Optional.of(new Finding(
                        Severity.WARNING,
                        "link",
                        "A word to the new brokers and back takes "
                                + findLongRoundTrip().orElseThrow().toMillis() + " ms. Old brokers send with "
                                + SEND_BUFFER_KEY + "="
                                + sendBufferBytes() + ", so each copies at most "
                                + new ByteSize(rates().crossSiteRate())
                                + " a second over that way: all partitions take about "
                                + DurationText.format(currentDuration)
                                + ", instead of " + DurationText.format(tunedDuration) + ".",
                        "Set " + SEND_BUFFER_KEY
                                + "=-1 on the old brokers and restart them one by one before the move. New"
                                + " brokers get the buffers that they need."));
    }
}
