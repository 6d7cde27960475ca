package io.convoy.api.program;

import io.convoy.api.http.CallerIdentity;
import io.convoy.api.http.CallerRights;
import io.convoy.identity.roles.Permission;
import io.convoy.identity.roles.FleetLocation;
import io.convoy.program.times.Span;
import io.convoy.wave.timeline.CalendarEntry;
import io.convoy.wave.timeline.Timeline;
import io.convoy.wave.timeline.TimelineService;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.List;

/**
 * Provides the program's timeline and calendar without the parts that the caller may not see. The API and the console
 * share it.
 */
@ApplicationScoped
public class SeenTimeline {

    /** How long a request waits for the first forecast after the program has changed. */
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    /**
     * How long a request for only the program's end waits for a forecast. It is short, because such requests are
     * frequent.
     */
    private static final Duration LITTLE_PATIENCE = Duration.ofMillis(300);

    private final TimelineService timelines;
    private final CallerIdentity caller;
    private final CallerRights rights;

    SeenTimeline(TimelineService timelines, CallerIdentity caller, CallerRights rights) {
        this.timelines = timelines;
        this.caller = caller;
        this.rights = rights;
    }

    public Timeline present(Span view) {
        return Discretion.part(timelines.currentTimeline(view, PATIENCE), rights);
    }

    /** Returns the expected end of the program, or UNKNOWN if the caller may not see the whole fleet. */
    public Timeline.Outcome end() {
        return rights.seeAll() ? timelines.forecastEnd(LITTLE_PATIENCE) : Timeline.Outcome.UNKNOWN;
    }

    /**
     * Returns the calendar entries of the clusters that the caller may see, and the entries that apply to all clusters.
     */
    public List<CalendarEntry> days(Span view) {
        boolean all = caller.grants().allows(Permission.CALENDAR_READ, FleetLocation.FLEET);
        return CalendarEntry.listInRange(timelines.currentTimeline(view, PATIENCE), view).stream()
                .filter(entry -> all || isSeen(entry))
                .toList();
    }

    private boolean isSeen(CalendarEntry entry) {
        return entry.cluster()
                .map(cluster -> rights.allow(Permission.CALENDAR_READ, cluster))
                .orElse(entry.kind() != CalendarEntry.Kind.HOLD
                        && entry.select().isEmpty());
    }
}
