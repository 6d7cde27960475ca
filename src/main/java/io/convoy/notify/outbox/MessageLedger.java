package io.convoy.notify.outbox;

import io.convoy.hooks.delivery.HooksConfig;
import io.convoy.hooks.delivery.WebhookAnswer;
import io.convoy.hooks.subscriptions.RedeliveryPolicy;
import io.convoy.notify.model.BatchWindow;
import io.convoy.notify.model.Message;
import io.convoy.notify.model.Notice;
import io.convoy.notify.model.NotificationChannel;
import io.convoy.notify.model.Route;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.config.Config;

/**
 * Combines waiting notices into messages and tracks their delivery. One transaction claims a message: it stores the
 * message's id with its notices, and leases it to the sender. A second transaction records the result. If the sender
 * dies in between, the lease expires and the same message is sent again.
 */
@ApplicationScoped
class MessageLedger {

    private static final Duration RETENTION = Duration.ofDays(30);
    private static final int MAX_NOTICES_PER_MESSAGE = 2500;

    private final RouteStore routes;
    private final NoticeStore notices;
    private final BatchWindow digestWindow;

    /** How long a claim on a message lasts: 1.5 times the longer of the mail and webhook timeouts. */
    private final Duration lease;

    MessageLedger(
            RouteStore routes,
            NoticeStore notices,
            NotificationsConfig config,
            HooksConfig hooks,
            Config serverConfig) {
        this.routes = routes;
        this.notices = notices;
        this.digestWindow = new BatchWindow(config.digestQuiet(), config.digestLimit());
        Duration mailTimeout = serverConfig.getValue("quarkus.mailer.timeout", Duration.class);
        this.lease = Collections.max(List.of(mailTimeout, hooks.webhookTimeout()))
                .multipliedBy(3)
                .dividedBy(2);
    }

    /** The exclusive right to make one attempt at sending a message. */
    record Claim(Destination destination, Message message, int attempt) {}

    @Transactional(TxType.REQUIRES_NEW)
    List<Destination> listDueDestinations(Instant now) {
        return notices.summarizeQueues().stream()
                .filter(queue -> queue.dueAt()
                        .map(dueAt -> !dueAt.isAfter(now))
                        .orElseGet(() -> windowOf(queue.urgent()).isDue(queue.oldest(), queue.newest(), now)))
                .map(NoticeStore.QueueSummary::destination)
                .distinct()
                .toList();
    }

    /**
     * Claims the destination's next message, if it is due. A message whose delivery was already attempted is retried
     * before any new one is formed.
     */
    @Transactional(TxType.REQUIRES_NEW)
    Optional<Claim> claimNextMessage(Destination destination, Instant now) {
        return routes.findAndLock(destination.route()).map(RouteRow::toRoute).flatMap(route -> {
            List<NoticeRow> rows = selectDue(route, notices.listWaiting(destination), now);
            return rows.isEmpty() ? Optional.empty() : Optional.of(claim(route, destination, rows, now));
        });
    }

    private List<NoticeRow> selectDue(Route route, List<NoticeRow> waiting, Instant now) {
        List<NoticeRow> attempted =
                waiting.stream().filter(row -> row.message != null).toList();
        if (!attempted.isEmpty()) {
            return now.isBefore(Objects.requireNonNull(attempted.get(0).dueAt)) ? List.of() : attempted;
        }
        if (route.channel() == NotificationChannel.PAGERDUTY) {
            return waiting.stream().limit(1).toList();
        }
        for (boolean urgent : List.of(true, false)) {
            List<NoticeRow> batch =
                    waiting.stream().filter(row -> row.urgent == urgent).toList();
            if (!batch.isEmpty()
                    && windowOf(urgent).isDue(batch.get(0).createdAt, batch.get(batch.size() - 1).createdAt, now)) {
                return batch.stream().limit(MAX_NOTICES_PER_MESSAGE).toList();
            }
        }
        return List.of();
    }

    private BatchWindow windowOf(boolean urgent) {
        return urgent ? BatchWindow.URGENT : digestWindow;
    }

    private Claim claim(Route route, Destination destination, List<NoticeRow> rows, Instant now) {
        String id = Objects.requireNonNullElseGet(
                rows.get(0).message, () -> UUID.randomUUID().toString());
        int attempt = rows.get(0).attempts + 1;
        for (NoticeRow row : rows) {
            row.message = id;
            row.attempts = attempt;
            row.dueAt = now.plus(lease);
        }
        List<Notice> content = rows.stream().map(NoticeRow::toNotice).toList();
        return new Claim(destination, new Message(id, route, destination.address(), content), attempt);
    }

    /** Records an attempt's result, unless another sender has claimed the message since. */
    @Transactional(TxType.REQUIRES_NEW)
    void settleClaim(Claim claim, WebhookAnswer answer, Instant now) {
        routes.findAndLock(claim.destination().route());
        for (NoticeRow row : notices.listWaiting(claim.destination())) {
            if (!claim.message().id().equals(row.message) || row.attempts != claim.attempt()) {
                continue;
            }
            if (answer instanceof WebhookAnswer.Agreed) {
                row.state = NoticeState.SENT;
                row.sentAt = now;
                row.reason = "";
            } else {
                row.reason = RedeliveryPolicy.describeFailure(answer);
                row.dueAt = now.plus(RedeliveryPolicy.delayAfter(claim.attempt(), answer));
            }
        }
    }

    @Transactional
    void deleteOldNotices(Instant now) {
        notices.deleteFinishedBefore(now.minus(RETENTION));
    }
}
