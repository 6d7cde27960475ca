package io.convoy.wave.service;

import io.convoy.audit.AuditLog;
import io.convoy.database.KeyedTasks;
import io.convoy.database.KeyedTasksFactory;
import io.convoy.program.decide.ProgramRoster;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Caches the latest forecast of the fleet's migration for frequently viewed pages. A forecast is returned only if it
 * was made for the current schedule and inventory. If it has merely aged, it is still returned and is refreshed in the
 * background.
 *
 * <p>Background refreshes are spaced so that they take at most 5 % of the time, regardless of the fleet's size.
 */
@ApplicationScoped
public class ForecastCache {

    private static final String TASK_KEY = "the program";
    /** The limit on the number of simulations times the number of clusters, which bounds the cost of one forecast. */
    private static final int SIMULATED_CLUSTER_BUDGET = 40_000;

    private static final Duration MAX_AGE = Duration.ofMinutes(1);
    /**
     * The maximum age of the cached forecast if the audit log has no new entry since it was made. This is long, because
     * the passing of time alone changes a forecast little.
     */
    private static final Duration MAX_AGE_WHILE_IDLE = Duration.ofMinutes(10);

    /** The minimum interval between refreshes, as a multiple of the last simulation's duration. */
    private static final int REFRESH_INTERVAL_FACTOR = 20;

    private final ForecastService forecasts;
    private final AuditLog audit;
    private final Clock clock;
    private final KeyedTasks<String> tasks;
    private volatile @Nullable CachedForecast cached;

    /**
     * The cached forecast.
     *
     * @param auditSequence the last audit entry at the time of the simulation
     * @param computeTime how long the simulation took
     */
    private record CachedForecast(ForecastSnapshot snapshot, long auditSequence, Duration computeTime) {
        /**
         * Compares by identity, because the roster (the ordered list of clusters to migrate) stays the same instance
         * until the schedule or the inventory changes.
         */
        boolean matchesRoster(ProgramRoster roster) {
            return snapshot.roster() == roster;
        }

        boolean isStale(Instant now, long currentSequence) {
            Duration maxAge = auditSequence == currentSequence ? MAX_AGE_WHILE_IDLE : MAX_AGE;
            Duration minInterval = computeTime.multipliedBy(REFRESH_INTERVAL_FACTOR);
            return snapshot.startedAt()
                    .plus(minInterval.compareTo(maxAge) > 0 ? minInterval : maxAge)
                    .isBefore(now);
        }
    }

    ForecastCache(ForecastService forecasts, AuditLog audit, Clock clock, KeyedTasksFactory tasksFactory) {
        this.forecasts = forecasts;
        this.audit = audit;
        this.clock = clock;
        this.tasks = tasksFactory.create("Simulating");
    }

    /**
     * Returns the cached forecast. The result is empty if the migration schedule or the inventory has just changed and
     * the new forecast is not ready within the timeout.
     */
    public Optional<ForecastSnapshot> findRecent(Duration timeout) {
        ProgramRoster roster = forecasts.currentRoster();
        CachedForecast current = cached;
        if (current == null || !current.matchesRoster(roster)) {
            awaitQuietly(tasks.submitAfterCurrent(TASK_KEY, () -> refreshUnlessCached(roster)), timeout);
        } else if (current.isStale(clock.instant(), audit.lastSequence())) {
            tasks.submitIfIdle(TASK_KEY, this::refresh);
        }
        return Optional.ofNullable(cached)
                .filter(entry -> entry.matchesRoster(roster))
                .map(CachedForecast::snapshot);
    }

    /**
     * Recomputes the forecast unless a concurrent caller has already cached one for the same {@code roster}, that is,
     * for the same schedule and inventory.
     */
    private void refreshUnlessCached(ProgramRoster roster) {
        CachedForecast current = cached;
        if (current == null || !current.matchesRoster(roster)) {
            refresh();
        }
    }

    private void refresh() {
        long auditSequence = audit.lastSequence();
        long startNanos = System.nanoTime();
        SimulationStart start = forecasts.readSimulationStart();
        ForecastSnapshot snapshot = start.forecast(start.simulationCountFor(SIMULATED_CLUSTER_BUDGET));
        cached = new CachedForecast(snapshot, auditSequence, Duration.ofNanos(System.nanoTime() - startNanos));
    }

    private static void awaitQuietly(CompletableFuture<Void> future, Duration timeout) {
        try {
            future.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            // Give up waiting. After a timeout, the simulation continues in the background for a later caller, and a
            // failed simulation has already been logged.
            return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
