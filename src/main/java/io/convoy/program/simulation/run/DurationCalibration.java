package io.convoy.program.simulation.run;

import io.convoy.migration.plan.model.DataWork;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * What finished moves have shown. Each kind of work is learnt only from its own steps, and a quiet time is never scaled.
 *
 * @param answers how long people have taken, on the clock of their working days; empty until enough have answered
 * @param atomicStepP90 the 90th percentile of actual by expected duration for an uninterruptible step; at least 1
 */
public record DurationCalibration(Map<DataWork, Speed> speeds, List<Duration> answers, double atomicStepP90) {

    public static final DurationCalibration AS_EXPECTED = new DurationCalibration(Map.of(), List.of(), 2);

    /**
     * The speed of one kind of work.
     *
     * @param timeFactor the actual time per byte, divided by the estimated one
     * @param assumedShare the weight that the estimate still has against the observations, from 0 to 1
     */
    public record Speed(double timeFactor, double assumedShare) {
        static final Speed UNOBSERVED = new Speed(1, 1);
    }

    public DurationCalibration {
        speeds = Map.copyOf(speeds);
        answers = List.copyOf(answers);
        if (!(atomicStepP90 >= 1)) {
            throw new IllegalArgumentException("The atomic step P90 must be at least 1");
        }
    }

    public Speed speedOf(DataWork work) {
        return speeds.getOrDefault(work, Speed.UNOBSERVED);
    }

    DurationCalibration withoutAnswers() {
        return new DurationCalibration(speeds, List.of(), atomicStepP90);
    }

    /**
     * Returns the 90th-percentile duration of an uninterruptible step with the given expected duration. A maintenance
     * window must stay open this long for the step to start.
     */
    public Duration p90Duration(Duration expected) {
        return Duration.ofMillis(Math.round(expected.toMillis() * atomicStepP90));
    }
}
