package io.convoy.ui.program;

import io.convoy.base.DurationText;
import io.convoy.program.form.LineChange;
import io.convoy.wave.timeline.Trial;
import io.convoy.wave.timeline.Trial.Shift;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The predicted effect of a change to the fleet's migration schedule, prepared for the editor page.
 *
 * @param trial the comparison of simulations with and without the change
 */
record TrialView(Trial trial) {

    private static final int MAX_CLUSTERS_SHOWN = 50;

    /**
     * The expected end of the whole migration, a wave or a cluster, before ({@code now}) and after ({@code then}) a
     * proposed change to the schedule.
     */
    record EndShiftRow(Shift shift) {

        public String name() {
            return shift.name();
        }

        public @Nullable Instant now() {
            return shift.now().likely().orElse(null);
        }

        public @Nullable Instant then() {
            return shift.then().likely().orElse(null);
        }

        /**
         * Describes how the proposed change to the schedule shifts the expected end, for example {@code 2 d sooner}.
         */
        public String later() {
            return shift.later()
                    .map(EndShiftRow::describeShift)
                    .orElse(shift.then().likely().isPresent() ? "now it never ends" : "never");
        }

        private static String describeShift(Duration delay) {
            return delay.isZero()
                    ? "the same"
                    : DurationText.format(delay.abs()) + (delay.isNegative() ? " sooner" : " later");
        }
    }

    /** One line of the diff between the stored migration schedule and the proposed one. */
    record DiffLine(LineChange change) {

        public String sign() {
            return switch (change.kind()) {
                case SAME -> " ";
                case REMOVED -> "−";
                case ADDED -> "+";
            };
        }

        public String style() {
            return "line-" + change.kind().name().toLowerCase(java.util.Locale.ROOT);
        }

        public String text() {
            return change.text();
        }
    }

    public EndShiftRow end() {
        return new EndShiftRow(trial.end());
    }

    public List<EndShiftRow> waves() {
        return trial.waves().stream().map(EndShiftRow::new).toList();
    }

    public List<EndShiftRow> clusters() {
        return trial.clusters().stream()
                .limit(MAX_CLUSTERS_SHOWN)
                .map(EndShiftRow::new)
                .toList();
    }

    /** Returns the number of clusters that would finish sooner. */
    public long sooner() {
        return trial.sooner();
    }

    /**
     * Returns the number of clusters that would finish later under the proposed change, or whose end is known only with
     * the change or only without it.
     */
    public long later() {
        return trial.later();
    }

    public List<DiffLine> lines() {
        return trial.changes().stream().map(DiffLine::new).toList();
    }

    /** Returns the clusters that would never migrate under the proposed schedule, each with the reason. */
    public Map<String, String> never() {
        return trial.never();
    }
}
