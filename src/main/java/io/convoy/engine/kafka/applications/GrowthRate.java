package io.convoy.engine.kafka.applications;

import java.time.Duration;

/**
 * A topic's rate of growth and its variability, as sums over readings in which older ones fade.
 *
 * @param squares the sum of each reading's squared records, divided by its seconds
 */
record GrowthRate(double readings, double seconds, double records, double squares) {

    static final GrowthRate UNKNOWN = new GrowthRate(0, 0, 0, 0);

    /** Shorter readings would mostly measure how long a poll takes. */
    static final Duration MIN_READING = Duration.ofSeconds(5);

    static final Duration USUAL_HORIZON = Duration.ofHours(1);

    /** A long gap in the readings must not erase all that is known. */
    private static final double MAX_FADING_SECONDS = 120;

    private static final int MIN_READINGS = 4;

    /** The loss of one of two equal writers lies well beyond this share. */
    private static final double MIN_FALL = 1.0 / 3;

    private static final int STANDARD_DEVIATIONS = 5;

    /** A topic that has shrunk was recreated, so its rate is unknown. */
    GrowthRate add(long growth, Duration elapsed, Duration horizon) {
        double time = elapsed.toMillis() / 1000.0;
        double kept = Math.exp(-Math.min(time, MAX_FADING_SECONDS) / horizon.toSeconds());
        return growth < 0
                ? UNKNOWN
                : new GrowthRate(
                        readings * kept + 1,
                        seconds * kept + time,
                        records * kept + growth,
                        squares * kept + growth / time * growth);
    }

    boolean isKnown() {
        return readings >= MIN_READINGS;
    }

    double perSecond() {
        return seconds == 0 ? 0 : records / seconds;
    }

    /**
     * Returns whether the other rate, kept up for that many seconds, is much lower than this one, and lower than chance explains.
     * The variance is the measured one, and at least that of random arrivals.
     */
    boolean rulesOut(double otherPerSecond, double time) {
        double fall = perSecond() - otherPerSecond;
        if (!isKnown() || fall <= MIN_FALL * perSecond()) {
            return false;
        }
        double variancePerSecond = Math.max(perSecond(), (squares - records * perSecond()) / (readings - 1));
        return fall > STANDARD_DEVIATIONS * Math.sqrt(variancePerSecond * (1 / time + 1 / seconds));
    }
}
