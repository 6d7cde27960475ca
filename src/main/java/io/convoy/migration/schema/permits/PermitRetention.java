package io.convoy.migration.schema.permits;

import io.convoy.common.database.WallTime;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.time.Duration;

/** Deletes permits 30 days after their expiry. */
@ApplicationScoped
class PermitRetention {

    private static final Duration RETENTION = Duration.ofDays(30);

    private final PermitStore store;
    private final Clock clock;

    PermitRetention(PermitStore store, @WallTime Clock clock) {
        this.store = store;
        this.clock = clock;
    }

    @Transactional
    @Scheduled(
            identity = "permit-retention",
            every = "1h",
            delayed = "1h",
            concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void deleteOldRows() {
        store.deleteExpiredBefore(clock.instant().minus(RETENTION));
    }
}
