package io.convoy.wave.timeline;

import io.convoy.wave.admission.WaveReports;
import io.convoy.wave.people.ProgramProgress;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;

/** Notes every ten minutes how the program stands, also while nobody looks at it. */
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
        // A program without clusters ends at once: the first real one would seem months late beside it.
        if (QuarkusTransaction.requiringNew().call(reports::roster).size() > 0) {
            trends.note(clock.instant(), timelines.end(PATIENCE).likely(), progress.limits());
        }
    }
}
