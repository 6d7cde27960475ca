package io.convoy.execution.store;

import io.convoy.base.Actor;
import io.convoy.base.ClusterName;
import io.convoy.base.RunId;
import io.convoy.base.StepId;
import io.convoy.database.PartialReadResult;
import io.convoy.database.Unreadable;
import io.convoy.database.UnreadableRowSource;
import io.convoy.execution.run.Attempt;
import io.convoy.execution.run.Difference;
import io.convoy.execution.run.Run;
import io.convoy.execution.run.RunRequest;
import io.convoy.execution.run.RunState;
import io.convoy.execution.run.RunState.Direction;
import io.convoy.execution.run.StaleEpochException;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Stores runs (executions of a cluster's migration plan) and the attempts at their steps in PostgreSQL. Every method
 * joins the caller's transaction.
 */
@ApplicationScoped
public class RunStore implements PanacheRepositoryBase<RunRow, UUID>, UnreadableRowSource {

    private static final String ACTIVE_CONDITION = "state not in ('SUCCEEDED', 'ROLLED_BACK', 'ABANDONED')";

    private final AttemptJsonCodec attemptCodec;

    RunStore(AttemptJsonCodec attemptCodec) {
        this.attemptCodec = attemptCodec;
    }

    public void insert(Run run) {
        persist(new RunRow(run));
        flush();
    }

    public Optional<Run> findRun(RunId id) {
        return findByIdOptional(id.value()).map(RunRow::toRun);
    }

    /** Returns all runs, newest first. */
    public List<Run> listRuns() {
        return toReadableRuns(list("order by createdAt desc, id"));
    }

    /** Returns the cluster's runs, newest first. */
    public List<Run> listRunsOf(ClusterName cluster) {
        return toReadableRuns(list("cluster = ?1 order by createdAt desc, id", cluster.value()));
    }

    public List<Run> listSucceededRuns(int limit) {
        return toReadableRuns(find("state = 'SUCCEEDED' order by changedAt desc, id")
                .page(0, limit)
                .list());
    }

    /** Returns the latest run of each cluster. */
    public Map<ClusterName, Run> latestRunsByCluster() {
        List<RunRow> rows = list("""
                from RunRow run
                where createdAt = (select max(other.createdAt) from RunRow other where other.cluster = run.cluster)
                """);
        return toReadableRuns(rows).stream()
                .collect(Collectors.toMap(Run::cluster, Function.identity(), (first, other) -> first));
    }

    public Optional<Run> findLatestRun(ClusterName cluster) {
        return find("cluster = ?1 order by createdAt desc, id", cluster.value())
                .firstResultOptional()
                .map(RunRow::toRun);
    }

    /**
     * Returns a counter that increases whenever any run is created or written. It is a sum over the runs' epochs, which
     * are their optimistic-locking versions.
     */
    public long sumEpochs() {
        return getEntityManager()
                .createQuery("select coalesce(sum(epoch + 1), 0) from RunRow", Long.class)
                .getSingleResult();
    }

    /**
     * Lists the active runs, ordered by id. A transaction that locks several runs must do so in this order to avoid
     * deadlocks.
     */
    public List<Run> listActiveRuns() {
        return toReadableRuns(list(ACTIVE_CONDITION + " order by id"));
    }

    @Override
    public List<Unreadable> findUnreadableRows() {
        return readRows(list(ACTIVE_CONDITION)).unreadable();
    }

    private static List<Run> toReadableRuns(List<RunRow> rows) {
        return readRows(rows).values();
    }

    private static PartialReadResult<Run> readRows(List<RunRow> rows) {
        return PartialReadResult.readRows("run", rows.stream(), row -> row.cluster + "/" + row.id, RunRow::toRun);
    }

    public Optional<Run> findActiveRun(ClusterName cluster) {
        return find("cluster = ?1 and " + ACTIVE_CONDITION, cluster.value())
                .firstResultOptional()
                .map(RunRow::toRun);
    }

    /**
     * Writes the run's new state, provided that the run has not been written since it was read.
     *
     * @return the run with its incremented version number (epoch)
     * @throws StaleEpochException if the run has been written meanwhile
     */
    public Run writeState(Run run, RunState nextState, Instant now) {
        StateColumns columns = StateColumns.of(nextState);
        int updatedRows = update(
                "state = ?1, step = ?2, direction = ?3, waitUntil = ?4, reason = ?5, changedAt = ?6,"
                        + " epoch = epoch + 1 where id = ?7 and epoch = ?8",
                columns.stateName(),
                columns.step(),
                columns.direction(),
                columns.waitUntil(),
                columns.reason(),
                now,
                run.id().value(),
                run.epoch());
        if (updatedRows == 0) {
            throw new StaleEpochException(run.id(), run.epoch());
        }
        return new Run(
                run.id(),
                run.cluster(),
                run.wave(),
                run.planRevision(),
                run.planDigest(),
                nextState,
                run.epoch() + 1,
                run.createdAt(),
                now,
                run.startedBy());
    }

    /**
     * Stores an operator's request to pause or roll back, for the run's next poll. The run's optimistic-locking version
     * is not changed, so a poll that is in progress can still store its outcome.
     */
    public void saveRequest(RunId id, RunRequest request) {
        update(
                "request = ?1, requestedBy = ?2 where id = ?3",
                request.kind().name(),
                request.actor().name(),
                id.value());
    }

    /** Returns and clears an operator's pending request to pause or roll back the run, if any. */
    public Optional<RunRequest> takeRequest(RunId id) {
        Optional<RunRequest> pendingRequest = findByIdOptional(id.value()).flatMap(RunStore::requestOf);
        if (pendingRequest.isPresent()) {
            update("request = null, requestedBy = null where id = ?1", id.value());
        }
        return pendingRequest;
    }

    private static Optional<RunRequest> requestOf(RunRow row) {
        if (row.request == null || row.requestedBy == null) {
            return Optional.empty();
        }
        return Optional.of(new RunRequest(RunRequest.Kind.valueOf(row.request), new Actor(row.requestedBy)));
    }

    /**
     * Returns the changes made to the cluster outside the run that have been detected but not yet reported to the
     * operator.
     */
    public List<Difference> findUnreportedDrift(RunId id) {
        return findByIdOptional(id.value())
                .map(row -> DifferenceJsonCodec.read(row.differences))
                .orElse(List.of());
    }

    /** Returns all attempts of a run in the order in which they started. */
    public List<Attempt> listAttempts(RunId run) {
        return queryAttempts("where key.run = ?1 order by startedAt, key.number", run.value());
    }

    /** Returns the attempts at one step in one direction, oldest first. */
    public List<Attempt> listAttempts(RunId run, StepId step, Direction direction) {
        return queryAttempts(
                "where key.run = ?1 and key.step = ?2 and key.direction = ?3 order by key.number",
                run.value(),
                step.value(),
                direction.name());
    }

    private List<Attempt> queryAttempts(String condition, Object... parameters) {
        var query = entityManager().createQuery("from AttemptRow " + condition, AttemptRow.class);
        for (int i = 0; i < parameters.length; i++) {
            query.setParameter(i + 1, parameters[i]);
        }
        return query.getResultList().stream()
                .map(row -> row.toAttempt(attemptCodec))
                .toList();
    }

    public void saveAttempt(RunId run, Attempt attempt) {
        entityManager().merge(new AttemptRow(run.value(), attempt, attemptCodec));
    }

    /** Loads the state that the step's handler keeps between polls. */
    public JsonStepMemory loadMemory(RunId run, StepId step, Direction direction) {
        return new JsonStepMemory(
                Optional.ofNullable(entityManager().find(MemoryRow.class, MemoryRow.Key.of(run, step, direction)))
                        .map(row -> row.memory));
    }

    /** Stores the JSON state that the step's handler keeps between polls. An empty value deletes it. */
    public void saveMemory(RunId run, StepId step, Direction direction, Optional<String> memory) {
        MemoryRow.Key key = MemoryRow.Key.of(run, step, direction);
        memory.ifPresentOrElse(json -> entityManager().merge(new MemoryRow(key, json)), () -> Optional.ofNullable(
                        entityManager().find(MemoryRow.class, key))
                .ifPresent(entityManager()::remove));
    }

    private EntityManager entityManager() {
        return getEntityManager();
    }
}
