package io.convoy.simulation.run;

import java.time.Duration;

/**
 * Describes how often simulated steps fail and how operators react.
 *
 * @param failureProbability the probability that an attempt at a step fails
 * @param rollbackProbability the probability that an operator rolls a failed run back, if that is still possible
 * @param reactionTime the median time until an operator reacts
 * @param retryDelay the median time until a rolled-back cluster is approved again
 */
record Troubles(double failing, double turningBack, Duration reaction, Duration secondTry) {

    public static final Troubles NONE = new Troubles(0, 0, Duration.ofHours(4), Duration.ofDays(3));
    public static final Troubles USUAL = new Troubles(0.01, 0.2, Duration.ofHours(4), Duration.ofDays(3));

    public Troubles {
        if (!(failing >= 0 && failing < 1) || !(turningBack >= 0 && turningBack <= 1)) {
            throw new IllegalArgumentException("Probabilities are from 0 to 1, and not every step fails");
        }
    }
}
