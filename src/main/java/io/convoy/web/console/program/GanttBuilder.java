package io.convoy.web.console.program;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Reason;
import io.convoy.program.rules.windows.Span;
import io.convoy.program.scheduling.lifecycle.MigrationState;
import io.convoy.program.scheduling.service.ClusterDates;
import io.convoy.program.scheduling.service.ProgramSchedule;
import io.convoy.program.scheduling.service.ProgramSchedule.WaveDates;
import io.convoy.program.scheduling.timeline.Timeline;
import io.convoy.program.scheduling.timeline.Timeline.Lane;
import io.convoy.reporting.chart.GanttBar;
import io.convoy.reporting.chart.GanttTracks;
import io.convoy.web.console.page.Slip;
import io.convoy.web.console.page.StateStyle;
import io.quarkus.qute.RawString;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the console's Gantt chart of a schedule. The chart normally compares the schedule with its baseline. In a
 * preview, it compares the schedule of an unsaved draft of the migration program with that of the saved program.
 */
public final class GanttBuilder {

    private static final int MAX_CLUSTERS_PER_WAVE = 200;

    private final ProgramSchedule schedule;
    private final Optional<ProgramSchedule> saved;
    private final Map<ClusterName, ClusterDates> savedClusters;
    private final Timeline timeline;
    private final Map<ClusterName, Timeline.Bar> forecasts;
    private final Function<ClusterName, MigrationState> states;
    private final Span range;
    private final GanttTracks tracks;

    /**
     * The chart's data.
     *
     * @param saved the schedule of the saved migration program if {@code schedule} previews a draft; empty otherwise
     * @param timeline supplies the maintenance windows, change freezes and wave states; outside a preview, it also
     *     supplies the P90 end times and the critical chain (the clusters that determine the program's end)
     */
    public record Input(
            ProgramSchedule schedule,
            Optional<ProgramSchedule> saved,
            Timeline timeline,
            Function<ClusterName, MigrationState> states) {

        /** Returns a time range that covers all dates of the chart, with a margin on both sides. */
        public Span fullRange() {
            Stream<Instant> dates = Stream.concat(Stream.of(schedule), saved.stream())
                    .flatMap(version -> version.clusters().stream())
                    .flatMap(cluster ->
                            Stream.of(cluster.start(), cluster.end(), cluster.baselineStart(), cluster.baselineEnd()))
                    .flatMap(Optional::stream);
            List<Instant> sorted = Stream.of(
                            dates,
                            Stream.of(timeline.now(), timeline.now().plusSeconds(3600)),
                            findDeadline().stream(),
                            timeline.end().latest().stream())
                    .flatMap(Function.identity())
                    .sorted()
                    .toList();
            Instant from = sorted.get(0);
            Instant to = sorted.get(sorted.size() - 1);
            Duration margin = Duration.between(from, to).dividedBy(40);
            return new Span(from.minus(margin), to.plus(margin));
        }

        private Optional<Instant> findDeadline() {
            return schedule.deadline().map(deadline -> deadline.date()
                    .plusDays(1)
                    .atStartOfDay(ZoneOffset.UTC)
                    .toInstant());
        }
    }

    private GanttBuilder(Input input, Span range, ZoneId zone) {
        this.schedule = input.schedule();
        this.saved = input.saved();
        this.savedClusters = saved.map(ProgramSchedule::byCluster).orElse(Map.of());
        this.timeline = input.timeline();
        this.forecasts = saved.isPresent()
                ? Map.of()
                : timeline.clusters().collect(Collectors.toMap(Timeline.Bar::cluster, bar -> bar));
        this.states = input.states();
        this.range = range;
        this.tracks = new GanttTracks(range, zone, saved.isPresent());
    }

    /**
     * Builds the chart.
     *
     * @param isOpen tests by name whether a wave's clusters are shown initially
     */
    public static GanttModel build(Input input, Span range, ZoneId zone, Predicate<String> isOpen) {
        return new GanttBuilder(input, range, zone).buildModel(input.findDeadline(), isOpen);
    }

    private GanttModel buildModel(Optional<Instant> deadline, Predicate<String> isOpen) {
        Map<String, List<ClusterDates>> byWave =
                schedule.clusters().stream().collect(Collectors.groupingBy(ClusterDates::wave));
        return new GanttModel(
                new RawString(tracks.drawAxis()),
                new RawString(tracks.drawBackdrop(timeline.freezes(), timeline.now(), deadline)),
                listLanes(),
                schedule.waves().stream()
                        .map(wave ->
                                buildWave(wave, byWave.getOrDefault(wave.name(), List.of()), isOpen.test(wave.name())))
                        .toList(),
                schedule.clusters().stream()
                        .map(cluster -> states.apply(cluster.cluster()))
                        .distinct()
                        .sorted()
                        .map(StateStyle::of)
                        .distinct()
                        .toList(),
                saved.isPresent(),
                saved.map(version -> !version.clusters().isEmpty())
                        .orElse(schedule.baseline().isPresent()),
                deadline.isPresent());
    }

    private List<GanttModel.LaneRow> listLanes() {
        Stream<GanttModel.LaneRow> windows = timeline.windows().stream()
                .map(window -> new GanttModel.LaneRow(
                        "Window " + window.name(), new RawString(tracks.drawLanes("window", List.of(window)))));
        List<Lane> freezes = timeline.freezes().stream()
                .filter(freeze -> freeze.spans().stream()
                        .anyMatch(span ->
                                span.from().isBefore(range.to()) && span.to().isAfter(range.from())))
                .toList();
        return freezes.isEmpty()
                ? windows.toList()
                : Stream.concat(
                                Stream.of(new GanttModel.LaneRow(
                                        "Change freezes", new RawString(tracks.drawLanes("freeze-bar", freezes)))),
                                windows)
                        .toList();
    }

    private GanttModel.WaveRow buildWave(WaveDates wave, List<ClusterDates> clusters, boolean open) {
        Optional<Timeline.Wave> current = timeline.waves().stream()
                .filter(candidate -> candidate.name().equals(wave.name()))
                .findFirst();
        Optional<Span> reference = saved.isPresent()
                ? saved.get().findWave(wave.name()).flatMap(before -> toSpan(before.start(), before.end()))
                : toSpan(
                        clusters.stream()
                                .flatMap(cluster -> cluster.baselineStart().stream())
                                .min(Instant::compareTo),
                        wave.baselineEnd());
        Optional<Instant> latestEnd = current.filter(unused -> saved.isEmpty())
                .flatMap(forecast -> forecast.end().latest());
        GanttBar bar = new GanttBar("quiet", toOpenSpan(wave.start(), wave.end()), latestEnd, reference);
        String track = tracks.drawWave(bar, clusters.stream().map(this::toBar).toList());
        return new GanttModel.WaveRow(
                toCells(
                        wave.name(),
                        "Wave " + wave.name() + describeDates(wave.start(), wave.end()),
                        track,
                        wave.end(),
                        reference),
                current.map(this::describeState).orElse("new"),
                clusters.stream()
                        .filter(cluster -> states.apply(cluster.cluster()) == MigrationState.MOVED)
                        .count(),
                clusters.size(),
                clusters.stream()
                        .sorted(Comparator.comparing(cluster -> cluster.start().orElse(Instant.MAX)))
                        .limit(MAX_CLUSTERS_PER_WAVE)
                        .map(this::buildCluster)
                        .toList(),
                open);
    }

    /**
     * Returns the label of a wave's state. A preview never labels a wave as finished, because the draft may add
     * clusters to it.
     */
    private String describeState(Timeline.Wave wave) {
        return saved.isPresent() ? wave.state().name().toLowerCase(Locale.ROOT) : WaveActionButton.describeState(wave);
    }

    private GanttModel.ClusterRow buildCluster(ClusterDates cluster) {
        GanttBar bar = toBar(cluster);
        StateStyle state = StateStyle.of(states.apply(cluster.cluster()));
        Optional<Timeline.Bar> forecast = Optional.ofNullable(forecasts.get(cluster.cluster()));
        Map<GanttTracks.Marker, Instant> markers = new EnumMap<>(GanttTracks.Marker.class);
        cluster.cutover().ifPresent(at -> markers.put(GanttTracks.Marker.CUTOVER, at));
        cluster.noReturn().ifPresent(at -> markers.put(GanttTracks.Marker.NO_RETURN, at));
        cluster.agreed().ifPresent(agreed -> markers.put(GanttTracks.Marker.AGREED, agreed.from()));
        String tooltip = cluster.cluster() + " (" + state.word() + ")" + describeDates(cluster.start(), cluster.end())
                + cluster.neverBecause()
                        .map(Reason::text)
                        .or(() -> forecast.flatMap(Timeline.Bar::waitsFor).map(waits -> waits.text()))
                        .map(reason -> ". " + reason)
                        .orElse("");
        String track =
                tracks.drawCluster(bar, forecast.filter(Timeline.Bar::critical).isPresent(), markers);
        return new GanttModel.ClusterRow(
                toCells(cluster.cluster().value(), tooltip, track, cluster.end(), bar.reference()), state);
    }

    private GanttBar toBar(ClusterDates cluster) {
        Optional<Span> reference = saved.isPresent()
                ? Optional.ofNullable(savedClusters.get(cluster.cluster()))
                        .flatMap(before -> toSpan(before.start(), before.end()))
                : toSpan(cluster.baselineStart(), cluster.baselineEnd());
        return new GanttBar(
                StateStyle.of(states.apply(cluster.cluster())).colour(),
                toOpenSpan(cluster.start(), cluster.end()),
                Optional.ofNullable(forecasts.get(cluster.cluster()))
                        .flatMap(forecast -> forecast.end().latest()),
                reference);
    }

    private static GanttModel.Cells toCells(
            String name, String tooltip, String track, Optional<Instant> end, Optional<Span> reference) {
        return new GanttModel.Cells(
                name, tooltip, new RawString(track), end.orElse(null), Slip.between(reference.map(Span::to), end));
    }

    private String describeDates(Optional<Instant> start, Optional<Instant> end) {
        return toSpan(start, end).map(span -> ": " + tracks.describe(span)).orElse("");
    }

    private static Optional<Span> toSpan(Optional<Instant> start, Optional<Instant> end) {
        return start.flatMap(from -> end.map(to -> new Span(from, to)));
    }

    /** Returns the span of a bar. A bar that has a start but no end extends to the current time. */
    private Optional<Span> toOpenSpan(Optional<Instant> start, Optional<Instant> end) {
        return start.map(from -> new Span(from, end.orElse(from.isAfter(timeline.now()) ? from : timeline.now())));
    }
}
