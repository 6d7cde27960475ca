package io.convoy.migration.execution.runner;

import io.convoy.common.base.StepId;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.RunConditions;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.store.JsonNotes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A poll in the mode {@code OBSERVE}. It has no attempt and keeps the run's epoch, so any other write of the run overtakes it. */
public record Observation(Run run, Position position, JsonNotes notes) {

    /** It is below the interval of the drift checks, so that each of them finds a resting run due. */
    private static final Duration MIN_AGE = Duration.ofSeconds(30);

    /** Returns whether no poll is calling the run's watchers: it is withheld or stopped, or its polls fail before they get there. */
    static boolean isDue(Run run, Instant now) {
        RunState state = run.state();
        return (state instanceof RunState.Waiting || (!state.isDriven() && !state.isFinal()))
                && run.conditions()
                        .findReport(RunConditions.Source.WATCHERS)
                        .filter(report -> now.isBefore(report.observedAt().plus(MIN_AGE)))
                        .isEmpty();
    }

    /** Ignores the texts, whose figures may change with every reading. A run whose epoch keeps rising gets no gap in its schema freeze. */
    boolean hasOtherWarningsThan(List<Condition> found) {
        return !identify(run.conditions().listFrom(RunConditions.Source.WATCHERS))
                .equals(identify(found));
    }

    private static List<List<String>> identify(List<Condition> conditions) {
        return conditions.stream()
                .map(condition -> List.of(condition.code(), condition.subject()))
                .toList();
    }

    StepContext toContext(Cluster cluster, Instant now) {
        StepId step = position.plan().steps().get(position.step()).id();
        return new StepContext(run.id(), step, position.direction(), cluster, 1, now, now, Optional.empty(), notes)
                .withNewCache();
    }
}
