package io.convoy.chart;

import io.convoy.program.times.Span;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Renders client latency over time as an SVG chart with a logarithmic axis. The median is a solid line and the 99th
 * percentile a dashed one. Minutes with failures are marked at the bottom.
 */
public final class LatencyChart {

    private static final int WIDTH = 900;
    private static final int HEIGHT = 180;
    private static final int LEFT = 56;
    private static final int TOP = 12;
    private static final int BOTTOM = HEIGHT - 34;

    /** The axis ranges from a tenth of a millisecond to a hundred seconds. */
    private static final double LEAST = 0.1;

    private static final int DECADES = 6;
    private static final List<String> LABELS = List.of("0.1 ms", "1 ms", "10 ms", "100 ms", "1 s", "10 s", "100 s");

    private final List<Point> points;
    private final TimeAxis axis;
    private final Svg svg = new Svg();

    /**
     * One latency sample.
     *
     * @param median the median in milliseconds
     * @param p99 the 99th percentile in milliseconds
     * @param failures whether any request failed
     */
    public record Point(Instant at, double median, double p99, boolean failures) {}

    private LatencyChart(List<Point> points, ZoneId zone) {
        this.points = points;
        Instant last = points.get(points.size() - 1).at();
        this.axis = new TimeAxis(new Span(points.get(0).at(), last.plusSeconds(60)), zone, LEFT, WIDTH - LEFT - 10.0);
    }

    /** Returns the {@code svg} element for at least one point. The page's style sheet must define its CSS classes. */
    public static String of(List<Point> points, ZoneId zone) {
        return new LatencyChart(points, zone).drawn();
    }

    private String drawn() {
        svg.open("svg").with("xmlns", "http://www.w3.org/2000/svg").with("class", "gantt");
        svg.with("viewBox", "0 0 " + WIDTH + " " + HEIGHT).with("width", WIDTH).with("height", HEIGHT);
        svg.with("role", "img")
                .with("aria-label", "How long clients waited; the table below says the same")
                .in();
        for (int decade = 0; decade <= DECADES; decade++) {
            double y = y(LEAST * Math.pow(10, decade));
            svg.line("g-grid", LEFT, y, WIDTH - 10.0, y);
            svg.words("g-tick", 4, y + 4, LABELS.get(decade));
        }
        for (TimeAxis.Mark mark : axis.marks()) {
            if (axis.x(mark.at()) > LEFT) {
                svg.line("g-grid", axis.x(mark.at()), TOP, axis.x(mark.at()), BOTTOM);
                svg.words("g-tick", axis.x(mark.at()) + 2, HEIGHT - 6.0, mark.label());
            }
        }
        svg.lines("g-median", points.stream().mapToDouble(this::x).toArray(), heights(Point::median));
        svg.lines("g-p99", points.stream().mapToDouble(this::x).toArray(), heights(Point::p99));
        points.stream()
                .filter(Point::failures)
                .forEach(point -> svg.rect("g-failures", x(point) - 1, BOTTOM + 2.0, 3, 8));
        return svg.close("svg").toString();
    }

    private double[] heights(ToDoubleFunction<Point> millis) {
        return points.stream()
                .mapToDouble(point -> y(millis.applyAsDouble(point)))
                .toArray();
    }

    private double x(Point point) {
        return axis.x(point.at());
    }

    private static double y(double millis) {
        double decades = Math.log10(Math.max(LEAST, millis) / LEAST);
        return BOTTOM - (BOTTOM - TOP) * Math.min(1, decades / DECADES);
    }
}
