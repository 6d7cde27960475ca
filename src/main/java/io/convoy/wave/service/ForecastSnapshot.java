package io.convoy.wave.service;

import io.convoy.simulation.forecast.CriticalChain;
import io.convoy.simulation.forecast.MonteCarloForecast;
import java.time.Instant;

/**
 * What takes many simulations to know about a schedule.
 *
 * @param source the schedule that was simulated
 * @param forecast the percentiles from simulations with random durations and failures
 */
public record ForecastSnapshot(ScheduleSnapshot source, MonteCarloForecast forecast, CriticalChain criticalChain) {

    private static final long SEED = 1;
    private static final int MAX_SIMULATIONS = 200;
    private static final int MIN_SIMULATIONS = 20;
    /** The limit on the number of simulations times the number of clusters, which fleets above 2,500 clusters reach. */
    private static final int SIMULATED_CLUSTER_BUDGET = 500_000;

    /**
     * Simulates a schedule as often as its size allows.
     *
     * @param checkpoint called often; it stops the computation by throwing
     */
    public static ForecastSnapshot of(ScheduleSnapshot source, Runnable checkpoint) {
        int affordable = SIMULATED_CLUSTER_BUDGET / Math.max(1, source.roster().size());
        return of(source, Math.max(MIN_SIMULATIONS, Math.min(MAX_SIMULATIONS, affordable)), checkpoint);
    }

    public static ForecastSnapshot of(ScheduleSnapshot source, int simulationCount, Runnable checkpoint) {
        return new ForecastSnapshot(
                source,
                MonteCarloForecast.of(source.scenario(), simulationCount, SEED, checkpoint),
                CriticalChain.of(source.scenario(), checkpoint));
    }

    /** Returns the time at which the simulations begin. */
    public Instant startedAt() {
        return source.schedule().computedAt();
    }
}
