package io.convoy.hooks.subscriptions;

import io.convoy.hooks.delivery.AnswerReader;
import io.convoy.hooks.delivery.HookCaller;
import io.convoy.hooks.delivery.HookEvent;
import io.convoy.hooks.delivery.WebhookAnswer;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Sends all due events to a subscriber, one after the other.
 *
 * <p>Each event arrives at least once and in order: an event that the subscriber does not accept blocks the following
 * ones. If the process dies after an event has arrived but before the delivery is recorded, the event is sent again
 * with the same id.
 */
@ApplicationScoped
class EventCourier {

    private static final Logger LOG = Logger.getLogger(EventCourier.class);

    private final SubscriberLedger book;
    private final HookCaller caller;

    EventCourier(SubscriberLedger book, HookCaller caller) {
        this.book = book;
        this.caller = caller;
    }

    void deliver(HookSubscription subscription) {
        Optional<SubscriberLedger.Claim> claim = book.claim(subscription);
        while (claim.isPresent()) {
            WebhookAnswer answer = tell(claim.get());
            boolean settled = book.settle(claim.get(), answer);
            claim = settled ? book.claim(subscription) : Optional.empty();
        }
    }

    private WebhookAnswer tell(SubscriberLedger.Claim claim) {
        WebhookAnswer answer = new WebhookAnswer.Agreed(0);
        for (HookEvent event : claim.events()) {
            answer = caller.tell(claim.subscription().receiver(), event, AnswerReader::receipt);
            if (!(answer instanceof WebhookAnswer.Agreed)) {
                LOG.warnf(
                        "Subscriber %s did not accept event %s; Convoy sends it again later, and following events wait",
                        claim.subscription().url(), event.id());
                return answer;
            }
        }
        return answer;
    }
}
