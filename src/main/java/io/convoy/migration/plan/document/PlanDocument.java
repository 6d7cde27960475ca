package io.convoy.migration.plan.document;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.StepId;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.FollowUpPlans;
import io.convoy.migration.plan.model.PlanPhases;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The content of a change plan as shown to reviewers, independent of the output format. Results, client impacts and residual risks may
 * contain Markdown code spans and emphasis. All other texts are plain.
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
        List<String> clientImpacts,
        List<String> residualRisks) {

    /** One phase of the plan, with its steps in groups. */
    public record Chapter(PlanPhases.Phase phase, List<StepGroup> groups) {
        public Chapter {
            groups = List.copyOf(groups);
        }
    }

    /** A group of consecutive steps that have the same type and the same justification in the plan. */
    public record StepGroup(List<StepText> steps) {

        /** The largest group whose steps are all shown in full. */
        private static final int MAX_DETAILED_STEPS = 4;

        public StepGroup {
            steps = List.copyOf(steps);
        }

        /** Returns the steps to show in full: all steps of a small group, or the first step of a large one. */
        public List<StepText> detailedSteps() {
            return steps.size() <= MAX_DETAILED_STEPS ? steps : steps.subList(0, 1);
        }

        /** Returns the steps of this group that are not shown in full, but on one line each. */
        public List<StepText> summarisedSteps() {
            return steps.subList(detailedSteps().size(), steps.size());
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
            Optional<String> undoResult,
            String undoNote,
            Optional<String> undoCommand) {

        static StepText of(PlannedStep step, ClusterName cluster) {
            Optional<Step> undo = step.undo().step();
            return new StepText(
                    step,
                    StepDescriptions.describeResult(step.apply()),
                    manualCommandOf(step.apply(), step.id(), cluster),
                    undo.map(StepDescriptions::describeResult),
                    step.undo().why(),
                    undo.flatMap(undoStep -> manualCommandOf(undoStep, step.id(), cluster)));
        }

        private static Optional<String> manualCommandOf(Step step, StepId id, ClusterName cluster) {
            return step.waitsForOperator()
                    ? Optional.of("convoy answer " + cluster + " " + id)
                    : StepDescriptions.findManualCommand(step);
        }

        public StepId id() {
            return planned.id();
        }
    }

    public PlanDocument {
        chapters = List.copyOf(chapters);
        rollback = List.copyOf(rollback);
        clientImpacts = List.copyOf(clientImpacts);
        residualRisks = List.copyOf(residualRisks);
    }

    public static PlanDocument of(ChangePlan plan) {
        ChangePlan shown = FollowUpPlans.hideUnusedUndos(plan);
        PlanPhases phases = PlanPhases.of(shown);
        return new PlanDocument(
                plan,
                PlanSerializer.digestOf(plan),
                phases,
                phases.all().stream()
                        .map(phase -> new Chapter(phase, groupSimilarSteps(phase.steps(), plan.cluster())))
                        .toList(),
                listRollbackSteps(shown),
                collectDistinctNotes(plan, StepDescriptions::findClientImpact),
                collectDistinctNotes(plan, StepDescriptions::findResidualRisk));
    }

    /** Returns how long the plan is expected to wait for operators. */
    public Duration expectedOperatorWait() {
        return plan.expectedOperatorWait();
    }

    private static List<StepGroup> groupSimilarSteps(List<PlannedStep> steps, ClusterName cluster) {
        List<StepGroup> groups = new ArrayList<>();
        List<PlannedStep> currentGroup = new ArrayList<>();
        for (PlannedStep step : steps) {
            if (!currentGroup.isEmpty() && !areSimilar(currentGroup.get(currentGroup.size() - 1), step)) {
                groups.add(toStepGroup(currentGroup, cluster));
                currentGroup.clear();
            }
            currentGroup.add(step);
        }
        if (!currentGroup.isEmpty()) {
            groups.add(toStepGroup(currentGroup, cluster));
        }
        return groups;
    }

    private static StepGroup toStepGroup(List<PlannedStep> steps, ClusterName cluster) {
        return new StepGroup(
                steps.stream().map(step -> StepText.of(step, cluster)).toList());
    }

    private static boolean areSimilar(PlannedStep first, PlannedStep second) {
        return first.apply().tag().equals(second.apply().tag())
                && first.why().equals(second.why())
                && first.undo().step().isPresent() == second.undo().step().isPresent();
    }

    private static List<StepText> listRollbackSteps(ChangePlan plan) {
        Optional<StepId> pointOfNoReturn = plan.pointOfNoReturn();
        List<StepText> rollbackSteps = new ArrayList<>(plan.steps().stream()
                .takeWhile(step -> !pointOfNoReturn.equals(Optional.of(step.id())))
                .filter(step -> step.undo().step().isPresent())
                .map(step -> StepText.of(step, plan.cluster()))
                .toList());
        Collections.reverse(rollbackSteps);
        return rollbackSteps;
    }

    private static List<String> collectDistinctNotes(ChangePlan plan, Function<Step, Optional<String>> noteOfStep) {
        return plan.steps().stream()
                .map(PlannedStep::apply)
                .map(noteOfStep)
                .flatMap(Optional::stream)
                .distinct()
                .toList();
    }
}
