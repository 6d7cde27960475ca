package io.convoy.program.scheduling.timeline;

import io.convoy.program.rules.windows.Span;
import io.convoy.program.scheduling.service.ForecastService;
import io.convoy.program.scheduling.service.ForecastSnapshot;
import io.convoy.program.scheduling.service.ScheduleService;
import io.convoy.program.scheduling.service.ScheduleSnapshot;
import io.convoy.program.scheduling.timeline.Timeline.Outcome;
import io.convoy.program.simulation.forecast.TimeAnalysis;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.Optional;

/** Provides the timeline of the fleet's migration, which is the schedule with its forecast, windows and holds. */
@ApplicationScoped
public class TimelineService {

    private final ScheduleService schedules;
    private final ForecastService forecasts;

    TimelineService(ScheduleService schedules, ForecastService forecasts) {
        this.schedules = schedules;
        this.forecasts = forecasts;
    }

    /**
     * Returns the scheduled end of the fleet's migration with its P90.
     *
     * @param timeout how long to wait for the P90 if none is cached
     */
    public Outcome forecastEnd(Duration timeout) {
        ScheduleSnapshot snapshot = schedules.currentSnapshot();
        return TimelineBuilder.programEnd(snapshot.schedule(), forecasts.findRecent(snapshot, timeout));
    }

    /**
     * Returns the current timeline.
     *
     * @param range the time range for which maintenance windows are computed
     * @param timeout how long to wait for the P90 ends and the critical chain if none are cached
     */
    public Timeline currentTimeline(Span range, Duration timeout) {
        ScheduleSnapshot snapshot = schedules.currentSnapshot();
        return new TimelineBuilder(snapshot, forecasts.findRecent(snapshot, timeout)).build(range);
    }

    /** Returns the current timeline without P90 ends and the critical chain, and so without starting a forecast. */
    public Timeline scheduledTimeline(Span range) {
        return new TimelineBuilder(schedules.currentSnapshot(), Optional.empty()).build(range);
    }

    /** Returns the analysis of a recent forecast, without waiting for one. */
    public TimeAnalysis readAnalysis() {
        return forecasts
                .findRecent(schedules.currentSnapshot(), Duration.ZERO)
                .map(ForecastSnapshot::analysis)
                .orElse(TimeAnalysis.NONE);
    }
}
