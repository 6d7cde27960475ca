package io.convoy.ui.runs;

import io.convoy.api.runs.StepView;
import io.convoy.ui.page.Look;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The consecutive steps of a run that belong to one phase.
 *
 * @param number the phase's one-based position
 */
record PhaseView(int number, String name, List<StepView> steps) {

    private static final Set<String> ACTIVE = Set.of("UNDER_WAY", "FAILED", "UNDOING");

    /** Groups consecutive steps by phase. A phase name that recurs later starts a new group. */
    static List<PhaseView> of(List<StepView> steps) {
        List<PhaseView> phases = new ArrayList<>();
        int begin = 0;
        for (int i = 1; i <= steps.size(); i++) {
            if (i == steps.size()
                    || !steps.get(i).phase().equals(steps.get(begin).phase())) {
                phases.add(new PhaseView(
                        phases.size() + 1, steps.get(begin).phase(), List.copyOf(steps.subList(begin, i))));
                begin = i;
            }
        }
        return phases;
    }

    public String heading() {
        return name.isEmpty() ? name : Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    boolean isActive() {
        return steps.stream().anyMatch(step -> ACTIVE.contains(step.status()));
    }

    public long done() {
        return steps.stream().filter(step -> step.status().equals("DONE")).count();
    }

    public Look look() {
        return steps.stream()
                .map(StepView::status)
                .filter(ACTIVE::contains)
                .findFirst()
                .map(Look::ofStep)
                .orElseGet(this::still);
    }

    private Look still() {
        if (done() == steps.size()) {
            return Look.ofStep("DONE");
        }
        boolean undone = steps.stream().anyMatch(step -> step.status().equals("UNDONE"));
        return Look.ofStep(undone ? "UNDONE" : done() > 0 ? "UNDER_WAY" : "PENDING");
    }

    /** Returns the time spent on the started steps plus the expected time of the pending ones. */
    public Duration length() {
        return steps.stream()
                .map(step -> step.status().equals("PENDING") ? step.expected() : took(step))
                .reduce(Duration.ZERO, Duration::plus);
    }

    static Duration took(StepView step) {
        return Duration.ofMillis((long) (step.seconds() * 1000));
    }
}
