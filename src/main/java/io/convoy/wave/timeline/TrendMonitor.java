package io.convoy.wave.timeline;

import io.convoy.wave.admission.WaveReports;
import io.convoy.wave.service.ProgramProgress;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;

/**
 * Records the expected end of the fleet's migration and the usage of the concurrency limits every ten minutes, even if
 * no console page is open.
 */
@ApplicationScoped
class TrendMonitor {

    private static final Duration FORECAST_TIMEOUT = Duration.ofSeconds(20);

    private final TrendStore trendStore;
    private final TimelineService timelines;
    private final ProgramProgress progress;
    private final WaveReports reports;
    private final Clock clock;

    TrendMonitor(
            TrendStore trendStore,
            TimelineService timelines,
            ProgramProgress progress,
            WaveReports reports,
            Clock clock) {
        this.trendStore = trendStore;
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
    void recordSample() {
        // Record nothing while no cluster is scheduled. An empty schedule is forecast to end now, so the first forecast
        // with clusters would then look like a delay of months.
        if (QuarkusTransaction.requiringNew().call(reports::currentRoster).size() > 0) {
            trendStore.recordSample(
                    clock.instant(), timelines.forecastEnd(FORECAST_TIMEOUT).likely(), progress.listLimitUsage());
        }
    }
}
