package io.convoy.migration.execution.store;

import io.convoy.common.base.RunId;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Position;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Stores the schedule and results of the checks for drift, that is, for changes made to a cluster outside its migration
 * run. All methods join the caller's transaction.
 *
 * <p>The table {@code run_watch} holds the differences that the last check found ({@code seen}), those reported to the
 * operator ({@code told}), and those that an operator has accepted. Drift that is waiting to be reported is kept in the
 * {@code run} table.
 */
@ApplicationScoped
public class DriftStore implements PanacheRepositoryBase<WatchRow, UUID> {

    private static final Instant NEVER = Instant.parse("9999-12-31T00:00:00Z");

    // Selects the runs whose cluster is due to be checked for outside changes, and postpones their due times in the
    // same statement. If two instances race, the second sees the new due times and gets none of these runs.
    // A paused run is only observed. It counts as being at no step, so that a check follows its resumption at once.
    private static final String CLAIM_DUE_RUNS_SQL = """
            insert into run_watch as watch (run, due_at, soonest_at, step)
            select run.id, cast(:due as timestamptz), cast(:soonest as timestamptz), run.step
            from (select id, state, case when state = 'PAUSED' then -1 else step end as step from run) run
            left join run_watch known on known.run = run.id
            where run.state in ('PENDING', 'RUNNING', 'WAITING', 'ROLLING_BACK', 'NEEDS_ATTENTION', 'PAUSED')
              and (known.run is null or known.due_at <= :now or (known.step <> run.step and known.soonest_at <= :now))
            order by known.due_at nulls first, run.id
            limit :most
            on conflict (run) do update
            set due_at = excluded.due_at, soonest_at = excluded.soonest_at, step = excluded.step
            where watch.due_at <= :now or (watch.step <> excluded.step and watch.soonest_at <= :now)
            returning run
            """;

    private static final String SAVE_UNREPORTED_SQL = """
            update run set differences = cast(:differences as json)
            where cast(differences as text) <> :differences and id = :run and step = :step and direction = :direction
              and state in ('PENDING', 'RUNNING', 'WAITING', 'ROLLING_BACK')
            """;

    private static final String CLEAR_UNREPORTED_SQL = "update run set differences = '[]' where id = :run";

    /**
     * The changes that were made to a run's cluster outside the run.
     *
     * @param observed the differences that the last check found
     * @param reported the differences that were reported to the operator and are not yet accepted
     * @param accepted the differences that an operator has accepted by continuing the run
     */
    public record DriftState(List<Difference> observed, List<Difference> reported, List<Difference> accepted) {

        /**
         * Returns the outside changes to the cluster that an operator has accepted, followed by those that are reported
         * but not yet accepted. All of them become accepted when the operator continues the run.
         */
        public List<Difference> acceptedAndReported() {
            return Stream.concat(accepted.stream(), reported.stream()).toList();
        }
    }

    /**
     * Returns the runs whose cluster is due to be checked for outside changes, and reserves them for this instance. A
     * reservation lasts until {@code dueAt}. If the run moves to another step, it lasts only until {@code soonestAt}.
     */
    public List<RunId> claimDueRuns(Instant now, Instant soonestAt, Instant dueAt, int limit) {
        List<?> runs = getEntityManager()
                .createNativeQuery(CLAIM_DUE_RUNS_SQL)
                .setParameter("now", now)
                .setParameter("soonest", soonestAt)
                .setParameter("due", dueAt)
                .setParameter("most", limit)
                .getResultList();
        return runs.stream().map(run -> new RunId((UUID) run)).toList();
    }

    /** Stops all further drift checks for the run. */
    public void disableChecks(RunId run) {
        WatchRow row = findById(run.value());
        row.dueAt = NEVER;
        row.soonestAt = NEVER;
    }

    /**
     * Returns the outside changes that were found in the run's cluster, or empty if no check has been started for the
     * run yet.
     */
    public Optional<DriftState> findDriftState(RunId run) {
        return findByIdOptional(run.value())
                .map(row -> new DriftState(
                        DifferenceJsonCodec.read(row.seen),
                        DifferenceJsonCodec.read(row.told),
                        DifferenceJsonCodec.read(row.accepted)));
    }

    public void saveObservedDrift(RunId run, List<Difference> observed, Instant dueAt) {
        WatchRow row = findById(run.value());
        row.seen = DifferenceJsonCodec.write(observed);
        row.dueAt = dueAt;
    }

    /**
     * Stores outside changes to the cluster, so that the run reports them as soon as it can be interrupted safely. Does
     * nothing if the run's step or direction is no longer the given one.
     */
    public void saveUnreportedDrift(RunId run, Position position, List<Difference> differences) {
        getEntityManager()
                .createNativeQuery(SAVE_UNREPORTED_SQL)
                .setParameter("differences", DifferenceJsonCodec.write(differences))
                .setParameter("run", run.value())
                .setParameter("step", position.step())
                .setParameter("direction", position.direction().name())
                .executeUpdate();
    }

    public void markReported(RunId run, List<Difference> differences) {
        getEntityManager()
                .createNativeQuery(CLEAR_UNREPORTED_SQL)
                .setParameter("run", run.value())
                .executeUpdate();
        findById(run.value()).told = DifferenceJsonCodec.write(differences);
    }

    public void saveAcceptedDrift(RunId run, List<Difference> accepted) {
        WatchRow row = findById(run.value());
        row.told = DifferenceJsonCodec.EMPTY_LIST;
        row.accepted = DifferenceJsonCodec.write(accepted);
    }
}
