package io.convoy.hooks.subscriptions;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A row of {@code hook_subscriber}. */
@Entity
@Table(name = "hook_subscriber")
class SubscriberRow {

    @Id
    String receiver;

    /** The sequence number of the last audit entry that was delivered or did not match the subscription. */
    @Column
    long position;

    /** The number of failed delivery attempts since the last success. */
    @Column
    int attempts;

    @Column(name = "due_at")
    Instant dueAt;

    @Column
    String reason;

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
