package io.convoy.ui.runs;

import io.convoy.api.runs.StepView;
import io.convoy.api.runs.StepView.AttemptView;
import io.convoy.execution.run.Progress;
import io.convoy.ui.page.Look;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One step on the run page. */
record StepRow(StepView step) {

    private static final int ATTEMPTS_SHOWN = 10;

    /** Below this progress, an estimate of the remaining time would be meaningless. */
    private static final double MEASURABLE = 0.02;

    public Look look() {
        return Look.ofStep(step.status());
    }

    public boolean isBegun() {
        return !step.attempts().isEmpty();
    }

    public Duration took() {
        return PhaseView.took(step);
    }

    /** Returns the most recent attempts. */
    public List<AttemptView> attempts() {
        List<AttemptView> all = step.attempts();
        return all.subList(Math.max(0, all.size() - ATTEMPTS_SHOWN), all.size());
    }

    /** Returns whether the step has had more than one attempt. */
    public boolean wasRepeated() {
        return step.attempts().size() > 1;
    }

    public @Nullable Progress progress() {
        return step.progress().orElse(null);
    }

    /** Returns the progress in percent, or null if it is not measured. */
    public @Nullable Long percent() {
        return step.progress()
                .filter(progress -> progress.fraction().isPresent())
                .map(progress -> Math.round(Math.floor(progress.fraction().getAsDouble() * 100)))
                .orElse(null);
    }

    /** Returns the remaining time at the rate so far, or null if it cannot be estimated. */
    public @Nullable Duration left() {
        double done =
                step.progress().map(progress -> progress.fraction().orElse(0)).orElse(0.0);
        return done < MEASURABLE ? null : Duration.ofSeconds(Math.round(step.seconds() * (1 - done) / done));
    }

    /** Returns the progress of each node. */
    public List<PartRow> parts() {
        return step.progress()
                .map(progress -> progress.parts().stream().map(PartRow::of).toList())
                .orElse(List.of());
    }

    /** The progress of one node. {@code percent} is null if it is not measured. */
    record PartRow(String name, String detail, @Nullable Long percent) {
        static PartRow of(Progress.Part part) {
            return new PartRow(
                    part.name(),
                    part.detail(),
                    part.fraction().isPresent()
                            ? (Long) Math.round(Math.floor(part.fraction().getAsDouble() * 100))
                            : null);
        }
    }
}
