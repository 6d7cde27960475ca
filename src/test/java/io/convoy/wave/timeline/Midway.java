package io.convoy.wave.timeline;

import io.convoy.base.ClusterName;
import io.convoy.program.decide.ClusterProgress;
import io.convoy.program.decide.Phase;
import io.convoy.program.decide.Roster;
import io.convoy.program.decide.Situation;
import io.convoy.program.model.Member;
import io.convoy.program.times.Span;
import io.convoy.simulation.run.Odds;
import io.convoy.simulation.run.Program2023;
import io.convoy.simulation.run.Scenario;
import io.convoy.simulation.run.Simulated;
import io.convoy.simulation.run.Simulator;
import io.convoy.wave.people.Standpoint;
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
        Scenario whole = Program2023.scenario(Program2023.program(), Odds.NONE);
        Simulated course = Simulator.run(whole, 1);
        Roster roster = whole.roster();
        List<ClusterProgress> standings = new ArrayList<>();
        Map<ClusterName, Instant> begins = new HashMap<>();
        for (Member member : roster.members()) {
            course.start(member).filter(now::isAfter).ifPresent(start -> begins.put(member.cluster(), start));
            standings.add(standing(member, course, now));
        }
        Situation situation = new Situation(standings, whole.begin().waves(), List.of(), now);
        Scenario rest = Scenario.running(roster, situation, whole.courses(), Odds.USUAL);
        Standpoint standpoint =
                new Standpoint(rest, Program2023.fleet(Program2023.program().paceOrUsual()));
        return new TimelineDraft(roster, situation, begins, Optional.of(standpoint.prospect(runs)))
                .of(new Span(now, now.plusSeconds(86_400 * 14)));
    }

    private static ClusterProgress standing(Member member, Simulated course, Instant now) {
        Optional<Instant> end = course.end(member).filter(now::isAfter);
        if (end.isPresent()) {
            return ClusterProgress.of(Phase.SUCCEEDED, end.get());
        }
        return course.start(member)
                .filter(now::isAfter)
                .map(start -> ClusterProgress.of(Phase.MOVING, start))
                .orElseGet(() -> ClusterProgress.waiting(Optional.empty()));
    }
}
