package io.convoy.migration.plan.model;

import io.convoy.common.base.RunId;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes and recognises follow-up plans. Such a plan finishes the move of an abandoned run with the new nodes that exist. Clients
 * may already depend on those nodes, so it cannot be rolled back.
 */
public final class FollowUpPlans {

    public static final String NO_ROLLBACK = "The plan follows an abandoned run, and only goes forward.";

    private static final String FACT = "abandoned-runs";
    private static final String SEPARATOR = ", ";

    private FollowUpPlans() {}

    /** Returns the fact that marks a follow-up plan. It also makes every plan from before the abandonment stale. */
    public static Fact toFact(List<RunId> abandonedRuns) {
        return new Fact(
                FACT,
                abandonedRuns.stream().map(RunId::toString).collect(Collectors.joining(SEPARATOR)),
                Fact.Weight.BINDING);
    }

    /** Lists the runs whose move the plan finishes, the latest first. An ordinary plan has none. */
    public static List<RunId> listAbandonedRuns(ChangePlan plan) {
        return plan.facts().stream()
                .filter(fact -> fact.name().equals(FACT))
                .flatMap(fact -> Stream.of(fact.value().split(SEPARATOR)))
                .map(RunId::parse)
                .toList();
    }

    public static boolean isFollowUp(ChangePlan plan) {
        return !listAbandonedRuns(plan).isEmpty();
    }

    /** Turns a draft into a follow-up plan. An order keeps its undo, which is never executed, because amendments track the new nodes there. */
    public static ChangePlan of(ChangePlan draft, List<RunId> abandonedRuns, String remainingWork) {
        return new ChangePlan(
                        draft.fleet(),
                        draft.cluster(),
                        draft.strategy(),
                        "This plan finishes the move of the abandoned run " + abandonedRuns.get(0)
                                + " with the new nodes that exist. " + remainingWork
                                + " It cannot be rolled back, assumes that clients are on both sides, and deletes no data or node on the new side.",
                        draft.findings(),
                        draft.facts(),
                        removeUndos(draft, step -> step.apply()
                                .traits()
                                .find(StepTrait.AddsNodes.class)
                                .isPresent()),
                        draft.overview())
                .withFacts(List.of(toFact(abandonedRuns)));
    }

    /** Returns the plan for its readers, without the undo steps that its run will not execute. */
    public static ChangePlan hideUnusedUndos(ChangePlan plan) {
        return isFollowUp(plan)
                ? new ChangePlan(
                        plan.fleet(),
                        plan.cluster(),
                        plan.strategy(),
                        plan.summary(),
                        plan.findings(),
                        plan.facts(),
                        removeUndos(plan, step -> false),
                        plan.overview())
                : plan;
    }

    private static List<PlannedStep> removeUndos(ChangePlan plan, Predicate<PlannedStep> keepsUndo) {
        return plan.steps().stream()
                .map(step -> new PlannedStep(
                        step.id(),
                        step.phase(),
                        step.title(),
                        step.apply(),
                        new Undo(step.undo().step().filter(undo -> keepsUndo.test(step)), NO_ROLLBACK),
                        step.why(),
                        step.expected(),
                        step.limit()))
                .toList();
    }
}
