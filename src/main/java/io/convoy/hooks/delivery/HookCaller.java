package io.convoy.hooks.delivery;

import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;

/**
 * Delivers one event to one receiver, recording the delivery before and its result after sending. A crash in between
 * leaves a delivery without a result, and the event is later sent again with the same id.
 */
@ApplicationScoped
public class HookCaller {

    private final HookPost post;
    private final DeliveryStore log;
    private final Clock clock;

    public HookCaller(HookPost post, DeliveryStore log, Clock clock) {
        this.post = post;
        this.log = log;
        this.clock = clock;
    }

    /** Interprets a reply that was received at the given time. */
    public interface Reader {
        WebhookAnswer read(HookReply reply, Instant now);
    }

    public WebhookAnswer tell(HookReceiver receiver, HookEvent event, Reader reader) {
        Delivery delivery = log.begin(receiver, event, clock.instant());
        HookReply reply = post.send(receiver, event);
        Instant now = clock.instant();
        WebhookAnswer answer = reader.read(reply, now);
        log.end(delivery, Delivery.End.of(Duration.between(delivery.sentAt(), now), answer));
        return answer;
    }
}
