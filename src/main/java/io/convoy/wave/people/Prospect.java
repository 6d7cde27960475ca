package io.convoy.wave.people;

import io.convoy.program.decide.Roster;
import io.convoy.simulation.forecast.Expectation;
import io.convoy.simulation.forecast.Forecast;
import io.convoy.simulation.run.Scenario;
import java.time.Instant;

/**
 * The simulation results for a program, starting from its state at one instant.
 *
 * @param forecast the percentiles from many random simulations
 * @param expectedSchedule the simulation in which every step takes its expected time
 */
public record Prospect(Roster roster, Instant at, Forecast forecast, Expectation expected) {

    static Prospect of(Scenario scenario, int runs) {
        return new Prospect(
                scenario.roster(),
                scenario.begin().now(),
                Forecast.of(scenario, runs, Forecasts.SEED, () -> {}),
                Expectation.of(scenario, Forecasts.SEED));
    }
}
