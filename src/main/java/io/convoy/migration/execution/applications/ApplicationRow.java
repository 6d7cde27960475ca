package io.convoy.migration.execution.applications;

import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Run;
import java.time.Instant;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * One application on a run's board.
 *
 * @param question the latest question; empty while the application waits
 * @param webhook the webhook's latest reply to the open question
 * @param goBackRefusal why the application cannot go back now; empty if it can
 */
public record ApplicationRow(
        String run,
        String cluster,
        String application,
        String step,
        ApplicationStatus.State state,
        Instant since,
        Optional<ApplicationQuestion> question,
        String detail,
        Optional<String> webhook,
        Optional<String> goBackRefusal,
        boolean rehearsal) {

    /** Why a run does not poll the step of an application now. Its question is then withdrawn, because no proof protects it. */
    public enum Interruption {
        STEP_LEFT("The run has left this step"),
        GATE_CLOSED(
                "The cutover is interrupted. Move no client until Convoy asks again. If yours are down or failing, ask an operator to repair the run or roll it back");

        private final String text;

        Interruption(String text) {
            this.text = text;
        }
    }

    public ApplicationRow redact(UnaryOperator<String> redactor) {
        return new ApplicationRow(
                run,
                cluster,
                application,
                step,
                state,
                since,
                question,
                redactor.apply(detail),
                webhook,
                goBackRefusal,
                rehearsal);
    }

    /** Builds the row, including the answers that no poll has seen yet. */
    public static ApplicationRow of(
            Run run,
            ApplicationStatus stored,
            RunNotes notes,
            Optional<Interruption> interruption,
            boolean isRehearsal) {
        ApplicationStatus status = stored;
        Optional<ApplicationAnswer> answer = ApplicationAnswer.find(notes, stored, ApplicationAnswer.Kind.DONE);
        if (answer.isPresent() && stored.findOpenQuestion().isPresent()) {
            status = status.withState(
                            ApplicationStatus.State.ANSWERED, answer.get().at())
                    .withQuestion(stored.question()
                            .map(question ->
                                    question.update(question.text(), answer.map(ApplicationAnswer::describe))));
        }
        Optional<ApplicationAnswer> goBack = ApplicationAnswer.find(notes, stored, ApplicationAnswer.Kind.GO_BACK);
        if (goBack.isPresent()) {
            String text = goBack.get().by() + " has asked to go back";
            status = status.withState(
                            ApplicationStatus.State.WAITING, goBack.get().at())
                    .withDetail(
                            stored.state() == ApplicationStatus.State.WAITING ? text + ". " + stored.detail() : text)
                    .withGoBackRefusal(Optional.of(text));
        }
        if (interruption.isPresent() && !status.state().isDone()) {
            status = status.withState(ApplicationStatus.State.WAITING, status.since())
                    .withDetail(interruption.get().text);
        }
        return new ApplicationRow(
                run.id().toString(),
                run.cluster().value(),
                status.application(),
                status.step(),
                status.state(),
                status.since(),
                status.state() == ApplicationStatus.State.WAITING ? Optional.empty() : status.question(),
                status.detail(),
                WebhookProgress.find(notes, status).map(WebhookProgress::result),
                interruption.map(reason -> reason.text).or(status::goBackRefusal),
                isRehearsal);
    }
}
