package io.convoy.wave.timeline;

import io.convoy.wave.admission.WaveReports;
import io.convoy.wave.people.ProgramProgress;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;

/** Records the program's expected end and limit usage every ten minutes, even if no page is open. */
@ApplicationScoped
class TrendMonitor {

    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private final Trends trends;
    private final Timelines timelines;
    private final ProgramProgress progress;
    private final WaveReports reports;
    private final Clock clock;

    TrendMonitor(Trends trends, Timelines timelines, ProgramProgress progress, WaveReports reports, Clock clock) {
        this.trends = trends;
        this.timelines = timelines;
        this.progress = progress;
        this.reports = reports;
        this.clock = clock;
    }

    @Scheduled(
            identity = "program-trend",
            every = "10m",
            delayed = "10m",
            concurrentExecution = ConcurrentExecution.SKIP)
    void note() {
        // Skip an empty program. It ends immediately, so the first real forecast would appear to be months late.
        if (QuarkusTransaction.requiringNew().call(reports::roster).size() > 0) {
            trends.note(clock.instant(), timelines.end(PATIENCE).likely(), progress.limits());
        }
    }
}
