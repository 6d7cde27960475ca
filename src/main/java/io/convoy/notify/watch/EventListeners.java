package io.convoy.notify.watch;

import io.convoy.hooks.subscriptions.Subscribers;
import io.convoy.notify.outbox.RouteService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

/** Tells the monitors whether their events have any reader. If not, they read nothing and record nothing. */
@ApplicationScoped
class EventListeners {

    private final RouteService routes;
    private final Subscribers subscribers;

    EventListeners(RouteService routes, Subscribers subscribers) {
        this.routes = routes;
        this.subscribers = subscribers;
    }

    @Transactional
    boolean isAnyListening() {
        return routes.hasRoutes() || subscribers.hasSubscribers();
    }
}
