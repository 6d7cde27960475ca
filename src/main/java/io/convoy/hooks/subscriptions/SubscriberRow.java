package io.convoy.hooks.subscriptions;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The delivery state of one webhook subscriber, whose events are derived from the audit log in sequence order. */
@Entity
@Table(name = "hook_subscriber")
class SubscriberRow {

    /** The reference to the secret that holds the subscriber's URL, such as {@code env:NAME}. */
    @Id
    String receiver;

    /** The sequence number of the last audit entry that was delivered or did not match the subscription. */
    @Column
    long position;

    /** The number of failed delivery attempts since the last success. */
    @Column
    int attempts;

    /**
     * The earliest time of the next delivery. It lies in the future during a backoff and while a sender has reserved a
     * delivery.
     */
    @Column(name = "due_at")
    Instant dueAt;

    /** Why the last attempt failed; empty after a success. */
    @Column
    String reason;

    /** The time of the last successful delivery; null if there was none. */
    @Column(name = "delivered_at")
    @Nullable
    Instant deliveredAt;

    /**
     * Incremented whenever a sender reserves a delivery or records its result. A stalled sender therefore cannot record
     * a result after another sender has taken over.
     */
    @Column
    long version;

    protected SubscriberRow() {}
}
