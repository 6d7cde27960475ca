package io.convoy.program.scheduling.service;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Refusal;
import io.convoy.program.rules.admission.ProgramRoster;
import io.convoy.program.rules.model.Program;
import io.convoy.program.rules.windows.AgreedCutover;
import io.convoy.program.simulation.forecast.MonteCarloForecast;
import io.convoy.program.simulation.forecast.TimePercentiles;
import io.convoy.program.simulation.run.Scenario;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Turns the scheduled dates of a wave into agreed ones, before which its clusters neither start nor cut over. Dates that
 * were agreed for a single cluster are never changed.
 */
record WaveCommitment(String wave, List<ClusterDates> clusters) {

    private static final int SIMULATIONS = 100;
    private static final int MAX_ROUNDS = 60;

    static WaveCommitment of(ProgramSchedule schedule, String wave) {
        schedule.requireWave(wave);
        return new WaveCommitment(
                wave,
                schedule.clusters().stream()
                        .filter(dates -> dates.wave().equals(wave))
                        .toList());
    }

    /** Adds the missing dates, and replaces the committed ones that the schedule misses. */
    Program applyTo(Program program) {
        if (clusters.stream()
                .allMatch(dates ->
                        dates.cutover().isEmpty() && dates.neverBecause().isEmpty())) {
            throw Refusal.conflict("No dates were committed, because wave " + wave + " has no cutover ahead");
        }
        Map<ClusterName, AgreedCutover> cutovers = new LinkedHashMap<>();
        program.cutovers().forEach(cutover -> cutovers.put(cutover.cluster(), cutover));
        for (ClusterDates dates : clusters) {
            if (dates.neverBecause().isPresent()) {
                throw Refusal.conflict("No dates were committed, because " + dates.cluster() + " cannot end. "
                        + dates.neverBecause().get());
            }
            AgreedCutover stored = cutovers.get(dates.cluster());
            boolean isMissed = dates.agreed().flatMap(AgreedDate::problem).isPresent();
            if (stored == null || (isCommitted(stored) && isMissed)) {
                dates.cutover()
                        .ifPresent(time -> cutovers.put(
                                dates.cluster(),
                                AgreedCutover.commit(
                                        dates.cluster(), dates.start().orElse(time), time)));
            }
        }
        return program.withCutovers(List.copyOf(cutovers.values()));
    }

    /**
     * Commits days that each cutover meets in 80 % of the simulations. A cluster that waits for its day delays those
     * behind it, so the forecast is repeated until no day is missed.
     */
    Program applyP80To(Scenario scenario, Function<Program, ProgramRoster> toRoster) {
        Program program = applyTo(scenario.roster().program());
        Set<ClusterName> ahead = clusters.stream()
                .filter(dates -> dates.cutover().isPresent())
                .map(ClusterDates::cluster)
                .collect(Collectors.toSet());
        for (int round = 0; round < MAX_ROUNDS; round++) {
            Scenario committed = scenario.withRoster(toRoster.apply(program));
            // The schedule itself must meet the days too, although its order of clusters can be a rare one.
            List<AgreedCutover> cutovers = postponeAll(
                    postponeAll(program.cutovers(), MonteCarloForecast.forecastCutovers(committed, ahead, SIMULATIONS)),
                    MonteCarloForecast.forecastCutovers(committed.withoutRandomness(), ahead, 1));
            if (cutovers.equals(program.cutovers())) {
                return program;
            }
            program = program.withCutovers(cutovers);
        }
        throw Refusal.conflict("No dates were committed, because the clusters of wave " + wave
                + " delay each other too much for P80 dates. Split the wave, or raise its limits");
    }

    private static List<AgreedCutover> postponeAll(
            List<AgreedCutover> cutovers, Map<ClusterName, TimePercentiles> forecast) {
        return cutovers.stream()
                .map(cutover -> {
                    TimePercentiles times = forecast.get(cutover.cluster());
                    return times != null && isCommitted(cutover) ? postpone(cutover, times.p80()) : cutover;
                })
                .toList();
    }

    private static AgreedCutover postpone(AgreedCutover cutover, Instant p80) {
        if (p80.equals(Instant.MAX)) {
            throw Refusal.conflict("No dates were committed, because " + cutover.cluster()
                    + " reaches its cutover in less than 80 % of the simulations");
        }
        // A committed date has its own lead, so the expected duration is not used.
        AgreedCutover.Times times = cutover.resolve(Duration.ZERO);
        return p80.isBefore(times.cutover().to())
                ? cutover
                : AgreedCutover.commit(cutover.cluster(), times.earliestStart(), p80);
    }

    Program removeFrom(Program program) {
        Set<ClusterName> members = clusters.stream().map(ClusterDates::cluster).collect(Collectors.toSet());
        return program.withCutovers(program.cutovers().stream()
                .filter(cutover -> !isCommitted(cutover) || !members.contains(cutover.cluster()))
                .toList());
    }

    private static boolean isCommitted(AgreedCutover cutover) {
        return cutover.committed().orElse(false);
    }
}
