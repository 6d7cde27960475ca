package io.convoy.engine.cassandra.guards;

import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.PollCache;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.execution.run.WindDown;
import io.convoy.migration.plan.model.Step;
import java.time.Duration;
import java.time.Instant;

/**
 * Gives handlers a clock that runs ten times as fast. Use it only in tests without a concurrent writer, where no write
 * can be in flight.
 */
public final class FastClock {

    private static final int SPEED = 10;

    private final Instant origin = Instant.now();
    private Duration skipped = Duration.ZERO;

    public void skip(Duration time) {
        skipped = skipped.plus(time);
    }

    public <S extends Step, M extends Record> StepHandler<S, M> wrap(StepHandler<S, M> handler) {
        return new StepHandler<>() {
            @Override
            public Outcome advance(S step, StepContext realContext, StepMemory<M> memory) {
                Instant now = origin.plus(skipped)
                        .plus(Duration.between(origin, realContext.now()).multipliedBy(SPEED));
                return handler.advance(
                        step,
                        new StepContext(
                                realContext.run(),
                                realContext.step(),
                                realContext.direction(),
                                realContext.cluster(),
                                realContext.attempt(),
                                now,
                                now,
                                realContext.confirmation(),
                                realContext.notes(),
                                realContext.proof(),
                                WindDown.notRequested(),
                                realContext.streams(),
                                PollCache.NONE),
                        memory);
            }

            @Override
            public Class<M> memoryType() {
                return handler.memoryType();
            }

            @Override
            public Class<S> stepType() {
                return handler.stepType();
            }
        };
    }
}
