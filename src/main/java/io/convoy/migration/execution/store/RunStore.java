package io.convoy.migration.execution.store;

import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.common.database.PartialReadResult;
import io.convoy.common.database.Sql;
import io.convoy.common.database.Unreadable;
import io.convoy.common.database.UnreadableRowSource;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunRequest;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StaleEpochException;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.LockModeType;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.sql.DataSource;

/**
 * Stores runs (executions of a cluster's migration plan) and the attempts at their steps in PostgreSQL. Every method
 * joins the caller's transaction. A rehearsal that was reset is found only by its id and in the list of all runs.
 */
@ApplicationScoped
public class RunStore implements PanacheRepositoryBase<RunRow, UUID>, UnreadableRowSource {

    public static final String ACTIVE_CONDITION = "state not in ('SUCCEEDED', 'ROLLED_BACK', 'ABANDONED')";

    private static final String OF_CLUSTER = "cluster = ?1 and resetAt is null order by createdAt desc, id";

    private static final String WRITE_STATE = """
            update run set state = ?, step = ?, direction = ?, wait_until = ?, reason = ?, changed_at = ?, conditions = ?,
                epoch = epoch + 1
            where id = ? and epoch = ?
            """;

    private final Sql sql;
    private final RunLog log;
    private final StepTables steps;

    RunStore(DataSource database, AttemptJsonCodec attemptCodec) {
        this.sql = new Sql(database);
        this.log = new RunLog(database);
        this.steps = new StepTables(sql, attemptCodec);
    }

    public void insert(Run run) {
        persist(new RunRow(run));
        flush();
    }

    public Optional<Run> findRun(RunId id) {
        return findByIdOptional(id.value()).map(RunRow::toRun);
    }

    /** Reads the run from the database, even if this transaction has read it before. */
    public Optional<Run> rereadRun(RunId id) {
        flush();
        Optional<RunRow> row = findByIdOptional(id.value());
        row.ifPresent(getEntityManager()::refresh);
        return row.map(RunRow::toRun);
    }

    /** Returns all runs, newest first. */
    public List<Run> listRuns() {
        return toReadableRuns(list("order by createdAt desc, id"));
    }

    /** Returns the cluster's runs, newest first. */
    public List<Run> listRunsOf(ClusterName cluster) {
        return toReadableRuns(list(OF_CLUSTER, cluster.value()));
    }

    public List<Run> listSucceededRuns(int limit) {
        return toReadableRuns(find("state = 'SUCCEEDED' and resetAt is null order by changedAt desc, id")
                .page(0, limit)
                .list());
    }

    /** Returns the latest run of each cluster. */
    public Map<ClusterName, Run> latestRunsByCluster() {
        List<RunRow> rows = list("""
                from RunRow run
                where resetAt is null and createdAt = (
                    select max(other.createdAt) from RunRow other where other.cluster = run.cluster and other.resetAt is null)
                """);
        return toReadableRuns(rows).stream()
                .collect(Collectors.toMap(Run::cluster, Function.identity(), (first, other) -> first));
    }

    public Optional<Run> findLatestRun(ClusterName cluster) {
        return find(OF_CLUSTER, cluster.value()).firstResultOptional().map(RunRow::toRun);
    }

    public Optional<Run> findLatestEndedRun(ClusterName cluster) {
        return list(OF_CLUSTER, cluster.value()).stream()
                .map(RunRow::toRun)
                .filter(run -> run.state().isFinal())
                .findFirst();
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

    /** Lists the clusters with an active run, without reading the runs. */
    public List<ClusterName> listClustersWithActiveRun() {
        return sql.query("select cluster from run where " + ACTIVE_CONDITION, row -> row.getString(1)).stream()
                .filter(ClusterName::isValid)
                .map(ClusterName::new)
                .toList();
    }

    /** Maps the name of each cluster with an active or an abandoned run to whether it has an abandoned one. */
    public Map<String, Boolean> findClustersWithUnfinishedRun() {
        return sql
                .query(
                        "select cluster, bool_or(state = 'ABANDONED') from run where state not in ('SUCCEEDED', 'ROLLED_BACK') group by cluster",
                        row -> Map.entry(row.getString(1), row.getBoolean(2)))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    public Optional<Run> findActiveRun(ClusterName cluster) {
        return find("cluster = ?1 and " + ACTIVE_CONDITION, cluster.value())
                .firstResultOptional()
                .map(RunRow::toRun);
    }

    /** Returns whether the run has not ended, and keeps its state from changing until the transaction ends. */
    public boolean lockIfActive(RunId id) {
        return !find("id = ?1 and " + ACTIVE_CONDITION, id.value())
                .withLock(LockModeType.PESSIMISTIC_READ)
                .list()
                .isEmpty();
    }

    /**
     * Writes the run's new state and its conditions, provided that the run has not been written since it was read.
     *
     * @return the run with its incremented version number (epoch)
     * @throws StaleEpochException if the run has been written meanwhile
     */
    public Run writeState(Run run, RunState nextState, Instant now) {
        Run written = run.advanceTo(nextState, now);
        StateColumns columns = StateColumns.of(nextState);
        int updatedRows = sql.execute(
                WRITE_STATE,
                columns.stateName(),
                columns.step(),
                columns.direction(),
                columns.waitUntil(),
                columns.reason(),
                now,
                StoredConditions.write(written),
                run.id().value(),
                run.epoch());
        if (updatedRows == 0) {
            throw new StaleEpochException(run.id(), run.epoch());
        }
        return written;
    }

    /** Writes the run's conditions without a new epoch, and locks its row. Returns false if it has been written since it was read. */
    public boolean writeConditions(Run run) {
        return sql.execute(
                        "update run set conditions = ? where id = ? and epoch = ?",
                        StoredConditions.write(run),
                        run.id().value(),
                        run.epoch())
                > 0;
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

    /** Returns an operator's pending request to pause or roll back the run, if any. */
    public Optional<RunRequest> findRequest(RunId id) {
        return findByIdOptional(id.value()).flatMap(RunStore::requestOf);
    }

    /** Removes the run's pending request if it is of the given kind. */
    public void clearRequest(RunId id, RunRequest.Kind kind) {
        update("request = null, requestedBy = null where id = ?1 and request = ?2", id.value(), kind.name());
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
        return steps.listAttempts(run);
    }

    /** Returns the attempts at one step in one direction, oldest first. */
    public List<Attempt> listAttempts(RunId run, StepId step, Direction direction) {
        return steps.listAttempts(run, step, direction);
    }

    public void saveAttempt(RunId run, Attempt attempt) {
        steps.saveAttempt(run, attempt);
    }

    /** Loads the state that the step's handler keeps between polls. */
    public JsonStepMemory loadMemory(RunId run, StepId step, Direction direction) {
        return new JsonStepMemory(steps.findMemory(run, step, direction));
    }

    /** Stores the JSON state that the step's handler keeps between polls. An empty value deletes it. */
    public void saveMemory(RunId run, StepId step, Direction direction, Optional<String> memory) {
        memory.ifPresentOrElse(
                json -> steps.saveMemory(run, step, direction, json), () -> steps.deleteMemory(run, step, direction));
    }

    /** Gives the run an amended plan, and forgets the drift from the earlier one. The caller also writes the run's state. */
    public void writePlan(RunId run, Digest digest) {
        sql.execute("update run set plan_digest = ?, differences = '[]' where id = ?", digest.value(), run.value());
        sql.execute("update run_watch set seen = '[]', told = '[]' where run = ?", run.value());
    }

    public void appendLog(RunLogLine line) {
        log.append(line);
    }
}
