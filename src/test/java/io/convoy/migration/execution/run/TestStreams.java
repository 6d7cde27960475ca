package io.convoy.migration.execution.run;

import io.convoy.migration.execution.steps.AftercareStreams;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** A gate for tests without a runner. It is open until the test closes it. */
public final class TestStreams implements StreamGate, AftercareStreams {

    public Optional<Duration> callTime = Optional.of(Duration.ofDays(1));
    public boolean isStreaming;

    @Override
    public Optional<Duration> requestStart() {
        return callTime;
    }

    @Override
    public void reportRunning(boolean isRunning) {
        isStreaming = isRunning;
    }

    @Override
    public <T> T supervise(Poll poll, Function<StreamGate, T> work, Predicate<T> isLast) {
        return work.apply(this);
    }
}
