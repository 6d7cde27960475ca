package io.convoy.plan.form;

import io.convoy.base.ClusterName;
import io.convoy.base.Digest;
import io.convoy.base.StepId;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.PlanPhases;
import io.convoy.plan.model.PlannedStep;
import io.convoy.plan.model.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The content of a change plan as shown to reviewers, independent of the output format. Results, notes and effects may
 * contain Markdown code spans and emphasis, but no other markup.
 *
 * @param rollback the steps that a rollback undoes, in rollback order
 * @param clientImpacts the effects that clients notice
 * @param residualRisks the risks that the plan does not protect against
 */
public record PlanDocument(
        ChangePlan plan,
        Digest digest,
        PlanPhases phases,
        List<Chapter> chapters,
        List<StepText> rollback,
        List<String> felt,
        List<String> beyond) {

    /** One phase of the plan, with its steps in groups. */
    public record Chapter(PlanPhases.Phase phase, List<Alike> groups) {
        public Chapter {
            groups = List.copyOf(groups);
        }
    }

    /** A group of consecutive steps that have the same kind and the same reason. */
    public record Alike(List<StepText> steps) {

        /** The largest group whose steps are all shown in full. */
        private static final int FEW = 4;

        public Alike {
            steps = List.copyOf(steps);
        }

        /** Returns the steps to show in full: all steps of a small group, or the first step of a large one. */
        public List<StepText> whole() {
            return steps.size() <= FEW ? steps : steps.subList(0, 1);
        }

        /** Returns the remaining steps, which are shown on one line each. */
        public List<StepText> folded() {
            return steps.subList(whole().size(), steps.size());
        }
    }

    /**
     * The description of one step.
     *
     * @param result the state that the step establishes
     * @param command the command that performs the step without Convoy, if there is one
     * @param undoResult the state that the undo step establishes, or empty if there is no undo step, in which case
     *     {@code undoNote} gives the reason
     */
    public record StepText(
            PlannedStep planned,
            String result,
            Optional<String> command,
            Optional<String> undone,
            String undoNote,
            Optional<String> undoCommand) {

        static StepText of(PlannedStep step, ClusterName cluster) {
            Optional<Step> undo = step.undo().step();
            return new StepText(
                    step,
                    StepDescriptions.describeResult(step.apply()),
                    command(step.apply(), step.id(), cluster),
                    undo.map(StepDescriptions::describeResult),
                    step.undo().why(),
                    undo.flatMap(back -> command(back, step.id(), cluster)));
        }

        private static Optional<String> command(Step step, StepId id, ClusterName cluster) {
            return step.asksPerson()
                    ? Optional.of("./convoy answer " + cluster + " " + id)
                    : StepDescriptions.findManualCommand(step);
        }

        public StepId id() {
            return planned.id();
        }
    }

    public PlanDocument {
        chapters = List.copyOf(chapters);
        rollback = List.copyOf(rollback);
        felt = List.copyOf(felt);
        beyond = List.copyOf(beyond);
    }

    public static PlanDocument of(ChangePlan plan) {
        PlanPhases phases = PlanPhases.of(plan);
        return new PlanDocument(
                plan,
                PlanForm.digest(plan),
                phases,
                phases.all().stream()
                        .map(phase -> new Chapter(phase, alike(phase.steps(), plan.cluster())))
                        .toList(),
                undone(plan),
                told(plan, StepDescriptions::findClientImpact),
                told(plan, StepDescriptions::findResidualRisk));
    }

    /** Returns how long the plan is expected to wait for operators. */
    public Duration ofPeople() {
        return plan.expectedOfPeople();
    }

    private static List<Alike> alike(List<PlannedStep> steps, ClusterName cluster) {
        List<Alike> groups = new ArrayList<>();
        List<PlannedStep> open = new ArrayList<>();
        for (PlannedStep step : steps) {
            if (!open.isEmpty() && !isAlike(open.get(open.size() - 1), step)) {
                groups.add(group(open, cluster));
                open.clear();
            }
            open.add(step);
        }
        if (!open.isEmpty()) {
            groups.add(group(open, cluster));
        }
        return groups;
    }

    private static Alike group(List<PlannedStep> steps, ClusterName cluster) {
        return new Alike(steps.stream().map(step -> StepText.of(step, cluster)).toList());
    }

    private static boolean isAlike(PlannedStep one, PlannedStep other) {
        return one.apply().tag().equals(other.apply().tag())
                && one.why().equals(other.why())
                && one.undo().step().isPresent() == other.undo().step().isPresent();
    }

    private static List<StepText> undone(ChangePlan plan) {
        Optional<StepId> noReturn = plan.pointOfNoReturn();
        List<StepText> undone = new ArrayList<>(plan.steps().stream()
                .takeWhile(step -> !noReturn.equals(Optional.of(step.id())))
                .filter(step -> step.undo().step().isPresent())
                .map(step -> StepText.of(step, plan.cluster()))
                .toList());
        Collections.reverse(undone);
        return undone;
    }

    private static List<String> told(ChangePlan plan, Function<Step, Optional<String>> question) {
        return plan.steps().stream()
                .map(PlannedStep::apply)
                .map(question)
                .flatMap(Optional::stream)
                .distinct()
                .toList();
    }
}
