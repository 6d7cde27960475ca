package io.convoy.plan.model;

import io.convoy.base.StepId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A plan step that has not been numbered yet.
 *
 * @param slug the step's id without the number, for example {@code replicate-orders}
 * @param why what would go wrong without the step, or in another order
 * @param limit the duration after which the step needs an operator's attention
 */
public record StepDraft(
        String phase, String word, String title, Step apply, Undo undo, String why, Duration expected, Duration limit) {

    private static final int STRIDE = 10;
    private static final int FEWEST_DIGITS = 3;
    private static final Duration SHORTEST_LIMIT = Duration.ofMinutes(15);
    private static final int PATIENCE = 4;

    /** Creates a draft whose time limit is derived from the expected duration. */
    public static StepDraft of(String phase, String word, String title, Step apply, Duration expected) {
        return new StepDraft(phase, word, title, apply, Undo.none(""), "", expected, limit(expected));
    }

    public StepDraft because(String reason) {
        return new StepDraft(phase, word, title, apply, undo, reason, expected, limit);
    }

    public StepDraft undoneBy(Step step, String effect) {
        return new StepDraft(phase, word, title, apply, Undo.by(step, effect), why, expected, limit);
    }

    public StepDraft notUndone(String reason) {
        return new StepDraft(phase, word, title, apply, Undo.none(reason), why, expected, limit);
    }

    public StepDraft within(Duration longest) {
        return new StepDraft(phase, word, title, apply, undo, why, expected, longest);
    }

    /** Numbers the drafts in the given order, in increments of ten. A repeated slug gets a counter as a suffix. */
    public static List<PlannedStep> numbered(List<StepDraft> drafts) {
        int digits =
                Math.max(FEWEST_DIGITS, String.valueOf(drafts.size() * STRIDE).length());
        List<PlannedStep> steps = new ArrayList<>();
        Map<String, Integer> times = new HashMap<>();
        for (StepDraft draft : drafts) {
            int time = times.merge(draft.word, 1, Integer::sum);
            String once = time == 1 ? draft.word : draft.word + "-" + time;
            steps.add(draft.numbered((steps.size() + 1) * STRIDE, digits, once));
        }
        return steps;
    }

    /**
     * Returns the time after which a step needs an operator's attention: four times its expected duration, but at least
     * enough to restart a node.
     */
    public static Duration limit(Duration expected) {
        Duration patient = expected.multipliedBy(PATIENCE);
        return patient.compareTo(SHORTEST_LIMIT) < 0 ? SHORTEST_LIMIT : patient;
    }

    private PlannedStep numbered(int number, int digits, String once) {
        String safe = once.replaceAll("[^A-Za-z0-9._-]", "-");
        StepId id = new StepId(("%0" + digits + "d-%s").formatted(number, safe));
        return new PlannedStep(id, phase, title, apply, undo, why, expected, limit);
    }
}
