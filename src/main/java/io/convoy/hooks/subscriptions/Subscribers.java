package io.convoy.hooks.subscriptions;

import io.convoy.audit.AuditLog;
import io.convoy.base.Actor;
import io.convoy.base.Refusal;
import io.convoy.base.SecretReference;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.transaction.Transactional;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists the event subscribers of all sources, reports their backlogs and triggers redeliveries. */
@ApplicationScoped
public class Subscribers {

    private final Instance<HookSubscriptions> sources;
    private final Backlogs backlogs;
    private final SubscriberLedger ledger;
    private final AuditLog audit;

    Subscribers(Instance<HookSubscriptions> sources, Backlogs backlogs, SubscriberLedger ledger, AuditLog audit) {
        this.sources = sources;
        this.backlogs = backlogs;
        this.ledger = ledger;
        this.audit = audit;
    }

    /** Returns the subscriptions of all sources. Subscriptions with the same receiver are merged. */
    List<HookSubscription> subscriptions() {
        Map<SecretReference, HookSubscription> all = new LinkedHashMap<>();
        sources.stream()
                .flatMap(source -> source.standing().stream())
                .forEach(given -> all.merge(given.url(), given, HookSubscription::and));
        return List.copyOf(all.values());
    }

    @Transactional
    public List<SubscriberReport> reports() {
        return subscriptions().stream().map(backlogs::of).toList();
    }

    /**
     * Sends events to a subscriber again.
     *
     * @param after the sequence number of the last audit entry that is not to be resent; if empty, only the waiting
     *     events are sent, immediately
     */
    @Transactional
    public SubscriberReport redeliver(String receiver, Optional<Long> after, Actor by) {
        HookSubscription subscription = subscriptions().stream()
                .filter(known -> known.url().value().equals(receiver))
                .findFirst()
                .orElseThrow(() -> Refusal.notFound("There is no subscriber '" + receiver + "'"));
        long place = after.or(() -> backlogs.of(subscription).position()).orElse(0L);
        ledger.again(subscription, place);
        audit.record(by, "subscriber.told-again", "subscriber:" + receiver, Map.of("after", place));
        return backlogs.of(subscription);
    }
}
