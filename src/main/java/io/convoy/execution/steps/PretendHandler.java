package io.convoy.execution.steps;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Progress;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.plan.model.GeneralStep.Pretend;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;

/** Handles a simulated step by waiting for its duration, without touching a cluster. */
@Singleton
class PretendHandler implements StatelessHandler<Pretend> {

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

    @Override
    public Class<Pretend> stepType() {
        return Pretend.class;
    }

    @Override
    public Outcome advance(Pretend step, StepContext context) {
        Duration taken = Duration.between(context.attemptStarted(), context.now());
        Duration left = step.lasting().minus(taken);
        if (left.isNegative() || left.isZero()) {
            return Outcome.done("Pretended: " + step.work());
        }
        double fraction = (double) taken.toMillis() / step.lasting().toMillis();
        Progress progress = Progress.of(step.work(), fraction, List.of());
        return new Outcome.Waiting(progress, left.compareTo(LOOK_AGAIN) < 0 ? left : LOOK_AGAIN);
    }
}
