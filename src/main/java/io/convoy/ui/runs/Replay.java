package io.convoy.ui.runs;

import io.convoy.api.runs.StepView;
import io.convoy.base.StepId;
import io.convoy.execution.run.Attempt;
import io.convoy.execution.run.RunState;
import io.convoy.execution.store.RunReport.StepStatus;
import io.convoy.execution.store.RunReport.StepReport;
import io.convoy.plan.model.PlannedStep;
import io.convoy.ui.page.Look;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The state of a run after one of its events. The events are the starts and ends of its attempts.
 *
 * @param number the event's one-based number; 0 if nothing has happened yet
 * @param events the total number of events
 * @param latest this event and those just before it, newest first
 */
record Replay(int number, int events, List<PhaseView> phases, List<Event> latest) {

    private static final int LISTED = 30;

    /**
     * The start or end of an attempt.
     *
     * @param status the step's status after the event
     */
    record Event(Instant at, PlannedStep step, StepStatus status, List<String> notes) {

        public Look look() {
            return Look.ofStep(status.name());
        }
    }

    static Replay of(List<StepReport> steps, int wanted) {
        // Sort whole attempts, so that one ends before the next starts even at the same instant.
        List<Event> all = steps.stream()
                .flatMap(step -> step.attempts().stream().map(attempt -> events(step.planned(), attempt)))
                .sorted(Comparator.comparing(pair -> pair.get(0).at()))
                .flatMap(List::stream)
                .toList();
        int number = Math.min(wanted, all.size());
        Map<StepId, StepStatus> then = new HashMap<>();
        all.subList(0, number).forEach(event -> then.put(event.step().id(), event.status()));
        List<Event> latest = new ArrayList<>(all.subList(Math.max(0, number - LISTED), number));
        Collections.reverse(latest);
        return new Replay(
                number,
                all.size(),
                PhaseView.of(
                        steps.stream().map(step -> view(step.planned(), then)).toList()),
                latest);
    }

    private static StepView view(PlannedStep step, Map<StepId, StepStatus> then) {
        return StepView.of(
                new StepReport(step, then.getOrDefault(step.id(), StepStatus.PENDING), List.of()), Instant.EPOCH);
    }

    private static List<Event> events(PlannedStep step, Attempt attempt) {
        boolean back = attempt.direction() == RunState.Direction.BACK;
        Event begin = new Event(attempt.startedAt(), step, back ? StepStatus.UNDOING : StepStatus.UNDER_WAY, List.of());
        StepStatus complete = back ? StepStatus.UNDONE : StepStatus.DONE;
        StepStatus end = attempt.result().equals(Optional.of(Attempt.Result.DONE)) ? complete : StepStatus.FAILED;
        return attempt.endedAt()
                .map(at -> List.of(begin, new Event(at, step, end, attempt.notes())))
                .orElse(List.of(begin));
    }
}
