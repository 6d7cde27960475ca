package io.convoy.ui.program;

import io.convoy.chart.GanttChart;
import io.convoy.wave.admission.WaveReports.Waits;
import io.convoy.wave.timeline.Timeline.Bar;
import io.convoy.wave.timeline.Timeline.Progress;
import io.convoy.wave.timeline.Timeline.Wave;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One wave of the Gantt chart as a table row.
 *
 * <p>A wave is a group of clusters that are started together, and a {@code Bar} is one cluster's migration on the
 * chart. {@code end()} is the median forecast of the end, and {@code latest()} is its 90th percentile. Unknown times
 * are null.
 *
 * @param open whether the wave's clusters are listed too
 */
record WaveTableRow(Wave wave, boolean open) {

    private static final int MAX_CLUSTERS_LISTED = 200;

    /** One cluster of the Gantt chart as a table row. */
    record ClusterTableRow(Bar bar) {

        public String name() {
            return bar.cluster().value();
        }

        public String state() {
            return GanttChart.describeProgress(bar.progress())
                    + (bar.held() ? ", held" : "")
                    + (bar.critical() ? ", the end of the program waits for it" : "");
        }

        public @Nullable Instant start() {
            return bar.start().orElse(null);
        }

        public @Nullable Instant end() {
            return bar.end().likely().orElse(null);
        }

        public @Nullable Instant latest() {
            return bar.end().latest().orElse(null);
        }

        /** Returns why the cluster has not started, or an empty string if it has. */
        public String waits() {
            return bar.waitsFor().map(Waits::reason).orElse("");
        }
    }

    public String name() {
        return wave.name();
    }

    public String state() {
        return wave.state().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** Returns the number of the wave's clusters that have been migrated. */
    public long moved() {
        return wave.count(progress -> progress == Progress.MOVED);
    }

    /** Returns the total number of clusters in the wave. */
    public int all() {
        return wave.clusters().size();
    }

    public @Nullable Instant start() {
        return wave.start().orElse(null);
    }

    public @Nullable Instant end() {
        return wave.end().likely().orElse(null);
    }

    public @Nullable Instant latest() {
        return wave.end().latest().orElse(null);
    }

    /** Returns whether the wave's row is expanded and the wave has more clusters than the row lists. */
    public boolean isTruncated() {
        return open && all() > MAX_CLUSTERS_LISTED;
    }

    public List<ClusterTableRow> clusters() {
        return open
                ? wave.clusters().stream()
                        .limit(MAX_CLUSTERS_LISTED)
                        .map(ClusterTableRow::new)
                        .toList()
                : List.of();
    }
}
