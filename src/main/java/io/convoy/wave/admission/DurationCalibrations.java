package io.convoy.wave.admission;

import io.convoy.execution.engine.RunService;
import io.convoy.execution.run.Run;
import io.convoy.execution.run.RunState;
import io.convoy.execution.store.RunReport.StepReport;
import io.convoy.simulation.run.DurationCalibration;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Compares the actual durations of finished steps with their planned durations. The result is computed on demand and
 * cached for a minute.
 */
@ApplicationScoped
public class DurationCalibrations {

    /** The number of most recent successful runs on which the calibration is based. */
    private static final int LEARNED_FROM = 20;

    private static final Logger LOG = Logger.getLogger(DurationCalibrations.class);

    private static final Duration KEPT = Duration.ofMinutes(1);

    private final RunService runs;
    private final Clock clock;
    private final ReentrantLock learning = new ReentrantLock();
    private volatile Known known = new Known(DurationCalibration.AS_EXPECTED, Instant.MIN);

    private record Known(DurationCalibration tempo, Instant until) {}

    DurationCalibrations(RunService runs, Clock clock) {
        this.runs = runs;
        this.clock = clock;
    }

    /** Returns the current calibration. While one thread refreshes it, other callers get the previous value. */
    public DurationCalibration present() {
        if (!clock.instant().isBefore(known.until()) && learning.tryLock()) {
            try {
                known = new Known(learned(), clock.instant().plus(KEPT));
            } finally {
                learning.unlock();
            }
        }
        return known.tempo();
    }

    private DurationCalibration learned() {
        List<StepReport> steps = QuarkusTransaction.requiringNew().call(() -> runs.listSucceeded(LEARNED_FROM)).stream()
                .flatMap(this::steps)
                .toList();
        return DurationCalibration.learned(
                steps.stream().flatMap(DurationCalibrations::ratios).toList(),
                steps.stream()
                        .filter(step -> !step.planned().apply().canBeInterrupted())
                        .flatMap(DurationCalibrations::ratios)
                        .toList());
    }

    /** Returns a run's steps, or none if its plan is unreadable, so that one damaged run does not block admission. */
    private Stream<StepReport> steps(Run run) {
        try {
            return QuarkusTransaction.requiringNew().call(() -> runs.createReport(run.id())).steps().stream();
        } catch (RuntimeException e) {
            LOG.debugf(e, "The step durations of run %s cannot be read", run.id());
            return Stream.empty();
        }
    }

    private static Stream<Double> ratios(StepReport step) {
        double expected = step.planned().expected().toMillis();
        return step.attempts().stream()
                .filter(attempt -> expected > 0
                        && attempt.direction() == RunState.Direction.FORWARD
                        && attempt.endedAt().isPresent())
                .map(attempt ->
                        Duration.between(attempt.startedAt(), attempt.endedAt().orElseThrow())
                                        .toMillis()
                                / expected);
    }
}
