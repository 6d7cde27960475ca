package io.convoy.ui.live;

import io.convoy.ui.page.Pulse;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Polls for changes once for all open pages. The database is queried twice a second regardless of the number of pages,
 * and not at all if none is open.
 */
@ApplicationScoped
class Beats {

    private static final Duration EVERY = Duration.ofMillis(500);

    /** The number of polls between two keep-alive events. */
    private static final int ALIVE_EVERY = 10;

    private final Pulse pulse;
    private final Multi<Beat> shared;

    Beats(Pulse pulse) {
        this.pulse = pulse;
        this.shared = Multi.createFrom()
                .ticks()
                .every(EVERY)
                .onOverflow()
                .drop()
                .emitOn(Infrastructure.getDefaultWorkerPool())
                .map(tick -> new Beat(tick, pulse.now(), false))
                .broadcast()
                .withCancellationAfterLastSubscriberDeparture()
                .toAllSubscribers();
    }

    /**
     * The result of one poll.
     *
     * @param pulse the current change token
     * @param changed whether the token differs from the one that the page last received
     */
    record Beat(long number, String pulse, boolean news) {}

    /**
     * Returns the events for a page that was rendered with the given token. The stream fails if the database is
     * unavailable, and the page then reconnects.
     */
    Multi<Beat> after(String known) {
        AtomicReference<String> last = new AtomicReference<>(known);
        Multi<Beat> first = Multi.createFrom()
                .item(() -> new Beat(0, pulse.now(), false))
                .runSubscriptionOn(Infrastructure.getDefaultWorkerPool());
        return Multi.createBy()
                .concatenating()
                .streams(first, shared.onOverflow().drop())
                .map(beat -> new Beat(beat.number(), beat.pulse(), !beat.pulse().equals(last.getAndSet(beat.pulse()))))
                .filter(beat -> beat.news() || beat.number() % ALIVE_EVERY == 0);
    }
}
