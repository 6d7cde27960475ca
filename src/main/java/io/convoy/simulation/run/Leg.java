package io.convoy.simulation.run;

import java.time.Duration;

/**
 * One step of a simulated run.
 *
 * @param phase the plan phase to which the step belongs; the step's own name if there is no plan
 * @param expected the median duration
 * @param p90Factor the 90th percentile of the duration as a multiple of the median; 1 for a fixed duration
 * @param interruptible whether the step can safely be paused midway
 * @param passesPointOfNoReturn whether a rollback is impossible after this step
 */
public record Leg(
        String step, String phase, Duration expected, double spread, boolean interruptible, boolean passesReturn) {

    /** Undoing a step is assumed to take half as long as executing it. */
    private static final int WAY_BACK = 2;

    public Leg {
        if (expected.isNegative() || !(spread >= 1)) {
            throw new IllegalArgumentException(
                    "Step " + step + " must have a non-negative duration and a P90 factor of at least 1");
        }
    }

    public static Leg interruptible(String step, Duration expected, double spread) {
        return new Leg(step, step, expected, spread, true, false);
    }

    public static Leg atomic(String step, Duration expected, double spread) {
        return new Leg(step, step, expected, spread, false, false);
    }

    public static Leg ofNoReturn(String step, Duration expected) {
        return new Leg(step, step, expected, 1, false, true);
    }

    /** Returns a copy that belongs to the given phase of a plan. */
    public Leg in(String chapter) {
        return new Leg(step, chapter, expected, spread, interruptible, passesReturn);
    }

    Duration wayBack() {
        return expected.dividedBy(WAY_BACK);
    }
}
