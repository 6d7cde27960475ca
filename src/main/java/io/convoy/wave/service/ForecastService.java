package io.convoy.wave.service;

import io.convoy.base.ClusterName;
import io.convoy.program.decide.ProgramRoster;
import io.convoy.program.decide.ProgramSituation;
import io.convoy.simulation.forecast.ChainLink;
import io.convoy.simulation.forecast.MonteCarloForecast;
import io.convoy.simulation.forecast.TimePercentiles;
import io.convoy.simulation.run.RandomnessModel;
import io.convoy.simulation.run.Scenario;
import io.convoy.simulation.run.SimulationResult;
import io.convoy.simulation.run.Simulator;
import io.convoy.wave.admission.DurationCalibrator;
import io.convoy.wave.admission.RosterCache;
import io.convoy.wave.admission.WaveReports;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Simulates the fleet's migration from its current state to its end. The state is read in one transaction, and the
 * simulation runs outside that transaction.
 */
@ApplicationScoped
public class ForecastService {

    private static final int SIMULATION_COUNT = 200;
    static final long SEED = 1;
    /**
     * The maximum number of clusters for which a request runs a simulation to find a cluster's expected start or the
     * waves' expected ends. With more clusters, one simulation takes seconds, which is too slow for a request.
     */
    private static final int MAX_CLUSTERS_FOR_INLINE_FORECAST = 2_000;

    private final WaveReports reports;
    private final RosterCache rosterCache;
    private final StepScheduleLoader scheduleLoader;
    private final DurationCalibrator calibrator;
    private final CoalescingSupplier<ProgramOutlook> outlookSupplier = new CoalescingSupplier<>(this::computeOutlook);
    private final CoalescingSupplier<Optional<DeterministicForecast>> deterministicSupplier =
            new CoalescingSupplier<>(this::computeDeterministicForecast);

    ForecastService(
            WaveReports reports,
            RosterCache rosterCache,
            StepScheduleLoader scheduleLoader,
            DurationCalibrator calibrator) {
        this.reports = reports;
        this.rosterCache = rosterCache;
        this.scheduleLoader = scheduleLoader;
        this.calibrator = calibrator;
    }

    /**
     * The forecast for the end of the fleet's migration.
     *
     * @param end that end at the 50th, 80th and 90th percentile
     * @param waves the same percentiles for each wave
     * @param criticalChain the sequence of clusters that wait for each other and so determine the end, assuming
     *     expected step durations
     * @param runs the number of simulations
     * @param unfinished the number of simulations in which some cluster never finished
     * @param left the clusters that would never finish, with what blocks them
     */
    public record ProgramOutlook(
            FinishPercentiles end,
            Map<String, FinishPercentiles> waves,
            List<ChainLink> criticalChain,
            int runs,
            int unfinished,
            Map<String, String> left) {}

    /** The percentiles of an end time. A percentile is empty if the end may never come. */
    public record FinishPercentiles(Optional<Instant> p50, Optional<Instant> p80, Optional<Instant> p90) {
        static FinishPercentiles of(TimePercentiles percentiles) {
            return new FinishPercentiles(
                    unlessNever(percentiles.p50()), unlessNever(percentiles.p80()), unlessNever(percentiles.p90()));
        }

        private static Optional<Instant> unlessNever(Instant instant) {
            return Optional.of(instant).filter(candidate -> !candidate.equals(Instant.MAX));
        }
    }

    /** The simulation in which every step takes its expected time. */
    private record DeterministicForecast(ProgramRoster roster, SimulationResult result) {}

    public ProgramOutlook forecastProgram() {
        return outlookSupplier.get();
    }

    private ProgramOutlook computeOutlook() {
        ForecastSnapshot snapshot = readSimulationStart().forecast(SIMULATION_COUNT);
        MonteCarloForecast forecast = snapshot.forecast();
        Map<String, FinishPercentiles> waves = new LinkedHashMap<>();
        forecast.waves().forEach((wave, percentiles) -> waves.put(wave, FinishPercentiles.of(percentiles)));
        return new ProgramOutlook(
                FinishPercentiles.of(forecast.end()),
                waves,
                snapshot.expectedSchedule().criticalChain(),
                forecast.simulationCount(),
                forecast.unfinishedCount(),
                snapshot.expectedSchedule().unfinishedReasons());
    }

    /**
     * Reads the current state of all clusters and waves, as the starting point for simulating the stored migration
     * schedule or an alternative one.
     */
    public SimulationStart readSimulationStart() {
        return QuarkusTransaction.requiringNew()
                .call(() -> new SimulationStart(
                        buildScenario(reports.currentRoster(), RandomnessModel.DEFAULT), rosterCache.listFleet()));
    }

    /**
     * Returns the current ordered list of clusters to migrate. It is the same instance until the migration schedule or
     * the inventory changes.
     */
    ProgramRoster currentRoster() {
        return QuarkusTransaction.requiringNew().call(reports::currentRoster);
    }

    /**
     * Returns when a cluster is expected to start, assuming that steps take their expected time and operators act
     * promptly.
     */
    Optional<Instant> findExpectedStart(ClusterName cluster) {
        return deterministicSupplier
                .get()
                .flatMap(forecast -> forecast.roster().findMember(cluster).flatMap(forecast.result()::startOf));
    }

    private Optional<DeterministicForecast> computeDeterministicForecast() {
        Scenario scenario = readScenario(RandomnessModel.DETERMINISTIC);
        return scenario.roster().size() > MAX_CLUSTERS_FOR_INLINE_FORECAST
                ? Optional.empty()
                : Optional.of(new DeterministicForecast(scenario.roster(), Simulator.simulate(scenario, SEED)));
    }

    /**
     * Returns when each wave is expected to end, assuming expected step durations. Waves that never end are omitted,
     * and the map is empty if the program is too large to simulate quickly.
     */
    Map<String, Instant> expectedWaveEnds() {
        Map<String, Instant> ends = new LinkedHashMap<>();
        deterministicSupplier
                .get()
                .ifPresent(forecast -> forecast.roster().program().waves().forEach(wave -> forecast.result()
                        .waveCompletionTime(wave.name())
                        .ifPresent(end -> ends.put(wave.name(), end))));
        return ends;
    }

    private Scenario readScenario(RandomnessModel randomness) {
        return QuarkusTransaction.requiringNew().call(() -> buildScenario(reports.currentRoster(), randomness));
    }

    private Scenario buildScenario(ProgramRoster roster, RandomnessModel randomness) {
        ProgramSituation situation = reports.readSituation(roster);
        return Scenario.fromSituation(
                roster,
                situation,
                scheduleLoader.loadSchedules(roster, situation),
                randomness.withCalibration(calibrator.current()));
    }
}
