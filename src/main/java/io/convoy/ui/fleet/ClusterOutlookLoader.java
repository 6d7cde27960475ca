package io.convoy.ui.fleet;

import io.convoy.api.inventory.ClusterSummary;
import io.convoy.base.ClusterName;
import io.convoy.execution.engine.RunService;
import io.convoy.execution.run.Run;
import io.convoy.execution.store.RunReport;
import io.convoy.execution.store.RunReport.StepReport;
import io.convoy.wave.timeline.TimelineService;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Loads the run progress or the expected start of each cluster in the list. */
@Singleton
class ClusterOutlookLoader {

    private final RunService runs;
    private final TimelineService timelines;

    ClusterOutlookLoader(RunService runs, TimelineService timelines) {
        this.runs = runs;
        this.timelines = timelines;
    }

    /**
     * The progress or expected start of one cluster.
     *
     * @param done the number of completed steps
     * @param steps the number of steps in the active run; 0 if there is none
     * @param start the expected start; null if the cluster has started or the time is unknown
     */
    record ClusterOutlook(long done, int steps, @Nullable Instant start) {}

    Function<ClusterSummary, ClusterOutlook> load() {
        Map<ClusterName, Run> activeRuns =
                runs.listActive().stream().collect(Collectors.toMap(Run::cluster, run -> run));
        Function<ClusterName, Optional<Instant>> expectedStarts = timelines.expectedStarts();
        return cluster -> {
            ClusterName name = new ClusterName(cluster.name());
            List<StepReport> steps = Optional.ofNullable(activeRuns.get(name))
                    .map(runs::listSteps)
                    .orElse(List.of());
            return new ClusterOutlook(
                    steps.stream()
                            .filter(step -> step.status() == RunReport.StepStatus.DONE)
                            .count(),
                    steps.size(),
                    cluster.state().equals("NOT_STARTED")
                            ? expectedStarts.apply(name).orElse(null)
                            : null);
        };
    }
}
