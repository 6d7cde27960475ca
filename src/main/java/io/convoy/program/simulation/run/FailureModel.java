package io.convoy.program.simulation.run;

import java.time.Duration;

/**
 * Describes how often simulated steps fail and how operators react.
 *
 * @param failureProbability the probability that a move has a failure, which its steps share equally
 * @param rollbackProbability the probability that an operator rolls a failed run back, if that is still possible
 * @param reactionTime the median time until an operator reacts
 * @param retryDelay the median time until a rolled-back cluster is approved again
 */
record FailureModel(double failureProbability, double rollbackProbability, Duration reactionTime, Duration retryDelay) {

    public static final FailureModel NONE = new FailureModel(0, 0, Duration.ofHours(4), Duration.ofDays(3));
    public static final FailureModel DEFAULT = new FailureModel(0.1, 0.2, Duration.ofHours(4), Duration.ofDays(3));

    public FailureModel {
        if (!(failureProbability >= 0 && failureProbability < 1)
                || !(rollbackProbability >= 0 && rollbackProbability <= 1)) {
            throw new IllegalArgumentException("Probabilities are from 0 to 1, and not every step fails");
        }
    }
}
