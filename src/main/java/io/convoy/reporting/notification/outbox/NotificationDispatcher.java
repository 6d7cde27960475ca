package io.convoy.reporting.notification.outbox;

import io.convoy.common.database.DatabaseClock;
import io.convoy.common.database.IdleMode;
import io.convoy.common.database.KeyedTasks;
import io.convoy.common.database.KeyedTasksFactory;
import io.convoy.migration.webhook.delivery.WebhookAnswer;
import io.convoy.migration.webhook.subscriptions.RedeliveryPolicy;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/**
 * Turns new audit entries into notices and sends the messages that are due. Each notification route is sent by its own
 * task, so a slow route does not delay the others.
 */
@ApplicationScoped
class NotificationDispatcher {

    private static final Logger LOG = Logger.getLogger(NotificationDispatcher.class);

    private final NoticeCollector collector;
    private final MessageLedger ledger;
    private final MessageSender sender;
    private final DatabaseClock clock;
    private final KeyedTasks<String> tasks;

    NotificationDispatcher(
            NoticeCollector collector,
            MessageLedger ledger,
            MessageSender sender,
            DatabaseClock clock,
            KeyedTasksFactory tasksFactory) {
        this.collector = collector;
        this.ledger = ledger;
        this.sender = sender;
        this.clock = clock;
        this.tasks = tasksFactory.create("Sending the messages of notification route");
    }

    @Scheduled(
            identity = "notifications",
            every = "{convoy.notifications.send-every:2s}",
            concurrentExecution = ConcurrentExecution.SKIP,
            skipExecutionIf = IdleMode.class)
    void dispatch() {
        boolean hasMore = true;
        while (hasMore) {
            hasMore = collector.collectNextPage(clock.instant());
        }
        Map<String, List<Destination>> dueByRoute =
                ledger.listDueDestinations(clock.instant()).stream().collect(Collectors.groupingBy(Destination::route));
        dueByRoute.forEach((route, destinations) -> tasks.submitIfIdle(
                route, () -> destinations.forEach(destination -> sendDueMessages(destination, clock))));
    }

    /** Sends the destination's due messages in order, until one fails. */
    void sendDueMessages(Destination destination, Clock time) {
        Optional<MessageLedger.Claim> claim = ledger.claimNextMessage(destination, time.instant());
        while (claim.isPresent()) {
            WebhookAnswer answer = sender.send(claim.get().message());
            ledger.settleClaim(claim.get(), answer, time.instant());
            if (!(answer instanceof WebhookAnswer.Agreed)) {
                LOG.logf(
                        claim.get().attempt() == 1 ? Logger.Level.WARN : Logger.Level.DEBUG,
                        "Message %s of notification route %s was not delivered, and Convoy tries again: %s",
                        claim.get().message().id(),
                        destination.route(),
                        RedeliveryPolicy.describeFailure(answer));
                return;
            }
            claim = ledger.claimNextMessage(destination, time.instant());
        }
    }

    @Scheduled(
            identity = "notification-retention",
            every = "1h",
            delayed = "1h",
            concurrentExecution = ConcurrentExecution.SKIP)
    void deleteOldNotices() {
        ledger.deleteOldNotices(clock.instant());
    }
}
