package io.convoy.plan.form;

import io.convoy.base.DurationText;
import io.convoy.plan.form.PlanDocument.Alike;
import io.convoy.plan.form.PlanDocument.StepText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Renders the steps of one plan phase as Markdown. In a large group of similar steps, the first is shown in full and
 * each of the others on one line.
 */
final class StepChapter {

    private StepChapter() {}

    /** Returns the steps as Markdown paragraphs. */
    static List<String> of(List<Alike> groups) {
        List<String> paragraphs = new ArrayList<>();
        String whyBefore = "";
        for (Alike alike : groups) {
            for (StepText step : alike.whole()) {
                String why = step.planned().why();
                paragraphs.add("**`" + step.id() + "` " + step.planned().title() + "**");
                paragraphs.add(told(step, why.equals(whyBefore) ? "as for the previous step." : why));
                whyBefore = why;
            }
            if (!alike.folded().isEmpty()) {
                paragraphs.add(folded(alike.folded()));
            }
        }
        return paragraphs;
    }

    private static String told(StepText step, String why) {
        List<String> lines = new ArrayList<>(List.of("- Result: " + step.result(), "- Why: " + why));
        step.command().ifPresent(command -> lines.add("- By hand: `" + command + "`"));
        lines.add("- Takes: about " + DurationText.format(step.planned().expected()) + "; needs attention after "
                + DurationText.format(step.planned().limit()) + ".");
        lines.add("- Undo: " + step.undone().orElse("none.") + " " + step.undoNote());
        return String.join("\n", lines);
    }

    private static String folded(List<StepText> steps) {
        return "And " + steps.size() + " more like it, for the same reason:\n\n"
                + steps.stream()
                        .map(step -> "- `" + step.id() + "` " + step.result() + command(step) + " About "
                                + DurationText.format(step.planned().expected()) + ".")
                        .collect(Collectors.joining("\n"));
    }

    private static String command(StepText step) {
        return step.planned().apply().asksPerson()
                ? ""
                : step.command().map(command -> " `" + command + "`").orElse("");
    }
}
