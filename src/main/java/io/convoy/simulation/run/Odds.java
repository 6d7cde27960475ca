package io.convoy.simulation.run;

/**
 * The random elements of a simulation: step durations and failures.
 *
 * @param variesDurations whether durations are random; otherwise each step takes its median time
 */
public record Odds(boolean spread, DurationCalibration tempo, Troubles troubles) {

    /** The 90th percentile of the standard normal distribution. */
    static final double NINE_OF_TEN = 1.2815515655446004;

    /** The model without randomness: every step takes its expected time and none fails. */
    public static final Odds NONE = new Odds(false, DurationCalibration.AS_EXPECTED, Troubles.NONE);

    public static final Odds USUAL = new Odds(true, DurationCalibration.AS_EXPECTED, Troubles.USUAL);

    public Odds with(DurationCalibration learned) {
        return new Odds(spread, learned, troubles);
    }
}
