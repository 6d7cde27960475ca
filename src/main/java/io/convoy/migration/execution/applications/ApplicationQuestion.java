package io.convoy.migration.execution.applications;

import io.convoy.migration.plan.model.ClientGate;
import java.time.Instant;
import java.util.Optional;

/**
 * What an application's owner or webhook is asked to do.
 *
 * @param number counts the application's questions in the run, from 1
 * @param key the handler's name for the question
 * @param answer the comment and the author of the answer, once a poll has seen it
 */
public record ApplicationQuestion(
        int number,
        String key,
        ClientGate.Action action,
        String text,
        Instant askedAt,
        boolean callsWebhook,
        Optional<String> answer) {

    public String firstSentence() {
        return text.replaceFirst("(?s)\\. .*", ".");
    }

    ApplicationQuestion update(String newText, Optional<String> newAnswer) {
        return new ApplicationQuestion(number, key, action, newText, askedAt, callsWebhook, answer.or(() -> newAnswer));
    }
}
