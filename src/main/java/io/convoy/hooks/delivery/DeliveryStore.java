package io.convoy.hooks.delivery;

import io.convoy.base.RunId;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** The delivery log in PostgreSQL. Each delivery is recorded before it is sent, and its result afterwards. */
@ApplicationScoped
public class DeliveryStore implements PanacheRepositoryBase<DeliveryRow, Long> {

    /** Records a delivery in its own transaction, so that the record survives a crash during sending. */
    @Transactional(TxType.REQUIRES_NEW)
    public Delivery begin(HookReceiver receiver, HookEvent event, Instant now) {
        long before = count(
                "message = ?1 and receiver = ?2", event.id(), receiver.url().value());
        DeliveryRow row = new DeliveryRow(receiver, event, (int) before + 1, now.truncatedTo(ChronoUnit.MICROS));
        persist(row);
        return row.delivery();
    }

    @Transactional(TxType.REQUIRES_NEW)
    public void end(Delivery begun, Delivery.End end) {
        findById(begun.number()).end(end);
    }

    /**
     * Returns a run's deliveries, newest first.
     *
     * @param beforeNumber only deliveries with a lower number are returned
     */
    @Transactional
    public List<Delivery> ofRun(RunId run, long before, int limit) {
        return find("run = ?1 and number < ?2 order by number desc", run.value(), before).range(0, limit - 1).stream()
                .map(DeliveryRow::delivery)
                .toList();
    }
}
