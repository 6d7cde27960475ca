package io.convoy.migration.webhook.subscriptions;

import io.convoy.common.base.SecretReference;
import io.convoy.common.database.IdleMode;
import io.convoy.common.database.KeyedTasks;
import io.convoy.common.database.KeyedTasksFactory;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import jakarta.enterprise.context.ApplicationScoped;

/**
 * Checks every second whether there are events to send to webhook subscribers. Each subscriber has its own task, so
 * that a slow one does not delay the others.
 */
@ApplicationScoped
class EventMonitor {

    private final Subscribers subscribers;
    private final EventSender sender;
    /** Warns about subscribers whose URL or signing key is a secret that the server is not allowed to read. */
    private final ForbiddenSubscribers forbiddenSubscribers;

    private final KeyedTasks<SecretReference> tasks;

    EventMonitor(
            Subscribers subscribers,
            EventSender sender,
            ForbiddenSubscribers forbiddenSubscribers,
            KeyedTasksFactory tasksFactory) {
        this.subscribers = subscribers;
        this.sender = sender;
        this.forbiddenSubscribers = forbiddenSubscribers;
        this.tasks = tasksFactory.create("Sending events to subscriber");
    }

    @Scheduled(
            identity = "hook-events",
            every = "{convoy.hooks.events-every:1s}",
            concurrentExecution = ConcurrentExecution.SKIP,
            skipExecutionIf = IdleMode.class)
    void deliverDueEvents() {
        forbiddenSubscribers.logOnce();
        subscribers
                .listSubscriptions()
                .forEach(subscription ->
                        tasks.submitIfIdle(subscription.url(), () -> sender.deliverDueEvents(subscription)));
    }
}
