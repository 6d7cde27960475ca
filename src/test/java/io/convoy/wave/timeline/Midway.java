package io.convoy.wave.timeline;

import io.convoy.base.ClusterName;
import io.convoy.program.decide.ClusterProgress;
import io.convoy.program.decide.Phase;
import io.convoy.program.decide.ProgramRoster;
import io.convoy.program.decide.ProgramSituation;
import io.convoy.program.model.ProgramMember;
import io.convoy.program.times.Span;
import io.convoy.simulation.run.RandomnessModel;
import io.convoy.simulation.run.Program2023;
import io.convoy.simulation.run.Scenario;
import io.convoy.simulation.run.SimulationResult;
import io.convoy.simulation.run.Simulator;
import io.convoy.wave.people.SimulationStart;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the timeline of the sample program of 2023 at a given moment, assuming that it has gone as expected until
 * then.
 */
public final class Midway {

    private Midway() {}

    /**
     * Returns the timeline at {@code now}.
     *
     * @param simulationCount the number of simulations for the forecast of the remaining work
     */
    public static Timeline of(Instant now, int runs) {
        Scenario whole = Program2023.scenario(Program2023.program(), RandomnessModel.DETERMINISTIC);
        SimulationResult course = Simulator.simulate(whole, 1);
        ProgramRoster roster = whole.roster();
        List<ClusterProgress> standings = new ArrayList<>();
        Map<ClusterName, Instant> begins = new HashMap<>();
        for (ProgramMember member : roster.members()) {
            course.startOf(member).filter(now::isAfter).ifPresent(start -> begins.put(member.cluster(), start));
            standings.add(standing(member, course, now));
        }
        ProgramSituation situation = new ProgramSituation(standings, whole.initialSituation().waves(), List.of(), now);
        Scenario rest = Scenario.fromSituation(roster, situation, whole.schedules(), RandomnessModel.DEFAULT);
        SimulationStart standpoint =
                new SimulationStart(rest, Program2023.fleet(Program2023.program().durationModelOrDefault()));
        return new TimelineBuilder(roster, situation, begins, Optional.of(standpoint.forecast(runs)))
                .build(new Span(now, now.plusSeconds(86_400 * 14)));
    }

    private static ClusterProgress standing(ProgramMember member, SimulationResult course, Instant now) {
        Optional<Instant> end = course.endOf(member).filter(now::isAfter);
        if (end.isPresent()) {
            return ClusterProgress.of(Phase.SUCCEEDED, end.get());
        }
        return course.startOf(member)
                .filter(now::isAfter)
                .map(start -> ClusterProgress.of(Phase.MOVING, start))
                .orElseGet(() -> ClusterProgress.notStarted(Optional.empty()));
    }
}
