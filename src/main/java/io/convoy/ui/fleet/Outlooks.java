package io.convoy.ui.fleet;

import io.convoy.api.inventory.ClusterSummary;
import io.convoy.base.ClusterName;
import io.convoy.execution.engine.Runs;
import io.convoy.execution.run.Run;
import io.convoy.execution.store.RunReport;
import io.convoy.execution.store.RunReport.StepReport;
import io.convoy.wave.timeline.Timelines;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** How far the clusters of one page are, or when they will start. */
@Singleton
class Outlooks {

    private final Runs runs;
    private final Timelines timelines;

    Outlooks(Runs runs, Timelines timelines) {
        this.runs = runs;
        this.timelines = timelines;
    }

    /**
     * Of one cluster.
     *
     * @param steps of its run; 0 unless one is under way
     * @param start null where it has started, or nobody knows
     */
    record Outlook(long done, int steps, @Nullable Instant start) {}

    Function<ClusterSummary, Outlook> present() {
        Map<ClusterName, Run> active = runs.active().stream().collect(Collectors.toMap(Run::cluster, run -> run));
        Function<ClusterName, Optional<Instant>> starts = timelines.starts();
        return cluster -> {
            ClusterName name = new ClusterName(cluster.name());
            List<StepReport> steps =
                    Optional.ofNullable(active.get(name)).map(runs::steps).orElse(List.of());
            return new Outlook(
                    steps.stream()
                            .filter(step -> step.status() == RunReport.Status.DONE)
                            .count(),
                    steps.size(),
                    cluster.state().equals("NOT_STARTED") ? starts.apply(name).orElse(null) : null);
        };
    }
}
