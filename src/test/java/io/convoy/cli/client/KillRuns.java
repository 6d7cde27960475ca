package io.convoy.cli.client;

import io.convoy.TestClusters;
import io.convoy.cli.demo.TestInstance;
import io.convoy.cli.server.TestPostgres;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.inventory.document.InventoryExport;
import io.convoy.inventory.model.Fleet;
import io.convoy.migration.plan.document.PlanSerializer;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.Undo;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Inserts runs of synthetic plans into the database, as admission would have left them, and reads their results. */
public final class KillRuns implements AutoCloseable {

    private static final String INSERT_PLAN = """
            insert into plan (cluster, revision, digest, document, blocked, created_at, created_by)
            values (?, 1, ?, ?, false, now(), 'ann')
            """;

    private static final String INSERT_RUN = """
            insert into run (id, cluster, wave, plan_revision, plan_digest, state, step, direction, reason, epoch,
                             created_at, changed_at, started_by)
            values (?, ?, 'kill', 1, ?, ?, 0, ?, '', 0, now(), now(), 'ann')
            """;

    private static final String INSERT_DONE_ATTEMPT = """
            insert into step_attempt (run, step, direction, number, epoch, started_at, ended_at, result, notes)
            values (?, 'cell', 'FORWARD', 1, 0, now(), now(), 'DONE', '[]')
            """;

    private static final String INSERT_OPEN_ATTEMPT = """
            insert into step_attempt (run, step, direction, number, epoch, started_at, notes)
            values (?, 'cell', ?, 1, -1, now(), '[]')
            """;

    private static final String INSERT_CONFIRMATION = """
            insert into step_confirmation (run, step, comment, confirmed_by, confirmed_at, direction)
            values (?, 'cell', 'yes', 'ann', now(), 'FORWARD')
            """;

    /** Stores a job and a trigger for each run, spread evenly over a period, and notifies all instances. */
    private static final String SCHEDULE = """
            with due as (
                select run::text,
                       (extract(epoch from statement_timestamp()) * 1000 + ? * place / cardinality(runs))::bigint as at
                from (select ?::uuid[]) as all_of (runs), unnest(runs) with ordinality as each_of (run, place)),
            jobs as (
                insert into qrtz_job_details
                select 'runs', run, 'DEFAULT', null, 'io.convoy.execution.scheduler.PollRunJob', false, true, false, false
                from due),
            triggers as (
                insert into qrtz_triggers
                select 'runs', run, 'DEFAULT', run, 'DEFAULT', null, at, -1, 5, 'WAITING', 'SIMPLE', at, 0, null, -1
                from due),
            repeats as (insert into qrtz_simple_triggers select 'runs', run, 'DEFAULT', -1, 1000, 0 from due)
            select pg_notify('convoy', 'RUN_DUE')
            """;

    private final Connection connection;

    public KillRuns(TestPostgres postgres) throws SQLException {
        this(postgres.connect());
    }

    KillRuns(Connection connection) throws SQLException {
        this.connection = connection;
        try (Statement statement = connection.createStatement()) {
            // This disables triggers for the session, so that the test's own faults do not block its writes.
            statement.execute("set session_replication_role to replica");
        }
    }

    /** Starts one run for each cell. Its plan has a step of the cell's kind, followed by a webhook. */
    public void startRuns(ConvoyClient client, List<KillCell> cells) throws SQLException {
        importClusters(client, cells.stream().map(KillCell::cluster).toList());
        for (KillCell cell : cells) {
            connection.setAutoCommit(false);
            Step step = cell.kind().createStep(cell.node());
            List<PlannedStep> steps = List.of(
                    plannedStep(KillCell.FIRST_STEP, step, cell.kind().isUndone()),
                    plannedStep(KillCell.LAST_STEP, KillKind.webhook(), false));
            insertRun(cell.run(), cell.cluster(), steps, cell.kind().isUndone());
            if (cell.isUnderWay()) {
                executeUpdate(INSERT_OPEN_ATTEMPT, cell.run().value(), cell.direction());
            }
            if (cell.kind().needsConfirmation()) {
                executeUpdate(INSERT_CONFIRMATION, cell.run().value());
            }
            scheduleAndCommit(List.of(cell.run()), Duration.ZERO);
        }
    }

    /** Starts runs that consist only of webhooks. Their due times are spread evenly over the period. */
    public List<RunId> startWebhookRuns(ConvoyClient client, int runs, int steps, Duration period) throws SQLException {
        List<RunId> runIds = new ArrayList<>();
        for (int i = 0; i < runs; i++) {
            runIds.add(RunId.random());
        }
        importClusters(client, runIds.stream().map(KillRuns::webhookClusterName).toList());
        List<PlannedStep> plan = new ArrayList<>();
        for (int i = 0; i < steps; i++) {
            plan.add(plannedStep("talk-" + i, KillKind.webhook(), false));
        }
        connection.setAutoCommit(false);
        for (RunId run : runIds) {
            insertRun(run, webhookClusterName(run), plan, false);
        }
        scheduleAndCommit(runIds, period);
        return runIds;
    }

    /** An instance of an older release ignores these triggers, and finds the runs by itself within ten seconds. */
    private void scheduleAndCommit(List<RunId> runs, Duration period) throws SQLException {
        Object[] ids = runs.stream().map(RunId::value).toArray();
        executeUpdate(SCHEDULE, period.toMillis(), connection.createArrayOf("uuid", ids));
        connection.commit();
        connection.setAutoCommit(true);
    }

    /** Deletes the jobs and triggers of all runs, which an older release would not have stored. */
    public void deleteTriggers() throws SQLException {
        for (String table : List.of("qrtz_simple_triggers", "qrtz_triggers", "qrtz_job_details")) {
            executeUpdate("delete from " + table + " where sched_name = 'runs'");
        }
    }

    private static String webhookClusterName(RunId run) {
        return "talk-" + run.toString().substring(0, 8);
    }

    private void insertRun(RunId run, String cluster, List<PlannedStep> steps, boolean isRollingBack)
            throws SQLException {
        ChangePlan plan =
                new ChangePlan("kill", new ClusterName(cluster), "test", "Counts.", List.of(), List.of(), steps);
        String digest = PlanSerializer.digestOf(plan).value();
        executeUpdate(INSERT_PLAN, cluster, digest, PlanSerializer.toYaml(plan));
        executeUpdate(
                INSERT_RUN,
                run.value(),
                cluster,
                digest,
                isRollingBack ? "ROLLING_BACK" : "RUNNING",
                isRollingBack ? "BACK" : "FORWARD");
        if (isRollingBack) {
            executeUpdate(INSERT_DONE_ATTEMPT, run.value());
        }
    }

    private static PlannedStep plannedStep(String id, Step apply, boolean hasUndo) {
        Undo undo = hasUndo ? Undo.by(apply, "Counts.") : Undo.none("Not wanted.");
        return new PlannedStep(
                new StepId(id),
                "phase",
                "Step " + id,
                apply,
                undo,
                "To count.",
                Duration.ofMinutes(1),
                Duration.ofHours(1));
    }

    private static void importClusters(ConvoyClient client, List<String> names) {
        Fleet fleet = new Fleet(
                "kill-" + UUID.randomUUID().toString().substring(0, 8),
                names.stream().map(TestClusters::withTargetDatacenter).toList());
        String file = InventoryExport.toYaml(fleet).replace("10.0.", "127.0.");
        client.postBytes("/inventory/imports?format=yaml&dryRun=false", file.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the cells whose runs the instance currently holds. */
    public List<KillCell> listHeldBy(TestInstance instance, List<KillCell> cells) throws SQLException {
        List<String> heldRunIds = queryStrings("""
                select trigger_name from qrtz_fired_triggers
                where sched_name = 'runs' and state = 'EXECUTING' and instance_name like ?
                """, instance.namePrefix() + "%");
        return cells.stream()
                .filter(cell -> heldRunIds.contains(cell.run().toString()))
                .toList();
    }

    /** Returns the states of the runs, in any order. */
    public List<String> readStates(List<RunId> runs) throws SQLException {
        Object[] ids = runs.stream().map(RunId::value).toArray();
        return queryStrings("select state from run where id = any (?)", connection.createArrayOf("uuid", ids));
    }

    /** Returns one line for each attempt of the run, with its step, direction, number and result. */
    public List<String> readAttempts(RunId run) throws SQLException {
        return queryStrings("""
                select concat_ws(' ', step, direction, number, result) from step_attempt where run = ?
                order by step, direction, number
                """, run.value());
    }

    /** Returns the steps that the audit log records as done or undone. */
    public List<String> readAuditedSteps(RunId run) throws SQLException {
        return queryStrings("""
                select details::json ->> 'step' from audit_entry
                where act like 'step.%done%' and details::json ->> 'run' = ? order by sequence
                """, run.toString());
    }

    private List<String> queryStrings(String sql, Object parameter) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setObject(1, parameter);
            try (ResultSet rows = statement.executeQuery()) {
                List<String> values = new ArrayList<>();
                while (rows.next()) {
                    values.add(rows.getString(1));
                }
                return values;
            }
        }
    }

    private void executeUpdate(String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            statement.execute();
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
