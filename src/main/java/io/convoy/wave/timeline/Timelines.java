package io.convoy.wave.timeline;

import static java.util.stream.Collectors.toMap;

import io.convoy.base.ClusterName;
import io.convoy.execution.engine.RunService;
import io.convoy.execution.run.Run;
import io.convoy.program.decide.Roster;
import io.convoy.program.times.Span;
import io.convoy.wave.admission.WaveReports;
import io.convoy.wave.people.Prospect;
import io.convoy.wave.people.Prospects;
import io.convoy.wave.timeline.Timeline.Outcome;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Provides the timeline of the stored program. */
@ApplicationScoped
public class Timelines {

    private final WaveReports reports;
    private final RunService runs;
    private final Prospects prospects;

    Timelines(WaveReports reports, RunService runs, Prospects prospects) {
        this.reports = reports;
        this.runs = runs;
        this.prospects = prospects;
    }

    /**
     * Returns the program's expected end according to the latest forecast. It is unknown until the current program has
     * a forecast.
     *
     * @param timeout how long to wait for a forecast
     */
    public Outcome end(Duration patience) {
        return prospects
                .recent(patience)
                .map(prospect -> TimelineDraft.outcome(prospect.forecast().end()))
                .orElse(Outcome.UNKNOWN);
    }

    /** Returns each cluster's expected start according to the latest forecast, without waiting for a new one. */
    public Function<ClusterName, Optional<Instant>> starts() {
        Optional<Prospect> last = prospects.recent(Duration.ZERO);
        return cluster -> last.flatMap(prospect ->
                prospect.roster().find(cluster).flatMap(prospect.expected().course()::start));
    }

    /**
     * Returns the current timeline.
     *
     * @param range the time range for which windows are computed
     * @param timeout how long to wait for a forecast if none is cached
     */
    public Timeline present(Span view, Duration patience) {
        Optional<Prospect> prospect = prospects.recent(patience);
        return QuarkusTransaction.requiringNew().call(() -> {
            Roster roster = reports.roster();
            Map<ClusterName, Instant> begins =
                    runs.latestByCluster().values().stream().collect(toMap(Run::cluster, Run::createdAt));
            return new TimelineDraft(roster, reports.situation(roster), begins, prospect).of(view);
        });
    }
}
