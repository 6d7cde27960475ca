package io.convoy.wave.people;

import io.convoy.base.ClusterName;
import io.convoy.program.decide.Roster;
import io.convoy.program.decide.Situation;
import io.convoy.simulation.forecast.ChainLink;
import io.convoy.simulation.forecast.Forecast;
import io.convoy.simulation.forecast.Percentiles;
import io.convoy.simulation.run.Odds;
import io.convoy.simulation.run.Scenario;
import io.convoy.simulation.run.Simulated;
import io.convoy.simulation.run.Simulator;
import io.convoy.wave.admission.DurationCalibrations;
import io.convoy.wave.admission.Rosters;
import io.convoy.wave.admission.WaveReports;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Simulates the stored program from its current state to its end. The state is read in one transaction, and the
 * simulation runs outside it.
 */
@ApplicationScoped
public class Forecasts {

    private static final int RUNS = 200;
    static final long SEED = 1;
    /** With more clusters a single simulation takes seconds, which is too slow for a request about one cluster. */
    private static final int MOST_EXPLAINED = 2_000;

    private final WaveReports reports;
    private final Rosters rosters;
    private final StepSchedules courses;
    private final DurationCalibrations tempos;
    private final Coalesced<Outlook> outlooks = new Coalesced<>(this::simulated);
    private final Coalesced<Optional<Expected>> expectations = new Coalesced<>(this::expected);

    Forecasts(WaveReports reports, Rosters rosters, StepSchedules courses, DurationCalibrations tempos) {
        this.reports = reports;
        this.rosters = rosters;
        this.courses = courses;
        this.tempos = tempos;
    }

    /**
     * The forecast of the program's end.
     *
     * @param end the program's end at the 50th, 80th and 90th percentile
     * @param waves the same percentiles for each wave
     * @param criticalChain the clusters that wait for each other until the end, assuming expected step durations
     * @param runs the number of simulations
     * @param unfinished the number of simulations in which some cluster never finished
     * @param left the clusters that would never finish, with what blocks them
     */
    public record Outlook(
            Finish end,
            Map<String, Finish> waves,
            List<ChainLink> criticalChain,
            int runs,
            int unfinished,
            Map<String, String> left) {}

    /** The percentiles of an end time. A percentile is empty if the end may never come. */
    public record Finish(Optional<Instant> p50, Optional<Instant> p80, Optional<Instant> p90) {
        static Finish of(Percentiles moments) {
            return new Finish(known(moments.p50()), known(moments.p80()), known(moments.p90()));
        }

        private static Optional<Instant> known(Instant moment) {
            return Optional.of(moment).filter(one -> !one.equals(Instant.MAX));
        }
    }

    /** The simulation in which every step takes its expected time. */
    private record Expected(Roster roster, Simulated course) {}

    public Outlook outlook() {
        return outlooks.get();
    }

    private Outlook simulated() {
        Prospect prospect = standpoint().prospect(RUNS);
        Forecast forecast = prospect.forecast();
        Map<String, Finish> waves = new LinkedHashMap<>();
        forecast.waves().forEach((wave, moments) -> waves.put(wave, Finish.of(moments)));
        return new Outlook(
                Finish.of(forecast.end()),
                waves,
                prospect.expected().chain(),
                forecast.runs(),
                forecast.unfinished(),
                prospect.expected().left());
    }

    /** Reads the current state, from which this program or an alternative one can be simulated. */
    public Standpoint standpoint() {
        return QuarkusTransaction.requiringNew()
                .call(() -> new Standpoint(scenario(reports.roster(), Odds.USUAL), rosters.fleet()));
    }

    /** Returns the current roster. It is the same instance until the program or the inventory changes. */
    Roster roster() {
        return QuarkusTransaction.requiringNew().call(reports::roster);
    }

    /**
     * Returns when a cluster is expected to start, assuming that steps take their expected time and operators act
     * promptly.
     */
    Optional<Instant> startOf(ClusterName cluster) {
        return expectations
                .get()
                .flatMap(expected -> expected.roster().find(cluster).flatMap(expected.course()::start));
    }

    private Optional<Expected> expected() {
        Scenario scenario = scenario(Odds.NONE);
        return scenario.roster().size() > MOST_EXPLAINED
                ? Optional.empty()
                : Optional.of(new Expected(scenario.roster(), Simulator.run(scenario, SEED)));
    }

    /**
     * Returns when each wave is expected to end, assuming expected step durations. Waves that never end are omitted,
     * and the map is empty if the program is too large to simulate quickly.
     */
    Map<String, Instant> endsOfWaves() {
        Map<String, Instant> ends = new LinkedHashMap<>();
        expectations.get().ifPresent(expected -> expected.roster()
                .program()
                .waves()
                .forEach(wave -> expected.course().finishOf(wave.name()).ifPresent(end -> ends.put(wave.name(), end))));
        return ends;
    }

    private Scenario scenario(Odds odds) {
        return QuarkusTransaction.requiringNew().call(() -> scenario(reports.roster(), odds));
    }

    private Scenario scenario(Roster roster, Odds odds) {
        Situation situation = reports.situation(roster);
        return Scenario.running(roster, situation, courses.of(roster, situation), odds.with(tempos.present()));
    }
}
