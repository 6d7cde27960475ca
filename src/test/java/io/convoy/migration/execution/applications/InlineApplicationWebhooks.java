package io.convoy.migration.execution.applications;

import io.convoy.inventory.applications.ApplicationCatalog;
import io.convoy.migration.webhook.delivery.WebhookCaller;
import io.convoy.simulation.Beans;
import java.util.concurrent.CompletableFuture;

/** Has a simulation call the applications' webhooks on its only thread. */
public final class InlineApplicationWebhooks {

    private InlineApplicationWebhooks() {}

    public static void install(Beans beans) {
        beans.putPerProcess(
                ApplicationWebhooks.class,
                () -> new ApplicationWebhooks(
                        beans.get(ApplicationCatalog.class),
                        (receiver, event) -> CompletableFuture.completedFuture(
                                beans.get(WebhookCaller.class).send(receiver, event))));
    }
}
