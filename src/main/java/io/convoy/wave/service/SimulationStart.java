package io.convoy.wave.service;

import io.convoy.program.decide.ProgramRoster;
import io.convoy.program.model.Program;
import io.convoy.program.selection.SchedulingSubject;
import io.convoy.simulation.run.RandomnessModel;
import io.convoy.simulation.run.Scenario;
import io.convoy.simulation.run.Simulator;
import java.time.Duration;
import java.util.List;

/** The current state of a fleet's migration, from which the stored schedule or an alternative one can be simulated. */
public record SimulationStart(Scenario scenario, List<SchedulingSubject> fleet) {

    private static final int MAX_SIMULATIONS = 200;

    public SimulationStart {
        fleet = List.copyOf(fleet);
    }

    public Program program() {
        return scenario.roster().program();
    }

    /** Returns a starting point with the same cluster states but another migration schedule. */
    public SimulationStart withProgram(Program otherProgram) {
        return new SimulationStart(scenario.withRoster(ProgramRoster.of(otherProgram, fleet)), fleet);
    }

    /**
     * Returns how many simulations to run so that their number times the number of clusters stays within {@code
     * clusterBudget}. The result is at least 1 and at most {@code MAX_SIMULATIONS}.
     */
    public int simulationCountFor(int clusterBudget) {
        return Math.max(
                1,
                Math.min(
                        MAX_SIMULATIONS,
                        clusterBudget / Math.max(1, scenario.roster().size())));
    }

    public ForecastSnapshot forecast(int simulationCount) {
        return ForecastSnapshot.of(scenario, simulationCount);
    }

    /** Returns the remaining duration if every step takes its expected time. */
    public Duration expectedDuration() {
        RandomnessModel deterministic = RandomnessModel.DETERMINISTIC.withCalibration(
                scenario.randomness().calibration());
        return Simulator.simulate(scenario.withRandomness(deterministic), ForecastService.SEED)
                .duration();
    }
}
