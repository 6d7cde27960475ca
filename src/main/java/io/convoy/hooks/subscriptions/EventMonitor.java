package io.convoy.hooks.subscriptions;

import io.convoy.base.SecretReference;
import io.convoy.database.KeyedTasksFactory;
import io.convoy.database.KeyedTasks;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import jakarta.enterprise.context.ApplicationScoped;

/**
 * Checks every second whether there are events to send. Each subscriber has its own task, so that a slow one does not
 * delay the others.
 */
@ApplicationScoped
class EventMonitor {

    private final Subscribers subscribers;
    private final EventCourier courier;
    private final ForbiddenSubscribers forbidden;
    private final KeyedTasks<SecretReference> tasks;

    EventMonitor(
            Subscribers subscribers, EventCourier courier, ForbiddenSubscribers forbidden, KeyedTasksFactory background) {
        this.subscribers = subscribers;
        this.courier = courier;
        this.forbidden = forbidden;
        this.tasks = background.create("Sending events to subscriber");
    }

    @Scheduled(
            identity = "hook-events",
            every = "{convoy.hooks.events-every:1s}",
            concurrentExecution = ConcurrentExecution.SKIP)
    void deliver() {
        forbidden.logOnce();
        subscribers.subscriptions().forEach(each -> tasks.submitIfIdle(each.url(), () -> courier.deliver(each)));
    }
}
