package io.convoy.wave.timeline;

import static java.util.stream.Collectors.toMap;

import io.convoy.base.ClusterName;
import io.convoy.execution.engine.RunService;
import io.convoy.execution.run.Run;
import io.convoy.program.decide.ProgramRoster;
import io.convoy.program.times.Span;
import io.convoy.wave.admission.WaveReports;
import io.convoy.wave.service.ForecastCache;
import io.convoy.wave.service.ForecastSnapshot;
import io.convoy.wave.timeline.Timeline.Outcome;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Provides the timeline of the fleet's migration, with past and forecast times. */
@ApplicationScoped
public class TimelineService {

    private final WaveReports reports;
    private final RunService runs;
    private final ForecastCache forecastCache;

    TimelineService(WaveReports reports, RunService runs, ForecastCache forecastCache) {
        this.reports = reports;
        this.runs = runs;
        this.forecastCache = forecastCache;
    }

    /**
     * Returns the expected end of the fleet's migration according to the latest forecast. The result is {@code
     * Outcome.UNKNOWN} if no forecast exists yet for the current schedule.
     *
     * @param timeout how long to wait for a forecast
     */
    public Outcome forecastEnd(Duration timeout) {
        return forecastCache
                .findRecent(timeout)
                .map(snapshot -> TimelineBuilder.toOutcome(snapshot.forecast().end()))
                .orElse(Outcome.UNKNOWN);
    }

    /** Returns each cluster's expected start according to the latest forecast, without waiting for a new one. */
    public Function<ClusterName, Optional<Instant>> expectedStarts() {
        Optional<ForecastSnapshot> latestSnapshot = forecastCache.findRecent(Duration.ZERO);
        return cluster -> latestSnapshot.flatMap(snapshot -> snapshot.roster()
                .findMember(cluster)
                .flatMap(snapshot.expectedSchedule().result()::startOf));
    }

    /**
     * Returns the current timeline.
     *
     * @param range the time range for which maintenance windows are computed
     * @param timeout how long to wait for a forecast if none is cached
     */
    public Timeline currentTimeline(Span range, Duration timeout) {
        Optional<ForecastSnapshot> snapshot = forecastCache.findRecent(timeout);
        return QuarkusTransaction.requiringNew().call(() -> {
            ProgramRoster roster = reports.currentRoster();
            Map<ClusterName, Instant> runStarts =
                    runs.latestByCluster().values().stream().collect(toMap(Run::cluster, Run::createdAt));
            return new TimelineBuilder(roster, reports.readSituation(roster), runStarts, snapshot).build(range);
        });
    }
}
