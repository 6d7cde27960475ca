package io.convoy.wave.timeline;

import io.convoy.program.model.Program;
import io.convoy.simulation.forecast.LimitCost;
import io.convoy.simulation.forecast.ProgramPatcher;
import io.convoy.wave.service.ForecastService;
import io.convoy.wave.service.ProgramService;
import io.convoy.wave.service.SimulationStart;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Simulates alternative migration schedules to predict the effect of a change. */
@ApplicationScoped
public class WhatIfService {

    /** The limit on the number of simulations times the number of clusters, which bounds the cost of one forecast. */
    private static final int SIMULATED_CLUSTER_BUDGET = 10_000;

    private final ForecastService forecasts;
    private final ProgramService programs;
    /** Only one evaluation runs at a time, because each uses all cores for seconds. */
    private final Semaphore simulationSlot = new Semaphore(1, true);

    WhatIfService(ForecastService forecasts, ProgramService programs) {
        this.forecasts = forecasts;
        this.programs = programs;
    }

    /**
     * Applies the changes to {@code program} and predicts how the resulting migration schedule would shift end times
     * compared with the stored one. Throws if a change cannot be parsed or the resulting schedule is invalid.
     */
    public Trial evaluate(Program program, List<String> changes) {
        Program proposed = applyChanges(program, changes);
        programs.validateProgram(proposed);
        return runExclusively(() -> {
            SimulationStart start = forecasts.readSimulationStart();
            int simulationCount = start.simulationCountFor(SIMULATED_CLUSTER_BUDGET);
            return Trial.compare(
                    start.forecast(simulationCount), start.withProgram(proposed).forecast(simulationCount));
        });
    }

    /** Applies changes such as {@code limits.clusters=12} to a program. Throws if one cannot be parsed. */
    public static Program applyChanges(Program program, List<String> changes) {
        Program result = program;
        for (String change : changes) {
            result = ProgramPatcher.applyChange(result, change);
        }
        return result;
    }

    /**
     * Returns how much time each concurrency limit and other scheduling rule adds to the fleet's migration, largest
     * first.
     */
    public List<LimitCost> estimateRuleCosts() {
        return runExclusively(() -> {
            SimulationStart start = forecasts.readSimulationStart();
            return LimitCost.estimateAll(
                    start.program(), program -> start.withProgram(program).expectedDuration());
        });
    }

    private <T> T runExclusively(Supplier<T> task) {
        simulationSlot.acquireUninterruptibly();
        try {
            return task.get();
        } finally {
            simulationSlot.release();
        }
    }
}
