package io.convoy.migration.evidence;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.convoy.common.base.Digest;
import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.migration.execution.notes.Leftover;
import io.convoy.migration.execution.notes.Measurement;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.StepOverride;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.store.Amendment;
import io.convoy.migration.execution.store.RunReport;
import io.convoy.migration.execution.store.RunReport.StepReport;
import io.convoy.migration.plan.document.PlanDocument;
import io.convoy.migration.plan.document.PlanDocument.StepText;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepTrait.Flag;
import io.convoy.migration.plan.review.Approval;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The report, for customers and auditors, of what a run has verified about its cluster. It contains nothing that
 * changes after the run has ended, so the same run always serialises to the same bytes.
 *
 * @param outcome the run's state, for example {@code SUCCEEDED}
 * @param ended empty while the run is in progress
 * @param approvals the approvals of the executed plan, oldest first
 * @param decisions the operators' decisions during the run, oldest first
 * @param measurements the values read from the cluster, oldest first; the JSON omits an empty list, so that the digests
 *     of reports from before this field existed stay the same
 * @param losses the possible data losses that operators have explicitly accepted; omitted if empty
 * @param left what an abandoned run leaves for the operator to handle; omitted if empty
 */
public record Evidence(
        String cluster,
        String fleet,
        RunId run,
        String wave,
        String outcome,
        Instant began,
        Optional<Instant> ended,
        PlanReference plan,
        List<OperatorDecision> approvals,
        List<StepEvidence> steps,
        List<OperatorDecision> decisions,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Measurement> measurements,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<OperatorDecision> losses,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Leftover> left) {

    /** The status of a step or undo that an operator has marked as done by hand. */
    static final String OVERRIDDEN = "OVERRIDDEN";

    /** Identifies the plan that was executed. */
    public record PlanReference(int revision, String digest, String strategy, String summary) {}

    /**
     * An operator's decision.
     *
     * @param by the operator's name
     * @param what the action that was taken
     * @param comment the operator's comment, which may be empty
     */
    public record OperatorDecision(Instant at, String by, String what, String comment) {}

    /**
     * The report's entry for one step.
     *
     * @param claim a sentence that describes the state that the step established, with code in backticks
     * @param check whether the step only verified something and changed nothing
     * @param status the step's status, for example {@code DONE}
     * @param at when the last attempt ended
     * @param took the time from the start of the first attempt to the end of the last
     * @param attempts the number of attempts
     * @param seen the observations that the step's handler reported
     */
    public record StepEvidence(
            StepId id,
            String phase,
            String title,
            String claim,
            boolean check,
            String status,
            Optional<Instant> at,
            Duration took,
            int attempts,
            List<String> seen) {

        public StepEvidence {
            seen = List.copyOf(seen);
        }
    }

    public Evidence {
        approvals = List.copyOf(approvals);
        steps = List.copyOf(steps);
        decisions = List.copyOf(decisions);
        measurements = List.copyOf(measurements);
        losses = List.copyOf(losses);
        left = List.copyOf(left);
    }

    static Evidence of(
            RunReport report,
            PlanDocument document,
            List<Approval> approvals,
            List<Amendment> amendments,
            List<OperatorDecision> decisions,
            RunNotes notes) {
        Run run = report.run();
        Digest startDigest = amendments.stream()
                .findFirst()
                .map(first -> first.proposal().basePlan())
                .orElse(run.planDigest());
        Map<StepId, StepText> stepTexts = document.chapters().stream()
                .flatMap(chapter -> chapter.groups().stream())
                .flatMap(group -> group.steps().stream())
                .collect(Collectors.toMap(StepText::id, Function.identity()));
        return new Evidence(
                run.cluster().value(),
                document.plan().fleet(),
                run.id(),
                run.wave(),
                run.state().word(),
                run.createdAt(),
                run.state().isFinal() ? Optional.of(run.changedAt()) : Optional.empty(),
                new PlanReference(
                        run.planRevision(),
                        startDigest.value(),
                        document.plan().strategy(),
                        document.plan().summary()),
                approvals.stream()
                        .filter(approval -> approval.digest().equals(startDigest)
                                && !approval.at().isAfter(run.createdAt()))
                        .map(approval -> new OperatorDecision(
                                approval.at(), approval.by().name(), "approved", approval.comment()))
                        .toList(),
                report.steps().stream()
                        .filter(step -> !step.attempts().isEmpty())
                        .map(step -> toStepEvidence(
                                step,
                                Optional.ofNullable(stepTexts.get(step.planned().id())),
                                notes))
                        .toList(),
                decisions,
                Stream.of(notes.listMeasurements(), TroubleTables.listIn(notes), AmendmentTables.of(amendments))
                        .flatMap(List::stream)
                        .sorted(Comparator.comparing(Measurement::at))
                        .toList(),
                Waiver.listIn(notes).stream()
                        .filter(waiver -> waiver.objection().isLoss())
                        .map(waiver -> new OperatorDecision(
                                waiver.at(),
                                waiver.by(),
                                waiver.objection().name() + ": "
                                        + waiver.objection().detail(),
                                waiver.reason()))
                        .toList(),
                Leftover.listIn(notes));
    }

    private static StepEvidence toStepEvidence(StepReport step, Optional<StepText> stepText, RunNotes notes) {
        List<Attempt> attempts = step.attempts();
        Attempt lastAttempt = attempts.get(attempts.size() - 1);
        List<Attempt> attemptsInDirection = attempts.stream()
                .filter(attempt -> attempt.direction() == lastAttempt.direction())
                .toList();
        boolean isOverridden = StepOverride.find(
                        notes, lastAttempt.step(), lastAttempt.direction().name())
                .filter(StepOverride::applied)
                .isPresent();
        return new StepEvidence(
                step.planned().id(),
                step.planned().phase(),
                step.planned().title(),
                stepText.filter(text -> !isOverridden)
                        .flatMap(text -> lastAttempt.direction() == Direction.BACK
                                ? text.undoResult()
                                : Optional.of(text.result()))
                        .map(claim -> lastAttempt
                                .direction()
                                .selectStep(step.planned())
                                .flatMap(executed -> TroubleTables.findWeakerClaim(executed, notes))
                                .orElse(claim))
                        .orElse(""),
                isCheck(step.planned().apply()),
                isOverridden ? OVERRIDDEN : step.status().name(),
                lastAttempt.endedAt(),
                lastAttempt
                        .endedAt()
                        .map(end -> Duration.between(attemptsInDirection.get(0).startedAt(), end))
                        .orElse(Duration.ZERO),
                attemptsInDirection.size(),
                lastAttempt.notes());
    }

    private static boolean isCheck(Step step) {
        return step.traits().has(Flag.VERIFIES);
    }

    /** Returns the verification steps that have passed. */
    public List<StepEvidence> checks() {
        return steps.stream()
                .filter(step -> step.check() && step.status().equals("DONE"))
                .toList();
    }

    public boolean isFinal() {
        return ended.isPresent();
    }

    /** The JSON form has no field for this, because that would change the recorded digests of past runs. */
    @JsonIgnore
    public boolean isRehearsal() {
        return plan.strategy().equals("pretend");
    }

    public boolean hasMoved() {
        return outcome.equals("SUCCEEDED");
    }

    public Duration took() {
        return ended.map(end -> Duration.between(began, end)).orElse(Duration.ZERO);
    }
}
