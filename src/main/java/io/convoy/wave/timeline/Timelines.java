package io.convoy.wave.timeline;

import static java.util.stream.Collectors.toMap;

import io.convoy.base.ClusterName;
import io.convoy.execution.engine.Runs;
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

/** The stored program on an axis of time. */
@ApplicationScoped
public class Timelines {

    private final WaveReports reports;
    private final Runs runs;
    private final Prospects prospects;

    Timelines(WaveReports reports, Runs runs, Prospects prospects) {
        this.reports = reports;
        this.runs = runs;
        this.prospects = prospects;
    }

    /**
     * When the program is expected to have ended, by the last forecast; unknown while there is none of the present program.
     *
     * @param patience how long the caller waits for one
     */
    public Outcome end(Duration patience) {
        return prospects
                .recent(patience)
                .map(prospect -> TimelineDraft.outcome(prospect.forecast().end()))
                .orElse(Outcome.UNKNOWN);
    }

    /** When each cluster is expected to start, by the last forecast; nobody waits for a new one. */
    public Function<ClusterName, Optional<Instant>> starts() {
        Optional<Prospect> last = prospects.recent(Duration.ZERO);
        return cluster -> last.flatMap(prospect ->
                prospect.roster().find(cluster).flatMap(prospect.expected().course()::start));
    }

    /**
     * As it stands now.
     *
     * @param view the stretch of time of which windows are wanted
     * @param patience how long the caller waits for expected times, if nobody has asked for them lately
     */
    public Timeline present(Span view, Duration patience) {
        Optional<Prospect> prospect = prospects.recent(patience);
        return QuarkusTransaction.requiringNew().call(() -> {
            Roster roster = reports.roster();
            Map<ClusterName, Instant> begins =
                    runs.latest().values().stream().collect(toMap(Run::cluster, Run::createdAt));
            return new TimelineDraft(roster, reports.situation(roster), begins, prospect).of(view);
        });
    }
}
