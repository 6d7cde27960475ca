package io.convoy.migration.execution.applications;

import io.convoy.common.base.StepId;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The run note with an application's position in its latest cutover step. Only polls write it.
 *
 * @param since when the application entered its state
 * @param questionCount how many questions the run has asked the application
 * @param detail what Convoy observes or waits for, or the evidence
 * @param goBackRefusal why the application cannot go back now; empty if it can
 */
public record ApplicationStatus(
        String application,
        String step,
        RunState.Direction direction,
        State state,
        Instant since,
        int questionCount,
        Optional<ApplicationQuestion> question,
        String detail,
        Optional<String> goBackRefusal) {

    private static final NoteKey<ApplicationStatus> KEY = new NoteKey<>("application/status", ApplicationStatus.class);

    /** Who must act next. */
    @Schema(name = "State")
    public enum State {
        /** The application waits for Convoy or for another application. */
        WAITING,
        ASKED,
        /** The answer is there, but the cluster does not show the result yet. */
        ANSWERED,
        PROVEN,
        /** The application is done without a proof, which was waived or is impossible. */
        ACCEPTED;

        public boolean isDone() {
            return this == PROVEN || this == ACCEPTED;
        }
    }

    public static Optional<ApplicationStatus> find(RunNotes notes, String application) {
        return notes.find(KEY.child(application));
    }

    public static List<ApplicationStatus> listAll(RunNotes notes) {
        return notes.findAll(KEY);
    }

    static List<ApplicationStatus> listOfStep(StepContext context) {
        return listAll(context.notes()).stream()
                .filter(status -> status.isAt(context.step(), context.direction()))
                .toList();
    }

    /** Makes the step ask its applications anew. No earlier answer or proof counts for the next question. */
    public static void withdrawQuestions(RunNotes notes, StepId step, Instant now) {
        listAll(notes).stream()
                .filter(status -> status.isAt(step, RunState.Direction.FORWARD) && status.question.isPresent())
                .forEach(status -> status.withQuestion(Optional.empty())
                        .withDetail("The downtime was cancelled")
                        .withState(State.WAITING, now)
                        .saveTo(notes));
    }

    void saveTo(RunNotes notes) {
        notes.put(KEY.child(application), this);
    }

    public boolean isAt(StepId otherStep, RunState.Direction otherDirection) {
        return step.equals(otherStep.value()) && direction == otherDirection;
    }

    public Optional<ApplicationQuestion> findOpenQuestion() {
        return question.filter(asked -> state == State.ASKED);
    }

    ApplicationStatus withState(State next, Instant now) {
        return new ApplicationStatus(
                application,
                step,
                direction,
                next,
                next == state ? since : now,
                questionCount,
                question,
                detail,
                goBackRefusal);
    }

    ApplicationStatus withQuestion(Optional<ApplicationQuestion> next) {
        return new ApplicationStatus(
                application,
                step,
                direction,
                state,
                since,
                next.map(ApplicationQuestion::number).orElse(questionCount),
                next,
                detail,
                goBackRefusal);
    }

    ApplicationStatus withDetail(String next) {
        return new ApplicationStatus(
                application, step, direction, state, since, questionCount, question, next, goBackRefusal);
    }

    ApplicationStatus withGoBackRefusal(Optional<String> next) {
        return new ApplicationStatus(application, step, direction, state, since, questionCount, question, detail, next);
    }

    /** Returns the details that all audit entries about an application have, with further ones. */
    public Map<String, Object> toAuditDetails(Map<String, ?> further) {
        Map<String, Object> details = new TreeMap<>(further);
        details.putAll(Map.of(
                "application", application, "step", step, "direction", direction.name(), "question", questionCount));
        return details;
    }
}
