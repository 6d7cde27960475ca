package io.convoy.wave.people;

import io.convoy.base.ClusterName;
import io.convoy.program.decide.LimitUse;
import io.convoy.program.decide.Roster;
import io.convoy.program.decide.Situation;
import io.convoy.program.decide.WaveState;
import io.convoy.wave.admission.WaveReports;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reports the program's progress: a summary of each wave, the usage of each limit, and a cluster's current window. */
@ApplicationScoped
public class ProgramProgress {

    private final WaveReports reports;
    private final Forecasts forecasts;
    private final Clock clock;

    ProgramProgress(WaveReports reports, Forecasts forecasts, Clock clock) {
        this.reports = reports;
        this.forecasts = forecasts;
        this.clock = clock;
    }

    /**
     * The summary of one wave.
     *
     * @param missing what operators must do before all its clusters can start; empty if nothing
     * @param expectedEnd when the wave ends if steps take their expected time and operators act promptly; empty if it
     *     never does
     */
    public record WaveSummary(
            String name, WaveState state, WaveCounts counts, Optional<String> missing, Optional<Instant> expectedEnd) {}

    /** Returns a summary of each wave, in program order. */
    public List<WaveSummary> waves() {
        // Simulate outside the transaction, to keep the transaction short.
        Map<String, Instant> ends = forecasts.endsOfWaves();
        return QuarkusTransaction.requiringNew().call(() -> waves(ends));
    }

    private List<WaveSummary> waves(Map<String, Instant> ends) {
        Roster roster = reports.roster();
        Situation situation = reports.situation(roster);
        return roster.program().waves().stream()
                .map(wave -> {
                    WaveCounts counts = WaveCounts.of(roster.members().stream()
                            .filter(member -> member.wave().name().equals(wave.name()))
                            .map(situation::of)
                            .toList());
                    return new WaveSummary(
                            wave.name(),
                            situation.wave(wave.name()).state(),
                            counts,
                            counts.missing(),
                            Optional.ofNullable(ends.get(wave.name())));
                })
                .toList();
    }

    @Transactional
    public List<LimitUse> limits() {
        Roster roster = reports.roster();
        return LimitUse.of(roster, reports.situation(roster));
    }

    /** Returns the state of a cluster's windows. A cluster that is in no wave is always open. */
    @Transactional
    public WorkWindow window(ClusterName cluster) {
        return reports.roster()
                .find(cluster)
                .map(member -> WorkWindow.of(member.open(), clock.instant()))
                .orElse(WorkWindow.ALWAYS);
    }
}
