package io.convoy.hooks.subscriptions;

import io.convoy.audit.AuditEntry;
import io.convoy.audit.AuditLog;
import io.convoy.base.Refusal;
import io.convoy.hooks.delivery.HookEvent;
import io.convoy.hooks.delivery.HooksConfig;
import io.convoy.hooks.delivery.WebhookAnswer;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Tracks which events each webhook subscriber has received. One transaction reserves (claims) the next delivery, so
 * that only one sender makes it, and a second transaction records (settles) its result.
 *
 * <p>Events are derived from the audit log, which serves as a transactional outbox. An entry exists if and only if the
 * change that it describes was committed, and entries become visible in sequence order. A subscriber's position is
 * therefore a single sequence number.
 */
@ApplicationScoped
class SubscriberLedger {

    private static final int PAGE_SIZE = 200;

    private final SubscriberStore store;
    private final AuditLog audit;
    private final HooksConfig config;
    private final Clock clock;

    SubscriberLedger(SubscriberStore store, AuditLog audit, HooksConfig config, Clock clock) {
        this.store = store;
        this.audit = audit;
        this.config = config;
        this.clock = clock;
    }

    /**
     * The exclusive right to send the events of one audit entry to a subscriber.
     *
     * @param sequence the sequence number of the audit entry
     * @param events the events derived from that entry
     * @param version the version of the subscriber's row when this right was acquired; the result is stored only if the
     *     row still has that version
     */
    record Claim(HookSubscription subscription, long sequence, List<HookEvent> events, long version) {}

    /**
     * Reserves the subscriber's next delivery for the caller, if there is one and it is due. No other thread or
     * instance can send to this subscriber until the result is recorded, or until enough time has passed for the
     * delivery to have timed out.
     */
    @Transactional(TxType.REQUIRES_NEW)
    Optional<Claim> claimNextDelivery(HookSubscription subscription) {
        Instant now = clock.instant();
        Optional<SubscriberRow> storedRow = store.findAndLock(subscription);
        if (storedRow.isEmpty()) {
            store.insertIfAbsent(subscription, audit.lastSequence(), now);
            return Optional.empty();
        }
        SubscriberRow row = storedRow.get();
        return row.dueAt.isAfter(now) ? Optional.empty() : claimFirstMatchingEntry(subscription, row, now);
    }

    /**
     * Reserves the delivery of the first entry in the next page of the audit log that produces events for the
     * subscriber. Earlier entries are marked as processed. The reservation lasts one webhook timeout per event, plus
     * two timeouts as a margin.
     */
    private Optional<Claim> claimFirstMatchingEntry(HookSubscription subscription, SubscriberRow row, Instant now) {
        List<AuditEntry> page = audit.listEntries(row.position, PAGE_SIZE, Optional.empty());
        for (AuditEntry entry : page) {
            List<HookEvent> events = AuditEventMapper.toEvents(entry, subscription);
            if (!events.isEmpty()) {
                row.version++;
                row.dueAt = now.plus(config.webhookTimeout().multipliedBy(events.size() + 2L));
                return Optional.of(new Claim(subscription, entry.sequence(), events, row.version));
            }
            row.position = entry.sequence();
        }
        return Optional.empty();
    }

    /**
     * Records the result of a delivery that {@code claimNextDelivery} reserved.
     *
     * @return false if the result was discarded, because another sender has reserved a delivery or a redelivery was
     *     requested in the meantime
     */
    @Transactional(TxType.REQUIRES_NEW)
    boolean settleClaim(Claim claim, WebhookAnswer answer) {
        Optional<SubscriberRow> row =
                store.findAndLock(claim.subscription()).filter(lockedRow -> lockedRow.version == claim.version());
        row.ifPresent(lockedRow -> recordAnswer(lockedRow, claim, answer));
        return row.isPresent();
    }

    private void recordAnswer(SubscriberRow row, Claim claim, WebhookAnswer answer) {
        Instant now = clock.instant();
        row.version++;
        if (answer instanceof WebhookAnswer.Agreed) {
            row.position = claim.sequence();
            row.attempts = 0;
            row.reason = "";
            row.dueAt = now;
            row.deliveredAt = now;
            return;
        }
        row.attempts++;
        row.reason = RedeliveryPolicy.describeFailure(answer);
        row.dueAt = now.plus(RedeliveryPolicy.delayAfter(row.attempts, answer));
    }

    /**
     * Schedules all events after the given audit entry for immediate redelivery. The result of a delivery that is still
     * in progress will be discarded.
     */
    @Transactional
    void redeliverAfter(HookSubscription subscription, long afterSequence) {
        SubscriberRow row = store.findAndLock(subscription)
                .orElseThrow(() -> Refusal.conflict(
                        "Convoy has not seen subscriber " + subscription.url() + " yet: try again in a second"));
        row.version++;
        row.position = Math.min(afterSequence, audit.lastSequence());
        row.attempts = 0;
        row.reason = "";
        row.dueAt = clock.instant();
    }
}
