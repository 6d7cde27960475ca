package io.convoy.program.scheduling.service;

import io.convoy.program.simulation.forecast.CriticalChain;
import io.convoy.program.simulation.forecast.MonteCarloForecast;
import io.convoy.program.simulation.forecast.TimeAnalysis;
import java.time.Instant;

/**
 * The results of simulating a schedule many times: the percentiles of its end times, and its critical chain (the
 * sequence of clusters that determines the end).
 *
 * @param source the schedule that was simulated
 * @param forecast the percentiles from simulations with random durations and failures
 * @param analysis empty except in the forecast of the stored program
 */
public record ForecastSnapshot(
        ScheduleSnapshot source, MonteCarloForecast forecast, CriticalChain criticalChain, TimeAnalysis analysis) {

    private static final long SEED = 1;
    private static final int MAX_SIMULATIONS = 200;
    private static final int MIN_SIMULATIONS = 20;
    /** Caps the product of simulations and clusters, so fleets of more than 2,500 clusters get fewer simulations. */
    private static final int SIMULATED_CLUSTER_BUDGET = 500_000;

    /**
     * Computes a forecast, with fewer simulations for a larger fleet.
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
                CriticalChain.of(source.scenario(), checkpoint),
                TimeAnalysis.NONE);
    }

    ForecastSnapshot withAnalysis(Runnable checkpoint) {
        return source.schedule().status() == ProgramSchedule.Status.SCHEDULED
                ? new ForecastSnapshot(source, forecast, criticalChain, TimeAnalysis.of(source.scenario(), checkpoint))
                : this;
    }

    /** Returns the instant from which the simulations start, which is when the schedule was computed. */
    public Instant startedAt() {
        return source.schedule().computedAt();
    }
}
