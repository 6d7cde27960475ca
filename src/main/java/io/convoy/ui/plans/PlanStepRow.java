package io.convoy.ui.plans;

import io.convoy.plan.form.InlineMarkup;
import io.convoy.plan.form.PlanDocument.StepText;
import io.convoy.plan.review.PlanComment;
import io.quarkus.qute.RawString;
import java.time.Duration;
import java.util.List;

/**
 * One step of a migration plan on the review page.
 *
 * @param text the step with its descriptions for reviewers
 * @param approved whether the step is unchanged from the approved revision
 */
record PlanStepRow(StepText text, boolean approved, List<PlanComment> comments) {

    public String id() {
        return text.id().value();
    }

    public String title() {
        return text.planned().title();
    }

    /** Returns HTML that describes the state of the cluster after the step. */
    public RawString result() {
        return toHtml(text.result());
    }

    /** Returns HTML that explains what would go wrong without the step, or in another order. */
    public RawString why() {
        return toHtml(text.planned().why());
    }

    /** Returns the equivalent manual command, or an empty string if there is none. */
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
