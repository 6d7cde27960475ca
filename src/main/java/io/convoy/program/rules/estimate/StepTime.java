package io.convoy.program.rules.estimate;

import io.convoy.migration.plan.model.DataWork;
import java.time.Duration;
import java.util.Optional;

/**
 * The parts of a step's duration, in their order. Each passes on another clock.
 *
 * @param asksPeople whether the step first waits for an answer or for owners to move their clients, on working days
 * @param delay a fixed time, such as a quiet time, which also passes while windows are closed
 * @param work the median time for which the step must be polled
 * @param data the kind of the work, if it grows with the cluster's data
 */
public record StepTime(boolean asksPeople, Duration delay, Duration work, Optional<DataWork> data) {

    public static StepTime ofWork(Duration work) {
        return new StepTime(false, Duration.ZERO, work, Optional.empty());
    }

    public boolean isCopy() {
        return data.isPresent() && data.get().isCopy();
    }

    public Duration total(Duration answerTime) {
        return delay.plus(work).plus(asksPeople ? answerTime : Duration.ZERO);
    }

    public StepTime scaleWork(double factor) {
        return new StepTime(asksPeople, delay, Duration.ofSeconds(Math.round(work.toSeconds() * factor)), data);
    }

    public StepTime addDelay(Duration added) {
        return new StepTime(asksPeople, delay.plus(added), work, data);
    }
}
