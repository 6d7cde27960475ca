package io.convoy.program.scheduling.service;

import io.convoy.common.database.KeyedTasksFactory;
import io.quarkus.runtime.ShutdownEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;

/**
 * Provides the forecast, which adds to the schedule the percentiles of its end times and its critical chain (the
 * sequence of clusters that determines the end). A forecast is slow to compute, so pages get the latest one for the
 * current migration program and inventory while a new one is computed in the background.
 */
@ApplicationScoped
public class ForecastService {

    private static final Duration MAX_AGE = Duration.ofMinutes(1);
    /**
     * The pause between background refreshes is at least this multiple of the last computation's duration, so that
     * refreshes take at most 5 % of the time.
     */
    private static final int REFRESH_INTERVAL_FACTOR = 20;
    /**
     * How long a forecast that a page has requested keeps being computed although no caller waits for it. The page is
     * expected to reload and pick up the result.
     */
    private static final Duration PAGE_LEASE = Duration.ofSeconds(15);

    private final ForecastWorker worker;

    ForecastService(KeyedTasksFactory tasksFactory) {
        worker = new ForecastWorker(
                tasksFactory.create("Simulating"),
                (source, checkpoint) -> ForecastSnapshot.of(source, checkpoint).withAnalysis(checkpoint));
    }

    /**
     * Returns a recent forecast. The result is empty if the migration program or the inventory has just changed and the
     * new forecast is not ready within the timeout.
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
     * Waits for the forecast of the given schedule, or of one that another caller has requested since.
     *
     * @param isCallerGone whether the client has disconnected, which stops the computation unless another caller waits
     */
    public ForecastSnapshot forecast(ScheduleSnapshot schedule, BooleanSupplier isCallerGone) {
        return worker.await(schedule, isCallerGone).orElseThrow(ForecastService::notFinished);
    }

    /**
     * Returns a callback that long computations run periodically. It throws a {@code CancellationException} once the
     * client has disconnected or the server shuts down.
     */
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

    /**
     * Returns whether a forecast still applies to the schedule: it was computed from the same migration program and
     * inventory, and the schedule's status (such as {@code NEVER_ENDS}) has not changed since.
     */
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
