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
 * A change plan in the words of its reviewer, for whoever writes it down as a page. Results, notes and effects may hold {@code `code`}
 * and {@code *emphasis*}, and no other markup.
 *
 * @param rollback the steps that a rollback takes back, in its order
 * @param felt what clients notice
 * @param beyond what the plan does not protect from
 */
public record PlanDocument(
        ChangePlan plan,
        Digest digest,
        PlanPhases phases,
        List<Chapter> chapters,
        List<StepText> rollback,
        List<String> felt,
        List<String> beyond) {

    /** A phase of the plan. */
    public record Chapter(PlanPhases.Phase phase, List<Alike> groups) {
        public Chapter {
            groups = List.copyOf(groups);
        }
    }

    /** Steps that follow one another, are of one kind, and are there for the same reason. */
    public record Alike(List<StepText> steps) {

        /** So many are read faster in full. */
        private static final int FEW = 4;

        public Alike {
            steps = List.copyOf(steps);
        }

        /** Those to be told in full; of many the first one only. */
        public List<StepText> whole() {
            return steps.size() <= FEW ? steps : steps.subList(0, 1);
        }

        /** Those that need a line each. */
        public List<StepText> folded() {
            return steps.subList(whole().size(), steps.size());
        }
    }

    /**
     * One step.
     *
     * @param result the state that it brings about
     * @param command what somebody types who has to do it without Convoy; empty where nobody can
     * @param undone the state that its undo brings about; empty where it has none, and {@code undoNote} says why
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

    /** How long the plan is expected to wait for people. */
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
