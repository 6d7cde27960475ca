package io.convoy.migration.webhook.delivery;

import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.time.Duration;

/** Deletes the records of webhook calls after 30 days. */
@ApplicationScoped
class DeliveryRetention {

    private static final Duration RETENTION = Duration.ofDays(30);

    private final DeliveryStore store;
    private final Clock clock;

    DeliveryRetention(DeliveryStore store, Clock clock) {
        this.store = store;
        this.clock = clock;
    }

    @Transactional
    @Scheduled(
            identity = "delivery-retention",
            every = "1h",
            delayed = "1h",
            concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void deleteOldRows() {
        store.deleteSentBefore(clock.instant().minus(RETENTION));
    }
}
