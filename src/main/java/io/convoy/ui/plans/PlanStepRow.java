package io.convoy.ui.plans;

import io.convoy.plan.form.InlineMarkup;
import io.convoy.plan.form.PlanDocument.StepText;
import io.convoy.plan.review.PlanComment;
import io.quarkus.qute.RawString;
import java.time.Duration;
import java.util.List;

/**
 * One step on the review page.
 *
 * @param approved whether the step is unchanged from the approved revision
 */
record PlanStepRow(StepText text, boolean approved, List<PlanComment> comments) {

    public String id() {
        return text.id().value();
    }

    public String title() {
        return text.planned().title();
    }

    public RawString result() {
        return toHtml(text.result());
    }

    public RawString why() {
        return toHtml(text.planned().why());
    }

    public String command() {
        return text.command().orElse("");
    }

    /** Returns HTML that describes the state after this step is rolled back, or explains why the step has no undo. */
    public RawString undo() {
        return toHtml(text.undoResult().map(state -> state + " ").orElse("") + text.undoNote());
    }

    public boolean canBeUndone() {
        return text.undoResult().isPresent();
    }

    public Duration expected() {
        return text.planned().expected();
    }

    static RawString toHtml(String markedText) {
        return new RawString(InlineMarkup.toHtml(markedText));
    }
}
