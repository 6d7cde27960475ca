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

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    @Override
    public Class<Pretend> stepType() {
        return Pretend.class;
    }

    @Override
    public Outcome advance(Pretend step, StepContext context) {
        Duration elapsed = Duration.between(context.attemptStarted(), context.now());
        Duration remaining = step.lasting().minus(elapsed);
        if (remaining.isNegative() || remaining.isZero()) {
            return Outcome.done("Pretended: " + step.work());
        }
        double fraction = (double) elapsed.toMillis() / step.lasting().toMillis();
        Progress progress = Progress.of(step.work(), fraction, List.of());
        return new Outcome.Waiting(progress, remaining.compareTo(POLL_INTERVAL) < 0 ? remaining : POLL_INTERVAL);
    }
}
