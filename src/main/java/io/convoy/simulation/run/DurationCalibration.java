package io.convoy.simulation.run;

import java.time.Duration;
import java.util.List;

/**
 * The ratio of actual to expected step durations. A simulation draws one factor for all its steps, because estimation
 * errors are correlated.
 *
 * @param median the median of the factor
 * @param p90 the 90th percentile of the factor
 * @param atomicStepP90 the 90th percentile of the ratio for a single uninterruptible step; at least 1
 */
public record DurationCalibration(double median, double p90, double longest) {

    /** The ratio that is assumed until enough steps have been observed. */
    private static final double TWICE = 2;

    /** Fewer samples do not give a meaningful 90th percentile. */
    private static final int ENOUGH = 20;

    public static final DurationCalibration AS_EXPECTED = new DurationCalibration(1, 1, TWICE);

    public DurationCalibration {
        if (!(median > 0) || !(p90 >= median) || !(longest >= 1)) {
            throw new IllegalArgumentException(
                    "The median must be positive, the P90 at least the median, and the atomic step P90 at least 1");
        }
    }

    /**
     * Estimates the calibration from finished steps.
     *
     * @param ratios each step's actual duration divided by its expected duration
     * @param atomicRatios the ratios of the uninterruptible steps among them
     */
    public static DurationCalibration learned(List<Double> ratios, List<Double> atomic) {
        List<Double> logs =
                ratios.stream().filter(ratio -> ratio > 0).map(Math::log).toList();
        if (logs.isEmpty()) {
            return AS_EXPECTED;
        }
        double mean = logs.stream().mapToDouble(Double::doubleValue).average().orElse(0);
        double variance =
                logs.stream().mapToDouble(log -> (log - mean) * (log - mean)).sum() / Math.max(1, logs.size() - 1);
        double uncertain = Math.sqrt(variance / logs.size());
        return new DurationCalibration(Math.exp(mean), Math.exp(mean + Odds.NINE_OF_TEN * uncertain), slowest(atomic));
    }

    private static double slowest(List<Double> ratios) {
        if (ratios.size() < ENOUGH) {
            return TWICE;
        }
        int rank = (9 * ratios.size() + 9) / 10;
        return Math.max(1, ratios.stream().sorted().skip(rank - 1).findFirst().orElse(TWICE));
    }

    /** Returns the window time that an uninterruptible step with the given expected duration requires. */
    public Duration longest(Duration expected) {
        return Duration.ofMillis(Math.round(expected.toMillis() * longest));
    }
}
