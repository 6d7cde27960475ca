package io.convoy.chart;

import io.convoy.base.ClusterName;
import io.convoy.base.DurationWords;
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
 * Renders a program as an SVG Gantt chart that is legible without colour. Migrated clusters are filled, migrating ones
 * are striped, and expected ones are outlined with a whisker up to their P90 end. The critical chain is underlined.
 */
public final class GanttChart {

    static final int WIDTH = 1200;
    private static final int LABELS = 210;
    private static final int HEAD = 40;
    private static final int LANE = 14;
    private static final int WAVE = 26;
    private static final int ROW = 17;
    private static final int LONGEST_LABEL = 30;

    /** A part of a cluster's bar, with a CSS class of its own. */
    record Segment(Instant from, Instant to, String style) {}

    private final Map<ClusterName, List<Segment>> segments;
    private final Timeline timeline;
    private final GanttView view;
    private final TimeAxis axis;
    private final Svg svg = new Svg();
    private int y = HEAD;

    GanttChart(Timeline timeline, GanttView view, Map<ClusterName, List<Segment>> segments) {
        this.segments = segments;
        this.timeline = timeline;
        this.view = view;
        this.axis = new TimeAxis(view.span(), view.zone(), LABELS, WIDTH - LABELS - 14.0);
    }

    /** Returns the {@code svg} element. The page's style sheet must define its CSS classes. */
    public static String of(Timeline timeline, GanttView view) {
        return new GanttChart(timeline, view, Map.of())
                .render("The program on an axis of time; the table below says the same");
    }

    String render(String title) {
        int height = height();
        svg.open("svg").with("xmlns", "http://www.w3.org/2000/svg").with("class", "gantt");
        svg.with("viewBox", "0 0 " + WIDTH + " " + height).with("width", WIDTH).with("height", height);
        svg.with("role", "group").with("aria-labelledby", "gantt-title").in();
        svg.open("title").with("id", "gantt-title").in();
        svg.say(title).close("title");
        patterns();
        timeline.freezes().forEach(freeze -> freeze(freeze, height));
        grid(height);
        timeline.windows().forEach(this::window);
        timeline.waves().forEach(this::wave);
        now(height);
        return svg.close("svg").toString();
    }

    int height() {
        int rows = timeline.waves().stream()
                .filter(wave -> view.open().test(wave.name()))
                .mapToInt(wave -> wave.clusters().size())
                .sum();
        return HEAD + timeline.windows().size() * LANE + timeline.waves().size() * WAVE + rows * ROW + 10;
    }

    private void patterns() {
        svg.open("defs").in();
        pattern("gantt-moving", 6, "M-1 7L7 -1M-1 1L1 -1M5 7L7 5");
        pattern("gantt-freeze", 8, "M0 0L8 8M-2 6L2 10M6 -2L10 2");
        svg.close("defs");
    }

    private void pattern(String id, int size, String path) {
        svg.open("pattern").with("id", id).with("width", size).with("height", size);
        svg.with("patternUnits", "userSpaceOnUse").in();
        svg.open("rect")
                .with("class", id + "-ground")
                .with("width", size)
                .with("height", size)
                .end();
        svg.open("path").with("class", id + "-lines").with("d", path).end().close("pattern");
    }

    private void freeze(Lane freeze, int height) {
        for (Span span : freeze.spans()) {
            if (axis.shows(span.from(), span.to())) {
                double x = axis.x(span.from());
                svg.open("g")
                        .in()
                        .title("Freeze " + freeze.name()
                                + freeze.select().map(only -> " for " + only).orElse("")
                                + freeze.reason().map(why -> ": " + why).orElse(""));
                svg.rect("g-freeze", x, HEAD - 2.0, axis.x(span.to()) - x, height - HEAD);
                svg.close("g");
            }
        }
    }

    private void grid(int height) {
        List<TimeAxis.Mark> marks = axis.marks();
        double nextTick = Double.MAX_VALUE;
        double nextAbove = Double.MAX_VALUE;
        // Draw from the right. The first tick lies before the chart and is clamped to its edge, so its label is the one
        // to drop.
        for (int place = marks.size() - 1; place >= 0; place--) {
            TimeAxis.Mark mark = marks.get(place);
            double x = axis.x(mark.at());
            svg.line(mark.above().isEmpty() ? "g-grid" : "g-grid g-major", x, HEAD - 16.0, x, height);
            nextTick = label("g-tick", mark.label(), x, HEAD - 6.0, nextTick);
            nextAbove = label("g-above", mark.above(), x, 13, nextAbove);
        }
    }

    /**
     * Draws a label unless it would overlap the next one, and returns the x coordinate of the leftmost label so far.
     */
    private double label(String style, String words, double x, double line, double next) {
        if (words.isEmpty() || x + words.length() * 7.0 > next) {
            return next;
        }
        svg.words(style, x + 3, line, words);
        return x;
    }

    private void window(Lane window) {
        svg.words("g-lane", 4, y + 10.0, shortened("open: " + window.name()));
        for (Span span : window.spans()) {
            if (axis.shows(span.from(), span.to())) {
                double x = axis.x(span.from());
                svg.rect("g-window", x, y + 3.0, Math.max(1, axis.x(span.to()) - x), LANE - 6.0);
            }
        }
        y += LANE;
    }

    private void wave(Wave wave) {
        List<Bar> clusters = wave.clusters();
        long moved = wave.count(progress -> progress == Progress.MOVED);
        svg.rect("g-wave-row", 0, y, WIDTH, WAVE);
        svg.words("g-wave", 4, y + 17.0, shortened(wave.name()));
        svg.words("g-count", LABELS - 8.0, y + 17.0, moved + "/" + clusters.size());
        wave.start().ifPresent(start -> bracket(wave, start, (double) moved / Math.max(1, clusters.size())));
        y += WAVE;
        if (view.open().test(wave.name())) {
            clusters.forEach(this::cluster);
        }
    }

    private void bracket(Wave wave, Instant start, double moved) {
        Instant end = wave.end().likely().orElse(view.span().to());
        Instant latest = wave.end().latest().orElse(end);
        if (!axis.shows(start, latest)) {
            return;
        }
        double x = axis.x(start);
        double width = Math.max(2, axis.x(end) - x);
        svg.open("g")
                .in()
                .title("Wave " + wave.name() + " (" + wave.state().name().toLowerCase(Locale.ROOT) + "): "
                        + moment(start) + " to "
                        + wave.end().likely().map(this::moment).orElse("never")
                        + (wave.isOver()
                                ? ""
                                : ", by "
                                        + wave.end().latest().map(this::moment).orElse("never")
                                        + " nine times out of ten"));
        svg.rect("g-span", x, y + 9.0, width, 8);
        svg.rect("g-span-moved", x, y + 9.0, width * moved, 8);
        whisker(end, latest, y + 13.0);
        svg.close("g");
    }

    private void cluster(Bar bar) {
        String name = bar.cluster().value();
        svg.open("a").with("href", view.address().apply(name));
        svg.with("class", bar.critical() ? "g-row g-critical" : "g-row").in().title(told(bar));
        svg.rect("g-hit", 0, y, WIDTH, ROW);
        svg.words("g-name", 16, y + 12.0, shortened((bar.held() ? "‖ " : "") + name));
        if (bar.start().isPresent()) {
            drawn(bar, bar.start().get());
        } else {
            svg.words("g-note", Math.min(axis.x(timeline.now()) + 6, WIDTH - 260.0), y + 12.0, word(bar.progress()));
        }
        svg.close("a");
        y += ROW;
    }

    private void drawn(Bar bar, Instant start) {
        Instant end = bar.end().likely().orElse(view.span().to());
        Instant latest = bar.end().latest().orElse(end);
        if (!axis.shows(start, latest.isAfter(start) ? latest : start.plusSeconds(1))) {
            return;
        }
        double x = axis.x(start);
        double width = Math.max(2, axis.x(end) - x);
        svg.rect("g-bar g-" + style(bar.progress()), x, y + 3.0, width, ROW - 7.0);
        for (Segment segment : segments.getOrDefault(bar.cluster(), List.of())) {
            double from = axis.x(segment.from());
            svg.rect(segment.style(), from, y + 3.0, Math.max(0.4, axis.x(segment.to()) - from), ROW - 7.0);
        }
        if (bar.progress().isAhead() || bar.progress() == Progress.MOVING) {
            whisker(end, latest, y + ROW / 2.0);
        }
        if (bar.critical()) {
            svg.rect("g-chain", x, y + ROW - 3.0, width, 2);
        }
        bar.noReturn().filter(at -> axis.shows(at, at.plusSeconds(1))).ifPresent(at -> diamond(axis.x(at)));
        mark(bar.progress()).ifPresent(sign -> svg.words("g-sign", x + width + 4, y + 12.0, sign));
    }

    /** Draws the diamond that marks the point of no return. */
    private void diamond(double x) {
        svg.open("path").with("class", "g-no-return");
        svg.with("transform", "translate(" + Math.round(x) + " " + (y + ROW / 2) + ")")
                .with("d", "M0-4L4 0L0 4L-4 0Z")
                .end();
    }

    private static java.util.Optional<String> mark(Progress progress) {
        return switch (progress) {
            case NEEDS_ATTENTION -> java.util.Optional.of("! needs attention");
            case ROLLED_BACK -> java.util.Optional.of("↩ rolled back");
            case MOVED, MOVING, EXPECTED, NEVER, SKIPPED -> java.util.Optional.empty();
        };
    }

    private void whisker(Instant likely, Instant latest, double middle) {
        if (latest.isAfter(likely) && axis.shows(likely, latest)) {
            double from = axis.x(likely);
            double to = axis.x(latest);
            svg.line("g-whisker", from, middle, to, middle);
            svg.line("g-whisker", to, middle - 3, to, middle + 3);
        }
    }

    private void now(int height) {
        if (axis.shows(timeline.now(), timeline.now().plusSeconds(1))) {
            double x = axis.x(timeline.now());
            svg.line("g-now", x, HEAD - 18.0, x, height);
            svg.words("g-now-word", x + 3, HEAD - 18.0, "now");
        }
    }

    private String told(Bar bar) {
        String what = bar.cluster() + ": " + word(bar.progress());
        String times = bar.start()
                .map(start -> ", " + moment(start) + " to "
                        + bar.end().likely().map(this::moment).orElse("no end in sight")
                        + bar.end()
                                .likely()
                                .map(end -> " (" + DurationWords.of(Duration.between(start, end)) + ")")
                                .orElse(""))
                .orElse("");
        return what
                + times
                + (bar.critical() ? ". The end of the program waits for it" : "")
                + bar.waitsFor().map(waits -> ". " + waits.reason()).orElse("");
    }

    private String moment(Instant instant) {
        return TimeWords.moment(instant, view.zone());
    }

    /** Returns the display text for a cluster's progress. */
    public static String word(Progress progress) {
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

    private static String style(Progress progress) {
        return progress.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static String shortened(String words) {
        return words.length() <= LONGEST_LABEL ? words : words.substring(0, LONGEST_LABEL - 1) + "…";
    }

    /** Describes an active hold for the list on the program page. */
    public static String words(Hold hold, java.time.ZoneId zone) {
        return hold.scope() + " is held by " + hold.setBy() + ": " + hold.reason()
                + hold.until()
                        .map(until -> " (until " + TimeWords.moment(until, zone) + ")")
                        .orElse("");
    }
}
