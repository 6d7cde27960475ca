package io.convoy.hooks.delivery;

import io.convoy.base.RunId;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * Stores the log of webhook calls in PostgreSQL. Each attempt to deliver a message is recorded before it is sent, and
 * its result afterwards.
 */
@ApplicationScoped
public class DeliveryStore implements PanacheRepositoryBase<DeliveryRow, Long> {

    /** Records a delivery in its own transaction, so that the record survives a crash during sending. */
    @Transactional(TxType.REQUIRES_NEW)
    public Delivery recordStart(HookReceiver receiver, HookEvent event, Instant now) {
        long previousAttempts = count(
                "message = ?1 and receiver = ?2", event.id(), receiver.url().value());
        DeliveryRow row =
                new DeliveryRow(receiver, event, (int) previousAttempts + 1, now.truncatedTo(ChronoUnit.MICROS));
        persist(row);
        return row.toDelivery();
    }

    @Transactional(TxType.REQUIRES_NEW)
    public void recordResult(Delivery delivery, Delivery.DeliveryResult result) {
        findById(delivery.number()).setResult(result);
    }

    /**
     * Returns a run's deliveries, newest first.
     *
     * @param beforeNumber only deliveries with a lower number are returned
     */
    @Transactional
    public List<Delivery> listByRun(RunId run, long beforeNumber, int limit) {
        return find("run = ?1 and number < ?2 order by number desc", run.value(), beforeNumber)
                .range(0, limit - 1)
                .stream()
                .map(DeliveryRow::toDelivery)
                .toList();
    }
}
