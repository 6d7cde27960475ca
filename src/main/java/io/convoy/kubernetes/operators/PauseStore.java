package io.convoy.kubernetes.operators;

import io.convoy.audit.AuditLog;
import io.convoy.base.Actor;
import io.convoy.base.RunId;
import io.convoy.database.AdvisoryLocks;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Stores operator pauses in PostgreSQL. Each call commits its own transaction, so that a pause is recorded before the
 * operator is scaled down.
 */
@ApplicationScoped
class PauseStore implements PanacheRepositoryBase<PauseRow, PauseRow.Key>, PauseLedger {

    private static final Duration LONGEST_WORK = Duration.ofMinutes(1);

    private final AuditLog audit;
    private final Clock clock;

    PauseStore(AuditLog audit, Clock clock) {
        this.audit = audit;
        this.clock = clock;
    }

    @Override
    @Transactional(TxType.REQUIRES_NEW)
    public List<OperatorPause> of(String deployment) {
        return list("deploymentUid = ?1 order by since, run", deployment).stream()
                .map(PauseRow::pause)
                .toList();
    }

    @Override
    @Transactional(TxType.REQUIRES_NEW)
    public List<OperatorPause> all() {
        return list("order by cluster, namespace, deployment, run").stream()
                .map(PauseRow::pause)
                .toList();
    }

    @Override
    @Transactional(TxType.REQUIRES_NEW)
    public void keep(OperatorPause pause) {
        if (findByIdOptional(key(pause.run(), pause.deployment())).isEmpty()) {
            persist(new PauseRow(pause, clock.instant().truncatedTo(ChronoUnit.MILLIS)));
            record("operator.paused", pause);
        }
    }

    @Override
    @Transactional(TxType.REQUIRES_NEW)
    public void forget(RunId run, String deployment) {
        Optional<PauseRow> row = findByIdOptional(key(run, deployment));
        row.ifPresent(held -> {
            OperatorPause pause = held.pause();
            delete(held);
            record("operator.released", pause);
        });
    }

    private static PauseRow.Key key(RunId run, String deployment) {
        return new PauseRow.Key(run.value(), deployment);
    }

    private void record(String act, OperatorPause pause) {
        audit.record(
                Actor.CONVOY,
                act,
                "cluster:" + pause.cluster(),
                Map.of(
                        "run", pause.run().toString(),
                        "operator", pause.operator().toString(),
                        "replicas", pause.replicas()));
    }

    @Override
    public <T> Optional<T> alone(String deployment, Callable<T> work) {
        return AdvisoryLocks.tryWithLock(getEntityManager(), "convoy/operator/" + deployment, LONGEST_WORK, work);
    }
}
