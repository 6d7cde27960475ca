package io.convoy.migration.plan.model;

import io.convoy.common.base.StepId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A plan step that has not been numbered yet.
 *
 * @param phase the name of the plan phase that the step belongs to
 * @param slug the step's id without the number, for example {@code replicate-orders}
 * @param apply the step to execute
 * @param why what would go wrong without the step, or in another order
 * @param expected the expected duration
 * @param limit the duration after which the step needs an operator's attention
 */
public record StepDraft(
        String phase, String slug, String title, Step apply, Undo undo, String why, Duration expected, Duration limit) {

    private static final int NUMBER_INCREMENT = 10;
    private static final int MIN_DIGITS = 3;
    private static final Duration MIN_LIMIT = Duration.ofMinutes(15);
    private static final int LIMIT_FACTOR = 4;

    /** Creates a draft whose time limit is derived from the expected duration. */
    public static StepDraft of(String phase, String slug, String title, Step apply, Duration expected) {
        return new StepDraft(phase, slug, title, apply, Undo.none(""), "", expected, defaultLimit(expected));
    }

    public StepDraft named(String newSlug, String newTitle) {
        return new StepDraft(phase, newSlug, newTitle, apply, undo, why, expected, limit);
    }

    public StepDraft withTitle(String newTitle) {
        return named(slug, newTitle);
    }

    public StepDraft inPhase(String newPhase) {
        return new StepDraft(newPhase, slug, title, apply, undo, why, expected, limit);
    }

    public StepDraft withReason(String reason) {
        return new StepDraft(phase, slug, title, apply, undo, reason, expected, limit);
    }

    public StepDraft undoneBy(Step step, String effect) {
        return new StepDraft(phase, slug, title, apply, Undo.by(step, effect), why, expected, limit);
    }

    public StepDraft notUndone(String reason) {
        return new StepDraft(phase, slug, title, apply, Undo.none(reason), why, expected, limit);
    }

    /** Changes both the step and its undo. */
    public StepDraft mapActions(UnaryOperator<Step> change) {
        return new StepDraft(
                phase,
                slug,
                title,
                change.apply(apply),
                new Undo(undo.step().map(change), undo.why()),
                why,
                expected,
                limit);
    }

    public StepDraft withTimeLimit(Duration newLimit) {
        return new StepDraft(phase, slug, title, apply, undo, why, expected, newLimit);
    }

    /**
     * Turns the drafts into plan steps with ids such as {@code 010-replicate-orders}, numbered in the given order in
     * increments of ten. If the name after the number repeats, it gets a counter as a suffix.
     */
    public static List<PlannedStep> assignIds(List<StepDraft> drafts) {
        int digits = Math.max(
                MIN_DIGITS, String.valueOf(drafts.size() * NUMBER_INCREMENT).length());
        List<PlannedStep> steps = new ArrayList<>();
        Map<String, Integer> occurrences = new HashMap<>();
        for (StepDraft draft : drafts) {
            int occurrence = occurrences.merge(draft.slug, 1, Integer::sum);
            String uniqueSlug = occurrence == 1 ? draft.slug : draft.slug + "-" + occurrence;
            steps.add(draft.toPlannedStep(draft.phase, (steps.size() + 1) * NUMBER_INCREMENT, digits, uniqueSlug));
        }
        return steps;
    }

    static List<PlannedStep> assignIdsBefore(PlannedStep successor, List<StepDraft> drafts) {
        String number = successor.id().value().split("-", 2)[0];
        List<PlannedStep> steps = new ArrayList<>();
        for (StepDraft draft : drafts) {
            steps.add(draft.toPlannedStep(
                    successor.phase(),
                    Integer.parseInt(number) - NUMBER_INCREMENT / 2 + steps.size(),
                    number.length(),
                    draft.slug));
        }
        return steps;
    }

    /**
     * Returns the time after which a step needs an operator's attention: four times its expected duration, but at least
     * enough to restart a node.
     */
    public static Duration defaultLimit(Duration expected) {
        Duration scaled = expected.multipliedBy(LIMIT_FACTOR);
        return scaled.compareTo(MIN_LIMIT) < 0 ? MIN_LIMIT : scaled;
    }

    private PlannedStep toPlannedStep(String stepPhase, int number, int digits, String uniqueSlug) {
        String safeSlug = uniqueSlug.replaceAll("[^A-Za-z0-9._-]", "-");
        StepId id = new StepId(("%0" + digits + "d-%s").formatted(number, safeSlug));
        return new PlannedStep(id, stepPhase, title, apply, undo, why, expected, limit);
    }
}
