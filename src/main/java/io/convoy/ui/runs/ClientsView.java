package io.convoy.ui.runs;

import io.convoy.chart.LatencyChart;
import io.convoy.execution.latency.LatencyStore.LatencySample;
import io.convoy.execution.run.ClientLatency;
import io.quarkus.qute.RawString;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The client latency of a run's cluster, prepared for the run page.
 *
 * @param moments the samples, latest first
 * @param chart the samples as an SVG chart
 */
record ClientsView(List<Moment> moments, RawString chart) {

    /** The maximum number of samples on the page. The chart has no space for more. */
    static final int MOST = 200;

    /** Returns the view, or empty if there are no samples yet. */
    static Optional<ClientsView> of(List<LatencySample> samples, ZoneId zone) {
        if (samples.isEmpty()) {
            return Optional.empty();
        }
        List<Moment> moments = samples.stream()
                .map(sample -> new Moment(sample.at(), sample.latency()))
                .sorted((one, other) -> other.at().compareTo(one.at()))
                .toList();
        List<LatencyChart.Point> points =
                samples.stream().map(ClientsView::point).toList();
        return Optional.of(new ClientsView(moments, new RawString(LatencyChart.render(points, zone))));
    }

    private static LatencyChart.Point point(LatencySample sample) {
        return new LatencyChart.Point(
                sample.at(),
                millis(sample.latency().median()),
                millis(sample.latency().p99()),
                sample.latency().failures() > 0);
    }

    private static double millis(Duration duration) {
        return duration.toNanos() / 1e6;
    }

    public Moment latest() {
        return moments.get(0);
    }

    /** One sample, formatted for the table. */
    record Moment(Instant at, ClientLatency latency) {

        public String median() {
            return words(latency.median());
        }

        public String p99() {
            return words(latency.p99());
        }

        public String requests() {
            return rate(latency.requests());
        }

        public String failures() {
            return rate(latency.failures());
        }

        public boolean hasFailures() {
            return latency.failures() > 0;
        }

        private static String words(Duration duration) {
            double millis = millis(duration);
            if (millis >= 1_000) {
                return String.format(Locale.ROOT, "%.1f s", millis / 1_000);
            }
            return millis < 10 ? String.format(Locale.ROOT, "%.1f ms", millis) : Math.round(millis) + " ms";
        }

        private static String rate(double aSecond) {
            return aSecond > 0 && aSecond < 10
                    ? String.format(Locale.ROOT, "%.2f", aSecond)
                    : String.valueOf(Math.round(aSecond));
        }
    }
}
