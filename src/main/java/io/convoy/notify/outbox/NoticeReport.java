package io.convoy.notify.outbox;

import java.time.Instant;
import java.util.Optional;

/**
 * A notice and what became of it.
 *
 * @param to the e-mail address, or the recipient that had none; empty for the other channels
 * @param path the console page to which the notice links
 * @param messageId the id of the message that carries it; empty until the first attempt
 * @param reason why it has not been sent
 */
public record NoticeReport(
        long number,
        String route,
        String to,
        String event,
        String title,
        String path,
        Instant at,
        NoticeState state,
        Optional<String> messageId,
        int attempts,
        String reason,
        Optional<Instant> sentAt) {}
