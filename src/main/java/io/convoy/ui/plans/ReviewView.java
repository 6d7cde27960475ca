package io.convoy.ui.plans;

import io.convoy.base.StepId;
import io.convoy.plan.form.PlanDocument;
import io.convoy.plan.form.PlanDocument.StepGroup;
import io.convoy.plan.form.PlanDocument.StepText;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.Overview;
import io.convoy.plan.review.Approval;
import io.convoy.plan.review.PlanComment;
import io.convoy.plan.review.PlanDifference;
import io.convoy.plan.review.PlanReview;
import io.quarkus.qute.RawString;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A plan revision with its comments and approval, prepared for the review page. */
final class ReviewView {

    private final PlanReview review;
    private final Set<StepId> approvedSteps;

    ReviewView(PlanReview review) {
        this.review = review;
        this.approvedSteps = review.approvedSteps();
    }

    /** One phase of the plan. */
    record PhaseSection(int number, String heading, Duration expected, List<SimilarSteps> groups) {}

    /**
     * A group of similar steps.
     *
     * @param detailed the first steps, which are shown in full
     * @param summarised the remaining steps, which are shown as one line each
     */
    record SimilarSteps(List<PlanStepRow> detailed, List<PlanStepRow> summarised) {}

    /**
     * A step that differs from the approved revision.
     *
     * @param kind {@code added}, {@code removed} or {@code changed}
     * @param what the step's id and title
     * @param fields one line per changed field, with its old and new value
     */
    record StepChange(String kind, String what, List<String> fields) {}

    public String cluster() {
        return review.revision().cluster().value();
    }

    public int revision() {
        return review.revision().revision();
    }

    public String digest() {
        return review.document().digest().value();
    }

    public ChangePlan plan() {
        return review.document().plan();
    }

    public RawString summary() {
        return PlanStepRow.toHtml(plan().summary());
    }

    /** Returns who created this revision. */
    public String by() {
        return review.revision().createdBy().name();
    }

    /** Returns when this revision was created. */
    public java.time.Instant at() {
        return review.revision().createdAt();
    }

    /** Returns the expected duration of the whole plan. */
    public Duration expected() {
        return plan().expected();
    }

    public Duration expectedOperatorWait() {
        return review.document().expectedOperatorWait();
    }

    public int steps() {
        return plan().steps().size();
    }

    public String pointOfNoReturn() {
        return plan().pointOfNoReturn().map(StepId::value).orElse("");
    }

    public boolean isBlocked() {
        return plan().isBlocked();
    }

    public boolean isApproved() {
        return review.isApproved();
    }

    public @Nullable Approval approval() {
        return review.approval().orElse(null);
    }

    /** Returns the unresolved comments, which prevent an approval. */
    public List<PlanComment> open() {
        return review.openComments();
    }

    /** Returns the comments on the plan as a whole. */
    public List<PlanComment> comments() {
        return review.findCommentsOn(Optional.empty());
    }

    /** Returns the cluster's datacenters before, during and after the migration. */
    public List<TopologyStage> stages() {
        return plan().overview().map(TopologyStage::of).orElse(List.of());
    }

    /** Returns the keyspaces or topics, largest first. */
    public List<Overview.Share> contents() {
        return plan().overview().map(Overview::data).orElse(List.of());
    }

    /** Returns the plan's phases, each of which is one chapter of the page. */
    public List<PhaseSection> chapters() {
        return review.document().chapters().stream().map(this::toPhaseSection).toList();
    }

    private PhaseSection toPhaseSection(PlanDocument.Chapter chapter) {
        return new PhaseSection(
                chapter.phase().number(),
                chapter.phase().heading(),
                chapter.phase().expected(),
                chapter.groups().stream().map(this::toSimilarSteps).toList());
    }

    private SimilarSteps toSimilarSteps(StepGroup group) {
        return new SimilarSteps(toStepRows(group.detailedSteps()), toStepRows(group.summarisedSteps()));
    }

    private List<PlanStepRow> toStepRows(List<StepText> steps) {
        return steps.stream()
                .map(step -> new PlanStepRow(
                        step, approvedSteps.contains(step.id()), review.findCommentsOn(Optional.of(step.id()))))
                .toList();
    }

    public List<PlanStepRow> rollback() {
        return toStepRows(review.document().rollback());
    }

    public List<RawString> clientImpacts() {
        return review.document().clientImpacts().stream()
                .map(PlanStepRow::toHtml)
                .toList();
    }

    public List<RawString> residualRisks() {
        return review.document().residualRisks().stream()
                .map(PlanStepRow::toHtml)
                .toList();
    }

    public List<StepChange> changes() {
        return review.difference().stream()
                .flatMap(difference -> difference.steps().stream())
                .map(change -> new StepChange(
                        change.kind().name().toLowerCase(Locale.ROOT),
                        change.id() + " " + change.title(),
                        change.fields().stream()
                                .map(ReviewView::describeFieldChange)
                                .toList()))
                .toList();
    }

    private static String describeFieldChange(PlanDifference.FieldChange field) {
        return field.pointer() + ": " + field.oldValue().orElse("absent") + " → "
                + field.newValue().orElse("gone");
    }

    /**
     * Describes the cluster properties that the plan relies on and whose values differ between the approved revision
     * and this one.
     */
    public List<String> facts() {
        return review.difference().stream()
                .flatMap(difference -> difference.facts().stream())
                .map(Object::toString)
                .toList();
    }
}
