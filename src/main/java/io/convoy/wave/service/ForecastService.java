package io.convoy.wave.service;

import io.convoy.database.KeyedTasksFactory;
import io.quarkus.runtime.ShutdownEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;

/**
 * Provides the forecast, which adds percentiles and the critical chain to the schedule. Pages get the last forecast of
 * the current program and inventory, while a new one is computed in the background.
 */
@ApplicationScoped
public class ForecastService {

    private static final Duration MAX_AGE = Duration.ofMinutes(1);
    /** Background refreshes are this many computation times apart, so that they take at most 5 % of the time. */
    private static final int REFRESH_INTERVAL_FACTOR = 20;
    /** How long a computation continues after a page has asked for it, because that page will be loaded again. */
    private static final Duration PAGE_LEASE = Duration.ofSeconds(15);

    private final ForecastWorker worker;

    ForecastService(KeyedTasksFactory tasksFactory) {
        worker = new ForecastWorker(tasksFactory.create("Simulating"), ForecastSnapshot::of);
    }

    /**
     * Returns a recent forecast. The result is empty if the program or the inventory has just changed and the new
     * forecast is not ready within the timeout.
     */
    public Optional<ForecastSnapshot> findRecent(ScheduleSnapshot schedule, Duration timeout) {
        Optional<ForecastWorker.Result> cached =
                worker.findLatest().filter(result -> describes(result.snapshot(), schedule));
        if (cached.isEmpty() || isStale(cached.get())) {
            worker.requestInBackground(schedule, PAGE_LEASE);
        }
        long deadline = System.nanoTime() + timeout.toNanos();
        return cached.map(ForecastWorker.Result::snapshot)
                .or(() -> worker.await(schedule, () -> System.nanoTime() - deadline >= 0))
                .filter(snapshot -> describes(snapshot, schedule));
    }

    /**
     * Waits for the forecast of a schedule, or of a later one.
     *
     * @param isCallerGone whether the client has disconnected, which stops the computation unless another caller waits
     */
    public ForecastSnapshot forecast(ScheduleSnapshot schedule, BooleanSupplier isCallerGone) {
        return worker.await(schedule, isCallerGone).orElseThrow(ForecastService::notFinished);
    }

    /** Returns a check for long computations, which throws once the caller is gone or the server shuts down. */
    public Runnable createCheckpoint(BooleanSupplier isCallerGone) {
        return () -> {
            if (worker.isStopped() || isCallerGone.getAsBoolean()) {
                throw notFinished();
            }
        };
    }

    void onShutdown(@Observes ShutdownEvent event) {
        worker.stop();
    }

    private static CancellationException notFinished() {
        return new CancellationException("The simulation was stopped or has failed");
    }

    /** Returns whether a forecast is about the same program and inventory, and agrees on whether the program ends. */
    private static boolean describes(ForecastSnapshot snapshot, ScheduleSnapshot schedule) {
        return snapshot.source().roster() == schedule.roster()
                && snapshot.source().schedule().status() == schedule.schedule().status();
    }

    private static boolean isStale(ForecastWorker.Result result) {
        long interval =
                Math.max(MAX_AGE.toNanos(), REFRESH_INTERVAL_FACTOR * (result.endNanos() - result.startNanos()));
        return System.nanoTime() - result.endNanos() > interval;
    }
}
