package io.convoy.simulation.fleet;

import io.convoy.common.base.ClusterName;
import io.convoy.program.rules.admission.Phase;
import io.convoy.program.rules.admission.ProgramSituation;
import io.convoy.program.rules.model.ProgramMember;
import io.convoy.program.scheduling.service.ScheduleService;
import io.convoy.program.simulation.forecast.ExpectedSchedule;
import io.convoy.program.simulation.forecast.MonteCarloForecast;
import io.convoy.program.simulation.forecast.TimePercentiles;
import io.convoy.program.simulation.run.Scenario;
import io.convoy.program.simulation.run.SimulationListener;
import io.convoy.program.simulation.run.Simulator;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.stream.LongStream;

/** Reads the production forecast at the moments when people rely on it. */
final class Forecasts {

    private static final int SIMULATIONS = 100;

    /**
     * The dates that Convoy gave for the program's end.
     *
     * @param scheduled the end of the schedule, in which nothing fails
     */
    record ProgramEnd(TimePercentiles forecast, Instant scheduled) {}

    final Map<ClusterName, Instant> p90AtStart = new HashMap<>();

    private final ScheduleService schedules;

    Forecasts(ScheduleService schedules) {
        this.schedules = schedules;
    }

    ProgramEnd readProgramEnd() {
        Scenario scenario = schedules.currentSnapshot().scenario();
        return new ProgramEnd(
                MonteCarloForecast.of(scenario, SIMULATIONS, 1, () -> {}).end(),
                Collections.max(ExpectedSchedule.of(scenario).result().ends()));
    }

    /** Keeps the P90 of a cluster that has just started. A rollback does not earn it a new date. */
    void recordStart(ClusterName cluster) {
        p90AtStart.computeIfAbsent(cluster, name -> {
            Scenario scenario = schedules.currentSnapshot().scenario();
            ProgramMember member = scenario.roster().findMember(name).orElseThrow();
            return LongStream.rangeClosed(1, SIMULATIONS)
                    .mapToObj(seed -> simulateUntilMoved(scenario, member, seed))
                    .sorted()
                    .toList()
                    .get(SIMULATIONS * 9 / 10 - 1);
        });
    }

    /** Gives the same end as the forecast's simulation of that seed, without the processor time for the rest of the program. */
    private static Instant simulateUntilMoved(Scenario scenario, ProgramMember member, long seed) {
        List<Instant> end = new ArrayList<>();
        SimulationListener listener = new SimulationListener() {
            @Override
            public void onInstantSettled(ProgramSituation situation) {
                if (situation.progressOf(member).phase() == Phase.SUCCEEDED) {
                    end.add(situation.progressOf(member).since());
                    throw new CancellationException();
                }
            }
        };
        try {
            return Simulator.simulate(scenario, seed, listener).ends().get(member.place());
        } catch (CancellationException moved) {
            return end.get(0);
        }
    }
}
