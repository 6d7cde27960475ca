package io.convoy.migration.execution.applications;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.webhook.delivery.WebhookAnswer;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The run note with the latest reply of an application's webhook. It omits the reply's text, which only administrators may read.
 *
 * @param failures the consecutive calls without a usable reply
 * @param nextCall empty if the webhook has decided
 */
public record WebhookProgress(int question, int failures, Optional<Instant> nextCall, String result) {

    private static final NoteKey<WebhookProgress> KEY = new NoteKey<>("application/webhook", WebhookProgress.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(10);
    private static final int FAILURES_UNTIL_REPORTED = 5;

    /** Finds the reply to the application's open question. */
    public static Optional<WebhookProgress> find(RunNotes notes, ApplicationStatus status) {
        return status.findOpenQuestion().flatMap(open -> notes.find(KEY.child(status.application()))
                .filter(progress -> progress.question == open.number()));
    }

    void saveTo(RunNotes notes, String application) {
        notes.put(KEY.child(application), this);
    }

    WebhookProgress after(WebhookAnswer answer, Instant now) {
        if (answer instanceof WebhookAnswer.Agreed agreed) {
            return new WebhookProgress(question, 0, Optional.empty(), "The webhook agreed (" + agreed.status() + ")");
        }
        if (answer instanceof WebhookAnswer.NotYet notYet) {
            return new WebhookProgress(
                    question,
                    0,
                    Optional.of(now.plus(notYet.retryAfter().orElse(RETRY_DELAY))),
                    "The webhook says not yet (" + notYet.status() + ")");
        }
        if (answer instanceof WebhookAnswer.Refused refused) {
            return new WebhookProgress(
                    question,
                    0,
                    Optional.empty(),
                    "The webhook refused (" + refused.status() + "), so the owner must answer");
        }
        Duration backoff = RETRY_DELAY.multipliedBy(1L << Math.min(failures, FAILURES_UNTIL_REPORTED));
        return new WebhookProgress(
                question,
                failures + 1,
                Optional.of(now.plus(backoff)),
                "The webhook is called again: " + ((WebhookAnswer.Failed) answer).reason());
    }

    boolean needsOwner() {
        return nextCall.isEmpty() || failures >= FAILURES_UNTIL_REPORTED;
    }
}
