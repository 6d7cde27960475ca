package io.convoy.hooks.subscriptions;

import io.convoy.base.SecretReference;
import io.convoy.database.Unreadable;
import io.convoy.database.UnreadableRowSource;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.LockModeType;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Stores each subscriber's position in the audit log in PostgreSQL. Every method joins the caller's transaction. */
@ApplicationScoped
class SubscriberStore implements PanacheRepositoryBase<SubscriberRow, String>, UnreadableRowSource {

    private static final String INSERT_IF_ABSENT = """
            insert into hook_subscriber (receiver, position, attempts, due_at, reason, version)
            values (?1, ?2, 0, ?3, '', 0)
            on conflict (receiver) do nothing
            """;

    Optional<SubscriberRow> find(HookSubscription subscription) {
        return findByIdOptional(subscription.url().value());
    }

    /** Finds the subscriber's row and locks it until the transaction ends. */
    Optional<SubscriberRow> findAndLock(HookSubscription subscription) {
        return findByIdOptional(subscription.url().value(), LockModeType.PESSIMISTIC_WRITE);
    }

    /**
     * Lists the subscribers that get no events because their {@code receiver} column is not a valid secret reference,
     * such as {@code env:NAME}. The column may then hold a literal secret, so it is masked unless it is a short plain
     * name.
     */
    @Override
    public List<Unreadable> findUnreadableRows() {
        return getEntityManager()
                .createQuery("select receiver from SubscriberRow order by receiver", String.class)
                .getResultStream()
                .filter(receiver -> !SecretReference.isValid(receiver))
                .map(receiver -> new Unreadable(
                        "subscriber",
                        receiver.matches("[\\w-]{1,40}") ? receiver : "(masked)",
                        "its receiver is not a reference such as env:NAME or file:/path"))
                .toList();
    }

    void insertIfAbsent(HookSubscription subscription, long position, Instant now) {
        getEntityManager()
                .createNativeQuery(INSERT_IF_ABSENT)
                .setParameter(1, subscription.url().value())
                .setParameter(2, position)
                .setParameter(3, now)
                .executeUpdate();
    }
}
