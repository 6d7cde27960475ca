package io.convoy.migration.webhook.delivery;

import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.common.database.Sql;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;

/**
 * Stores the log of webhook calls in PostgreSQL. Each attempt to deliver a message is recorded before it is sent, and
 * its result afterwards.
 */
@ApplicationScoped
public class DeliveryStore implements PanacheRepositoryBase<DeliveryRow, Long> {

    private static final String INSERT = """
            insert into hook_delivery (message, type, subject, receiver, run, step, sent_at, said, attempt)
            select ?, ?, ?, ?, ?::uuid, ?, ?, '', coalesce(max(attempt), 0) + 1
            from hook_delivery where message = ? and receiver = ?
            returning number, attempt
            """;

    private final Sql sql;

    public DeliveryStore(DataSource database) {
        this.sql = new Sql(database);
    }

    /** Records a delivery in its own transaction, so that the record survives a crash during sending. */
    @Transactional(TxType.NOT_SUPPORTED)
    public Delivery recordStart(HookReceiver receiver, HookEvent event, Instant now) {
        String url = receiver.url().value();
        Instant sentAt = now.truncatedTo(ChronoUnit.MICROS);
        return sql.findFirst(
                        INSERT,
                        row -> new Delivery(
                                row.getLong("number"),
                                event.id(),
                                event.type(),
                                event.subject(),
                                url,
                                event.run(),
                                event.step(),
                                row.getInt("attempt"),
                                sentAt,
                                Optional.empty()),
                        event.id(),
                        event.type(),
                        event.subject(),
                        url,
                        event.run().map(RunId::value).orElse(null),
                        event.step().map(StepId::value).orElse(null),
                        sentAt,
                        event.id(),
                        url)
                .orElseThrow();
    }

    @Transactional(TxType.NOT_SUPPORTED)
    public void recordResult(Delivery delivery, Delivery.DeliveryResult result) {
        sql.execute(
                "update hook_delivery set ended_at = ?, status = ?, verdict = ?, said = ? where number = ?",
                delivery.sentAt().plus(result.duration()),
                result.status().orElse(null),
                result.verdict().name(),
                result.responseText(),
                delivery.number());
    }

    /** Deletes old deliveries. A run keeps the last attempt of each message, which has its result and its count. */
    void deleteSentBefore(Instant time) {
        sql.execute("""
                delete from hook_delivery sent
                where sent_at < ? and (run is null or exists (
                    select from hook_delivery later
                    where later.message = sent.message and later.receiver = sent.receiver and later.attempt > sent.attempt))
                """, time);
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
