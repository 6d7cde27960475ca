package io.convoy.wave.service;

import io.convoy.program.decide.ProgramRoster;
import io.convoy.simulation.forecast.ExpectedSchedule;
import io.convoy.simulation.forecast.MonteCarloForecast;
import io.convoy.simulation.run.Scenario;
import java.time.Instant;

/**
 * The simulation results for a fleet's migration, starting from its state at one instant.
 *
 * @param forecast the percentiles from many random simulations
 * @param expectedSchedule the simulation in which every step takes its expected time
 */
public record ForecastSnapshot(
        ProgramRoster roster, Instant startedAt, MonteCarloForecast forecast, ExpectedSchedule expectedSchedule) {

    static ForecastSnapshot of(Scenario scenario, int simulationCount) {
        return new ForecastSnapshot(
                scenario.roster(),
                scenario.initialSituation().now(),
                MonteCarloForecast.of(scenario, simulationCount, ForecastService.SEED, () -> {}),
                ExpectedSchedule.of(scenario, ForecastService.SEED));
    }
}
