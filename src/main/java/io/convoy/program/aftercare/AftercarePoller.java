package io.convoy.program.aftercare;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.convoy.common.database.ClaimTable;
import io.convoy.common.database.DatabaseFailure;
import io.convoy.migration.aftercare.CheckResult;
import io.convoy.migration.aftercare.ItemContext;
import io.convoy.migration.aftercare.MovedCluster;
import io.convoy.migration.aftercare.PollSupersededException;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Polls one aftercare item under a claim (see {@link ClaimTable}). A check can take hours, so the claim is short and is
 * renewed while the check runs.
 */
@ApplicationScoped
class AftercarePoller {

    private static final Logger LOG = Logger.getLogger(AftercarePoller.class);

    /** How long a claim outlasts its last renewal. */
    private static final Duration CLAIM_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration HEARTBEAT = Duration.ofSeconds(2);

    private static final Duration STOP_RETRY = Duration.ofSeconds(30);
    private static final String STOP_FAILURE = "The work could not be stopped yet: ";

    private final AftercareStore store;
    private final AftercareLedger ledger;
    private final AftercareChecks checks;
    private final MovedClusters movedClusters;
    private final ObjectMapper json;
    private final ScheduledExecutorService executor;
    private final Clock clock;

    AftercarePoller(
            AftercareStore store,
            AftercareLedger ledger,
            AftercareChecks checks,
            MovedClusters movedClusters,
            ObjectMapper json,
            ScheduledExecutorService executor,
            Clock clock) {
        this.executor = executor;
        this.store = store;
        this.ledger = ledger;
        this.checks = checks;
        this.movedClusters = movedClusters;
        this.json = json;
        this.clock = clock;
    }

    void poll(StoredItem.Key key) {
        Optional<StoredItem> claimed = QuarkusTransaction.requiringNew().call(() -> store.tryClaim(key, CLAIM_TIMEOUT));
        claimed.ifPresent(item -> {
            ScheduledFuture<?> heartbeat = executor.scheduleWithFixedDelay(
                    () -> renewClaim(item), HEARTBEAT.toMillis(), HEARTBEAT.toMillis(), TimeUnit.MILLISECONDS);
            try {
                if (AftercareLedger.isStopped(item)) {
                    stopCheck(item);
                } else {
                    pollCheck(item);
                }
            } finally {
                heartbeat.cancel(false);
                store.releaseClaim(item);
            }
        });
    }

    private void renewClaim(StoredItem item) {
        try {
            store.renewClaim(item, CLAIM_TIMEOUT);
        } catch (RuntimeException e) {
            LOG.debugf(e, "The claim on the aftercare item %s could not be renewed", item.key());
        }
    }

    private void pollCheck(StoredItem item) {
        CheckResult result;
        try {
            result = checks.require(item.check()).poll(new Context(item));
        } catch (PollSupersededException e) {
            return;
        } catch (RuntimeException e) {
            ledger.recordError(item, describeError(item, e), clock.instant());
            return;
        }
        ledger.recordResult(item, result, clock.instant());
    }

    private void stopCheck(StoredItem item) {
        List<String> evidence = new ArrayList<>(item.evidence());
        evidence.removeIf(line -> line.startsWith(STOP_FAILURE));
        Optional<Duration> retryAfter = Optional.empty();
        try {
            checks.require(item.check()).stop(new Context(item), item.state().isSettled());
        } catch (RuntimeException e) {
            evidence.add(STOP_FAILURE + describeError(item, e).replace('\n', ' '));
            retryAfter = Optional.of(STOP_RETRY);
        }
        store.saveStop(item, evidence, retryAfter);
    }

    /**
     * Returns the message of an exception that a check has thrown. If Convoy's own database has failed, the exception
     * is rethrown instead, so that it does not count against the item.
     */
    private static String describeError(StoredItem item, RuntimeException e) {
        if (DatabaseFailure.findIn(e).isPresent()) {
            throw e;
        }
        LOG.debugf(e, "The poll of the aftercare item %s failed", item.key());
        return Objects.requireNonNullElse(e.getMessage(), e.toString());
    }

    private final class Context implements ItemContext {

        private final StoredItem item;
        private final MovedCluster cluster;
        private Optional<String> memory;

        Context(StoredItem item) {
            this.item = item;
            this.cluster = QuarkusTransaction.requiringNew()
                    .call(() -> movedClusters.load(item.key().run()));
            this.memory = item.memory();
        }

        @Override
        public String itemId() {
            return item.key().id();
        }

        @Override
        public MovedCluster cluster() {
            return cluster;
        }

        @Override
        public boolean isUnsettled(String itemId) {
            return QuarkusTransaction.requiringNew()
                    .call(() -> store.find(new StoredItem.Key(item.key().run(), itemId)))
                    .filter(other -> !other.state().isSettled())
                    .isPresent();
        }

        @Override
        public LocalDate due() {
            return item.due();
        }

        @Override
        public Instant now() {
            return clock.instant();
        }

        @Override
        public Optional<String> findWithholdReason() {
            return QuarkusTransaction.requiringNew().call(() -> movedClusters.findWithholdReason(cluster.run(), now()));
        }

        @Override
        public <M> Optional<M> loadMemory(Class<M> type) {
            try {
                return memory.isEmpty() ? Optional.empty() : Optional.of(json.readValue(memory.get(), type));
            } catch (JsonProcessingException e) {
                if (item.state().isSettled()) {
                    return Optional.empty();
                }
                throw new IllegalStateException(
                        "The stored progress cannot be read: waive and reopen the item to start again", e);
            }
        }

        @Override
        public void saveMemory(@Nullable Object value) {
            memory = Optional.ofNullable(value)
                    .map(present -> json.valueToTree(present).toString());
            if (!store.saveMemory(item, memory.orElse(null))) {
                throw new PollSupersededException();
            }
        }

        @Override
        public void reportProgress(CheckResult.Running progress) {
            if (!ledger.recordResult(item, progress, now())) {
                throw new PollSupersededException();
            }
        }
    }
}
