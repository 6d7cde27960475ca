package io.convoy.program.scheduling.timeline;

import io.convoy.common.base.ClusterName;
import io.convoy.program.rules.admission.Hold;
import io.convoy.program.rules.windows.Span;
import io.convoy.program.scheduling.timeline.Timeline.Bar;
import io.convoy.program.scheduling.timeline.Timeline.Lane;
import io.convoy.program.scheduling.timeline.Timeline.Progress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * An event in the calendar of the fleet's migration.
 *
 * <p>Entries are derived from the Gantt timeline, in which a {@code Bar} is one cluster's migration and a {@code Lane}
 * is one maintenance window or change freeze.
 *
 * @param cluster the cluster that the event concerns; empty for maintenance windows, change freezes and pauses of
 *     several clusters
 * @param select the clusters to which a window or freeze applies; empty for all
 */
public record CalendarEntry(
        Kind kind, String name, Optional<ClusterName> cluster, Optional<String> select, Span span, String detail) {

    /**
     * The kind of calendar event. {@code START}, {@code CUTOVER}, {@code NO_RETURN} and {@code END} are forecasts for
     * one cluster, whereas {@code MOVED} is the actual end of its migration.
     */
    @Schema(name = "Kind1")
    public enum Kind {
        FREEZE("Freeze"),
        HOLD("Hold"),
        WINDOW("Window"),
        START("Move begins"),
        CUTOVER("Cutover"),
        NO_RETURN("Point of no return"),
        END("Move ends"),
        MOVED("Moved");

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }
    }

    /** The length that an instantaneous event, such as a migration's start, is given in the calendar. */
    private static final Duration MILESTONE_DURATION = Duration.ofMinutes(30);

    /** Returns the entries that overlap a time range, ordered by their start. */
    public static List<CalendarEntry> listInRange(Timeline timeline, Span range) {
        List<CalendarEntry> entries = new ArrayList<>();
        timeline.freezes().forEach(lane -> entries.addAll(fromLane(Kind.FREEZE, lane)));
        timeline.windows().forEach(lane -> entries.addAll(fromLane(Kind.WINDOW, lane)));
        timeline.holds().forEach(hold -> entries.add(fromHold(hold, range)));
        timeline.clusters().flatMap(CalendarEntry::fromCluster).forEach(entries::add);
        return entries.stream()
                .filter(entry -> entry.span().from().isBefore(range.to())
                        && entry.span().to().isAfter(range.from()))
                .sorted(Comparator.comparing(
                                (CalendarEntry entry) -> entry.span().from())
                        .thenComparing(CalendarEntry::kind)
                        .thenComparing(CalendarEntry::name))
                .toList();
    }

    private static List<CalendarEntry> fromLane(Kind kind, Lane lane) {
        return lane.spans().stream()
                .map(span -> new CalendarEntry(
                        kind,
                        lane.name(),
                        Optional.empty(),
                        lane.select(),
                        span,
                        lane.reason().orElse("")))
                .toList();
    }

    private static CalendarEntry fromHold(Hold hold, Span range) {
        Instant end = hold.until().orElse(range.to());
        return new CalendarEntry(
                Kind.HOLD,
                hold.scope().value(),
                hold.scope().cluster(),
                Optional.empty(),
                new Span(
                        hold.setAt(),
                        end.isAfter(hold.setAt()) ? end : hold.setAt().plus(MILESTONE_DURATION)),
                hold.reason());
    }

    private static Stream<CalendarEntry> fromCluster(Bar bar) {
        if (bar.progress() == Progress.MOVED) {
            return bar.end().likely().stream().map(end -> milestone(Kind.MOVED, bar, end));
        }
        Optional<Instant> start = bar.progress() == Progress.EXPECTED ? bar.start() : Optional.empty();
        return Stream.of(
                        start.map(at -> milestone(Kind.START, bar, at)),
                        bar.cutover().map(at -> milestone(Kind.CUTOVER, bar, at)),
                        bar.noReturn().map(at -> milestone(Kind.NO_RETURN, bar, at)),
                        bar.progress() == Progress.ROLLED_BACK
                                ? Optional.<CalendarEntry>empty()
                                : bar.end().likely().map(at -> milestone(Kind.END, bar, at)))
                .flatMap(Optional::stream);
    }

    private static CalendarEntry milestone(Kind kind, Bar bar, Instant at) {
        return new CalendarEntry(
                kind,
                bar.cluster().value(),
                Optional.of(bar.cluster()),
                Optional.empty(),
                new Span(at, at.plus(MILESTONE_DURATION)),
                kind == Kind.MOVED ? "" : "Scheduled, assuming that every step takes its expected time");
    }
}
