package io.convoy.chart;

import io.convoy.base.ClusterName;
import io.convoy.base.DurationText;
import io.convoy.program.decide.Hold;
import io.convoy.program.times.Span;
import io.convoy.wave.timeline.Timeline;
import io.convoy.wave.timeline.Timeline.Bar;
import io.convoy.wave.timeline.Timeline.Lane;
import io.convoy.wave.timeline.Timeline.Progress;
import io.convoy.wave.timeline.Timeline.Wave;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Renders the schedule of a fleet's migration as an SVG Gantt chart that is legible without colour. The bars of
 * migrated clusters are filled and those of migrating ones are striped. Forecast bars are outlined, with a whisker up
 * to their P90 end time. The clusters that determine the overall end date are underlined.
 *
 * <p>A <em>wave</em> is a group of clusters that are started together. A <em>lane</em> holds the periods of one
 * maintenance window, in which migrations may proceed, or of one change freeze, in which they may not. For an end time,
 * {@code likely} is the P50 and {@code latest} the P90. All sizes and offsets are in pixels.
 */
public final class GanttChart {

    static final int WIDTH = 1200;
    private static final int LABEL_WIDTH = 210;
    private static final int HEADER_HEIGHT = 40;
    private static final int LANE_HEIGHT = 14;
    private static final int WAVE_HEIGHT = 26;
    private static final int ROW_HEIGHT = 17;
    private static final int MAX_LABEL_LENGTH = 30;

    /** A part of a cluster's bar, with a CSS class of its own. */
    record Segment(Instant from, Instant to, String cssClass) {}

    private final Map<ClusterName, List<Segment>> segments;
    private final Timeline timeline;
    private final GanttView view;
    private final TimeAxis axis;
    private final SvgWriter svg = new SvgWriter();
    /** The top edge of the next row to draw. */
    private int y = HEADER_HEIGHT;

    GanttChart(Timeline timeline, GanttView view, Map<ClusterName, List<Segment>> segments) {
        this.segments = segments;
        this.timeline = timeline;
        this.view = view;
        this.axis = new TimeAxis(view.span(), view.zone(), LABEL_WIDTH, WIDTH - LABEL_WIDTH - 14.0);
    }

    /** Returns the {@code svg} element. The page's style sheet must define its CSS classes. */
    public static String render(Timeline timeline, GanttView view) {
        return new GanttChart(timeline, view, Map.of())
                .render("The program on an axis of time; the table below says the same");
    }

    String render(String title) {
        int height = computeHeight();
        svg.startTag("svg").attribute("xmlns", "http://www.w3.org/2000/svg").attribute("class", "gantt");
        svg.attribute("viewBox", "0 0 " + WIDTH + " " + height)
                .attribute("width", WIDTH)
                .attribute("height", height);
        svg.attribute("role", "group")
                .attribute("aria-labelledby", "gantt-title")
                .endStartTag();
        svg.startTag("title").attribute("id", "gantt-title").endStartTag();
        svg.writeText(title).endTag("title");
        definePatterns();
        timeline.freezes().forEach(freeze -> drawFreeze(freeze, height));
        drawGrid(height);
        timeline.windows().forEach(this::drawWindow);
        timeline.waves().forEach(this::drawWave);
        drawNowLine(height);
        return svg.endTag("svg").toString();
    }

    int computeHeight() {
        int rows = timeline.waves().stream()
                .filter(wave -> view.isExpanded().test(wave.name()))
                .mapToInt(wave -> wave.clusters().size())
                .sum();
        return HEADER_HEIGHT
                + timeline.windows().size() * LANE_HEIGHT
                + timeline.waves().size() * WAVE_HEIGHT
                + rows * ROW_HEIGHT
                + 10;
    }

    private void definePatterns() {
        svg.startTag("defs").endStartTag();
        definePattern("gantt-moving", 6, "M-1 7L7 -1M-1 1L1 -1M5 7L7 5");
        definePattern("gantt-freeze", 8, "M0 0L8 8M-2 6L2 10M6 -2L10 2");
        svg.endTag("defs");
    }

    private void definePattern(String id, int size, String path) {
        svg.startTag("pattern").attribute("id", id).attribute("width", size).attribute("height", size);
        svg.attribute("patternUnits", "userSpaceOnUse").endStartTag();
        svg.startTag("rect")
                .attribute("class", id + "-ground")
                .attribute("width", size)
                .attribute("height", size)
                .endEmptyElement();
        svg.startTag("path")
                .attribute("class", id + "-lines")
                .attribute("d", path)
                .endEmptyElement()
                .endTag("pattern");
    }

    private void drawFreeze(Lane freeze, int height) {
        for (Span span : freeze.spans()) {
            if (axis.overlaps(span.from(), span.to())) {
                double x = axis.toX(span.from());
                svg.startTag("g")
                        .endStartTag()
                        .writeTitle("Freeze " + freeze.name()
                                + freeze.select()
                                        .map(selector -> " for " + selector)
                                        .orElse("")
                                + freeze.reason().map(reason -> ": " + reason).orElse(""));
                svg.drawRect("g-freeze", x, HEADER_HEIGHT - 2.0, axis.toX(span.to()) - x, height - HEADER_HEIGHT);
                svg.endTag("g");
            }
        }
    }

    private void drawGrid(int height) {
        List<TimeAxis.Tick> ticks = axis.ticks();
        double nextTickX = Double.MAX_VALUE;
        double nextHeadingX = Double.MAX_VALUE;
        // Ticks are drawn from right to left, and a label that would overlap its right neighbour is omitted. This order
        // makes the first tick lose any collision. Its label is the one to omit, because that tick lies before the
        // chart's start and is drawn at the left edge instead.
        for (int index = ticks.size() - 1; index >= 0; index--) {
            TimeAxis.Tick tick = ticks.get(index);
            double x = axis.toX(tick.at());
            svg.drawLine(tick.heading().isEmpty() ? "g-grid" : "g-grid g-major", x, HEADER_HEIGHT - 16.0, x, height);
            nextTickX = drawLabelIfItFits("g-tick", tick.label(), x, HEADER_HEIGHT - 6.0, nextTickX);
            nextHeadingX = drawLabelIfItFits("g-above", tick.heading(), x, 13, nextHeadingX);
        }
    }

    /**
     * Draws a label unless it would overlap the next one, and returns the x coordinate of the leftmost label so far. A
     * character is assumed to be 7 pixels wide.
     */
    private double drawLabelIfItFits(String cssClass, String text, double x, double baseline, double nextLabelX) {
        if (text.isEmpty() || x + text.length() * 7.0 > nextLabelX) {
            return nextLabelX;
        }
        svg.drawText(cssClass, x + 3, baseline, text);
        return x;
    }

    private void drawWindow(Lane window) {
        svg.drawText("g-lane", 4, y + 10.0, truncate("open: " + window.name()));
        for (Span span : window.spans()) {
            if (axis.overlaps(span.from(), span.to())) {
                double x = axis.toX(span.from());
                svg.drawRect("g-window", x, y + 3.0, Math.max(1, axis.toX(span.to()) - x), LANE_HEIGHT - 6.0);
            }
        }
        y += LANE_HEIGHT;
    }

    private void drawWave(Wave wave) {
        List<Bar> clusters = wave.clusters();
        long migratedCount = wave.count(progress -> progress == Progress.MOVED);
        svg.drawRect("g-wave-row", 0, y, WIDTH, WAVE_HEIGHT);
        svg.drawText("g-wave", 4, y + 17.0, truncate(wave.name()));
        svg.drawText("g-count", LABEL_WIDTH - 8.0, y + 17.0, migratedCount + "/" + clusters.size());
        wave.start()
                .ifPresent(start -> drawWaveBar(wave, start, (double) migratedCount / Math.max(1, clusters.size())));
        y += WAVE_HEIGHT;
        if (view.isExpanded().test(wave.name())) {
            clusters.forEach(this::drawClusterRow);
        }
    }

    private void drawWaveBar(Wave wave, Instant start, double migratedFraction) {
        Instant end = wave.end().likely().orElse(view.span().to());
        Instant latest = wave.end().latest().orElse(end);
        if (!axis.overlaps(start, latest)) {
            return;
        }
        double x = axis.toX(start);
        double width = Math.max(2, axis.toX(end) - x);
        svg.startTag("g")
                .endStartTag()
                .writeTitle("Wave " + wave.name() + " (" + wave.state().name().toLowerCase(Locale.ROOT) + "): "
                        + formatInstant(start) + " to "
                        + wave.end().likely().map(this::formatInstant).orElse("never")
                        + (wave.isOver()
                                ? ""
                                : ", by "
                                        + wave.end()
                                                .latest()
                                                .map(this::formatInstant)
                                                .orElse("never")
                                        + " nine times out of ten"));
        svg.drawRect("g-span", x, y + 9.0, width, 8);
        svg.drawRect("g-span-moved", x, y + 9.0, width * migratedFraction, 8);
        drawWhisker(end, latest, y + 13.0);
        svg.endTag("g");
    }

    private void drawClusterRow(Bar bar) {
        String name = bar.cluster().value();
        svg.startTag("a").attribute("href", view.clusterUrl().apply(name));
        svg.attribute("class", bar.critical() ? "g-row g-critical" : "g-row")
                .endStartTag()
                .writeTitle(describeBar(bar));
        svg.drawRect("g-hit", 0, y, WIDTH, ROW_HEIGHT);
        svg.drawText("g-name", 16, y + 12.0, truncate((bar.held() ? "‖ " : "") + name));
        if (bar.start().isPresent()) {
            drawClusterBar(bar, bar.start().get());
        } else {
            svg.drawText(
                    "g-note",
                    Math.min(axis.toX(timeline.now()) + 6, WIDTH - 260.0),
                    y + 12.0,
                    describeProgress(bar.progress()));
        }
        svg.endTag("a");
        y += ROW_HEIGHT;
    }

    private void drawClusterBar(Bar bar, Instant start) {
        Instant end = bar.end().likely().orElse(view.span().to());
        Instant latest = bar.end().latest().orElse(end);
        if (!axis.overlaps(start, latest.isAfter(start) ? latest : start.plusSeconds(1))) {
            return;
        }
        double x = axis.toX(start);
        double width = Math.max(2, axis.toX(end) - x);
        svg.drawRect("g-bar g-" + cssClass(bar.progress()), x, y + 3.0, width, ROW_HEIGHT - 7.0);
        for (Segment segment : segments.getOrDefault(bar.cluster(), List.of())) {
            double from = axis.toX(segment.from());
            svg.drawRect(
                    segment.cssClass(), from, y + 3.0, Math.max(0.4, axis.toX(segment.to()) - from), ROW_HEIGHT - 7.0);
        }
        if (bar.progress().isAhead() || bar.progress() == Progress.MOVING) {
            drawWhisker(end, latest, y + ROW_HEIGHT / 2.0);
        }
        if (bar.critical()) {
            svg.drawRect("g-chain", x, y + ROW_HEIGHT - 3.0, width, 2);
        }
        bar.noReturn()
                .filter(at -> axis.overlaps(at, at.plusSeconds(1)))
                .ifPresent(at -> drawPointOfNoReturn(axis.toX(at)));
        statusMarker(bar.progress()).ifPresent(marker -> svg.drawText("g-sign", x + width + 4, y + 12.0, marker));
    }

    /** Draws the diamond that marks the time after which a cluster's migration can no longer be rolled back. */
    private void drawPointOfNoReturn(double x) {
        svg.startTag("path").attribute("class", "g-no-return");
        svg.attribute("transform", "translate(" + Math.round(x) + " " + (y + ROW_HEIGHT / 2) + ")")
                .attribute("d", "M0-4L4 0L0 4L-4 0Z")
                .endEmptyElement();
    }

    private static java.util.Optional<String> statusMarker(Progress progress) {
        return switch (progress) {
            case NEEDS_ATTENTION -> java.util.Optional.of("! needs attention");
            case ROLLED_BACK -> java.util.Optional.of("↩ rolled back");
            case MOVED, MOVING, EXPECTED, NEVER, SKIPPED -> java.util.Optional.empty();
        };
    }

    private void drawWhisker(Instant likely, Instant latest, double centerY) {
        if (latest.isAfter(likely) && axis.overlaps(likely, latest)) {
            double from = axis.toX(likely);
            double to = axis.toX(latest);
            svg.drawLine("g-whisker", from, centerY, to, centerY);
            svg.drawLine("g-whisker", to, centerY - 3, to, centerY + 3);
        }
    }

    private void drawNowLine(int height) {
        if (axis.overlaps(timeline.now(), timeline.now().plusSeconds(1))) {
            double x = axis.toX(timeline.now());
            svg.drawLine("g-now", x, HEADER_HEIGHT - 18.0, x, height);
            svg.drawText("g-now-word", x + 3, HEADER_HEIGHT - 18.0, "now");
        }
    }

    private String describeBar(Bar bar) {
        String summary = bar.cluster() + ": " + describeProgress(bar.progress());
        String times = bar.start()
                .map(start -> ", " + formatInstant(start) + " to "
                        + bar.end().likely().map(this::formatInstant).orElse("no end in sight")
                        + bar.end()
                                .likely()
                                .map(end -> " (" + DurationText.format(Duration.between(start, end)) + ")")
                                .orElse(""))
                .orElse("");
        return summary
                + times
                + (bar.critical() ? ". The end of the program waits for it" : "")
                + bar.waitsFor().map(waits -> ". " + waits.reason()).orElse("");
    }

    private String formatInstant(Instant instant) {
        return ChartTimeFormatter.formatDateTime(instant, view.zone());
    }

    /** Returns the display text for a cluster's progress. */
    public static String describeProgress(Progress progress) {
        return switch (progress) {
            case MOVED -> "moved";
            case MOVING -> "moving";
            case NEEDS_ATTENTION -> "needs attention";
            case EXPECTED -> "expected";
            case NEVER -> "does not move as things are";
            case ROLLED_BACK -> "rolled back";
            case SKIPPED -> "skipped";
        };
    }

    private static String cssClass(Progress progress) {
        return progress.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static String truncate(String text) {
        return text.length() <= MAX_LABEL_LENGTH ? text : text.substring(0, MAX_LABEL_LENGTH - 1) + "…";
    }

    /**
     * Describes an active hold (a pause of migrations) for display: what it applies to, who set it, why, and until
     * when.
     */
    public static String describeHold(Hold hold, java.time.ZoneId zone) {
        return hold.scope() + " is held by " + hold.setBy() + ": " + hold.reason()
                + hold.until()
                        .map(until -> " (until " + ChartTimeFormatter.formatDateTime(until, zone) + ")")
                        .orElse("");
    }
}
