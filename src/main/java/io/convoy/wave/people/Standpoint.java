package io.convoy.wave.people;

import io.convoy.program.decide.Roster;
import io.convoy.program.model.Program;
import io.convoy.program.selection.Subject;
import io.convoy.simulation.run.Odds;
import io.convoy.simulation.run.Scenario;
import io.convoy.simulation.run.Simulator;
import java.time.Duration;
import java.util.List;

/**
 * The current state of a program's clusters, from which this program or another one for the same fleet can be
 * simulated.
 */
public record Standpoint(Scenario scenario, List<Subject> fleet) {

    private static final int MOST_RUNS = 200;

    public Standpoint {
        fleet = List.copyOf(fleet);
    }

    public Program program() {
        return scenario.roster().program();
    }

    /** Returns the same cluster states under another program. */
    public Standpoint under(Program other) {
        return new Standpoint(scenario.in(Roster.of(other, fleet)), fleet);
    }

    /** Returns how many simulations fit into a budget for the total number of simulated clusters. */
    public int runs(int clusters) {
        return Math.max(
                1, Math.min(MOST_RUNS, clusters / Math.max(1, scenario.roster().size())));
    }

    public Prospect prospect(int runs) {
        return Prospect.of(scenario, runs);
    }

    /** Returns the remaining duration if every step takes its expected time. */
    public Duration length() {
        Odds none = Odds.NONE.with(scenario.odds().tempo());
        return Simulator.run(scenario.with(none), Forecasts.SEED).length();
    }
}
