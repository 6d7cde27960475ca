package io.convoy.plan.model;

import io.convoy.base.DurationText;
import io.convoy.base.StepId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The steps of a plan, grouped into phases in execution order.
 *
 * @param all the phases; a name that recurs later starts a separate phase
 */
public record PlanPhases(List<Phase> all) {

    /** A sequence of consecutive steps with the same phase name. Phases are numbered from 1. */
    public record Phase(int number, String name, List<PlannedStep> steps) {

        public String heading() {
            return name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1);
        }

        public Duration expected() {
            return steps.stream().map(PlannedStep::expected).reduce(Duration.ZERO, Duration::plus);
        }

        public boolean isPointOfNoReturn() {
            return steps.stream().anyMatch(step -> step.apply() instanceof GeneralStep.PointOfNoReturn);
        }
    }

    /**
     * The estimated duration of a rollback that starts at the end of a phase.
     *
     * @param workTime the time in which Convoy is working
     * @param operatorWait the time spent waiting for operators
     */
    public record Rollback(Phase phase, Duration machines, Duration people) {

        private Rollback after(Phase next) {
            return new Rollback(next, machines.plus(undoing(next, false)), people.plus(undoing(next, true)));
        }

        /**
         * Estimates the time to undo a phase. It assumes that undoing a step takes as long as applying it, which has
         * not been measured.
         */
        private static Duration undoing(Phase phase, boolean byPeople) {
            return phase.steps().stream()
                    .filter(step -> step.undo()
                            .step()
                            .filter(undo -> undo.asksPerson() == byPeople)
                            .isPresent())
                    .map(PlannedStep::expected)
                    .reduce(Duration.ZERO, Duration::plus);
        }
    }

    /** Returns a rollback estimate for each phase before the point of no return. */
    public List<Rollback> rollbacks() {
        List<Rollback> rollbacks = new ArrayList<>();
        for (Phase phase : all) {
            if (phase.isPointOfNoReturn()) {
                break;
            }
            Rollback before = rollbacks.isEmpty()
                    ? new Rollback(phase, Duration.ZERO, Duration.ZERO)
                    : rollbacks.get(rollbacks.size() - 1);
            rollbacks.add(before.after(phase));
        }
        return rollbacks;
    }

    public static PlanPhases of(ChangePlan plan) {
        List<Phase> phases = new ArrayList<>();
        List<PlannedStep> open = new ArrayList<>();
        for (PlannedStep step : plan.steps()) {
            if (!open.isEmpty() && !open.get(0).phase().equals(step.phase())) {
                phases.add(closed(phases, open));
                open.clear();
            }
            open.add(step);
        }
        if (!open.isEmpty()) {
            phases.add(closed(phases, open));
        }
        return new PlanPhases(List.copyOf(phases));
    }

    private static Phase closed(List<Phase> before, List<PlannedStep> steps) {
        return new Phase(before.size() + 1, steps.get(0).phase(), List.copyOf(steps));
    }

    /** Returns the expected duration of all steps before the given one. */
    public Duration expectedBefore(StepId id) {
        return all.stream()
                .flatMap(phase -> phase.steps().stream())
                .takeWhile(step -> !step.id().equals(id))
                .map(PlannedStep::expected)
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** Returns a Mermaid flow chart of the phases, with a different colour from the point of no return onwards. */
    public String picture() {
        List<String> lines = new ArrayList<>(List.of("```mermaid", "flowchart LR"));
        boolean goneBy = false;
        for (Phase phase : all) {
            goneBy = goneBy || phase.isPointOfNoReturn();
            lines.add("    " + box(phase) + (goneBy ? ":::final" : ":::back"));
        }
        lines.add("    " + chain());
        lines.add("    classDef back fill:#e8f4ea,stroke:#3a7d44,color:#111");
        lines.add("    classDef final fill:#fbe9e7,stroke:#b3402a,color:#111");
        lines.add("```");
        return String.join("\n", lines);
    }

    private static String box(Phase phase) {
        String label = phase.number() + ". " + phase.heading() + "<br/>" + DurationText.format(phase.expected());
        return "p" + phase.number() + (phase.isPointOfNoReturn() ? "{{\"" + label + "\"}}" : "[\"" + label + "\"]");
    }

    private String chain() {
        return String.join(
                " --> ", all.stream().map(phase -> "p" + phase.number()).toList());
    }
}
