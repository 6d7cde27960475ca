package io.convoy.program.scheduling.timeline;

import io.convoy.common.base.ClusterName;
import io.convoy.program.rules.admission.Hold;
import io.convoy.program.rules.admission.WaveState;
import io.convoy.program.rules.windows.Span;
import io.convoy.program.scheduling.admission.WaveReports.Waits;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The past and forecast schedule of the fleet's migration.
 *
 * @param now when the clusters' states were read
 * @param forecastAt when the forecast was computed that supplies the 90th-percentile (P90) ends and the
 *     {@code critical} flags; empty while it is being computed. All other times come from the schedule, which is always
 *     available.
 * @param end when the whole migration is expected to end
 * @param windows the maintenance windows within the requested time range
 * @param freezes the change freezes
 */
public record Timeline(
        Instant now,
        Optional<Instant> forecastAt,
        Outcome end,
        List<Wave> waves,
        List<Lane> windows,
        List<Lane> freezes,
        List<Hold> holds) {

    /** The migration progress of a cluster. */
    @Schema(name = "Progress")
    public enum Progress {
        MOVED,
        MOVING,
        NEEDS_ATTENTION,
        EXPECTED,
        /** The forecast shows that the cluster would never migrate under the current scheduling rules. */
        NEVER,
        ROLLED_BACK,
        SKIPPED;

        /** Returns whether the cluster's migration has yet to start. */
        public boolean isAhead() {
            return this == EXPECTED || this == NEVER;
        }
    }

    /**
     * An estimated end time.
     *
     * @param likely the end according to the schedule; empty if the migration never ends
     * @param latest the 90th percentile (P90); empty while it is being computed
     */
    public record Outcome(Optional<Instant> likely, Optional<Instant> latest) {

        public static final Outcome UNKNOWN = new Outcome(Optional.empty(), Optional.empty());
        /**
         * Returns the latest of several ends, taking the maximum of {@code likely} and of {@code latest} separately.
         * Each maximum is empty if the list is empty or any of its ends lacks that value.
         */
        public static Outcome latestOf(List<Outcome> ends) {
            return new Outcome(latestOf(ends, Outcome::likely), latestOf(ends, Outcome::latest));
        }

        private static Optional<Instant> latestOf(List<Outcome> ends, Function<Outcome, Optional<Instant>> timeOf) {
            return ends.stream().map(timeOf).anyMatch(Optional::isEmpty)
                    ? Optional.empty()
                    : ends.stream().map(timeOf).flatMap(Optional::stream).max(Instant::compareTo);
        }
    }

    /** A wave with its clusters in their order. */
    public record Wave(String name, WaveState state, Outcome end, List<Bar> clusters) {

        public Wave {
            clusters = List.copyOf(clusters);
        }

        /** Returns when the wave's first cluster started or is expected to start. */
        public Optional<Instant> start() {
            return clusters.stream().flatMap(bar -> bar.start().stream()).min(Instant::compareTo);
        }

        public long count(Predicate<Progress> condition) {
            return clusters.stream()
                    .filter(bar -> condition.test(bar.progress()))
                    .count();
        }

        /** Returns whether every cluster of the wave has been migrated, rolled back or skipped. */
        public boolean isOver() {
            return clusters.stream()
                    .noneMatch(bar -> bar.progress().isAhead()
                            || bar.progress() == Progress.MOVING
                            || bar.progress() == Progress.NEEDS_ATTENTION);
        }
    }

    /**
     * One cluster on the timeline.
     *
     * @param start when it started or is expected to start
     * @param cutover when its clients are expected to move to the new nodes; empty once they have
     * @param noReturn when it is expected to pass its point of no return
     * @param critical whether it is in the sequence of clusters that determines when the fleet's migration ends
     * @param held whether it is paused by a hold
     * @param waitsFor why it has not started; empty if it has
     */
    public record Bar(
            ClusterName cluster,
            Progress progress,
            Optional<Instant> start,
            Outcome end,
            Optional<Instant> cutover,
            Optional<Instant> noReturn,
            boolean critical,
            boolean held,
            Optional<Waits> waitsFor) {}

    /**
     * One row of the timeline for a maintenance window or a change freeze, with the periods in which it applies.
     *
     * @param select the clusters to which it applies; empty for all
     */
    public record Lane(String name, Optional<String> select, Optional<String> reason, List<Span> spans) {
        public Lane {
            spans = List.copyOf(spans);
        }
    }

    public Timeline {
        waves = List.copyOf(waves);
        windows = List.copyOf(windows);
        freezes = List.copyOf(freezes);
        holds = List.copyOf(holds);
    }

    public Stream<Bar> clusters() {
        return waves.stream().flatMap(wave -> wave.clusters().stream());
    }
}
