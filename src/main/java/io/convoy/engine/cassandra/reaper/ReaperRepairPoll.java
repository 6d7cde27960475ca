package io.convoy.engine.cassandra.reaper;

import io.convoy.common.base.Texts;
import io.convoy.engine.cassandra.model.RepairStatus;
import io.convoy.engine.cassandra.model.RepairStatus.State;
import io.convoy.engine.cassandra.reaper.ReaperClient.ReaperJob;
import io.convoy.engine.cassandra.reaper.ReaperClient.RepairRun;
import io.convoy.engine.cassandra.reaper.ReaperRepairProgress.Remainder;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One poll of a {@link ReaperRepair}. The first run covers the tables that Reaper chooses, and further runs name those
 * that it left out. The keyspace's other jobs are paused only while one of these runs is running.
 */
final class ReaperRepairPoll {

    /** The names are part of the URL, and Reaper accepts 8 KiB of headers. */
    private static final int MAX_TABLES_PER_RUN = 100;

    private static final int MAX_LISTED_TABLES = 10;
    private static final Set<String> ABORTABLE_STATES = Set.of("NOT_STARTED", "RUNNING", "PAUSED");

    private final ReaperClient reaper;
    private final Consumer<ReaperRepairProgress> store;
    private ReaperRepairProgress progress;

    ReaperRepairPoll(ReaperClient reaper, ReaperRepairProgress progress, Consumer<ReaperRepairProgress> store) {
        this.reaper = reaper;
        this.progress = progress;
        this.store = store;
    }

    RepairStatus advance(
            String clusterName, String keyspace, List<String> tables, Set<String> datacenters, boolean mayRun) {
        RepairStatus status = findRun()
                .map(run -> follow(run, tables, mayRun))
                .orElseGet(() -> createRun(clusterName, keyspace, tables, datacenters, mayRun));
        if (status.state() != State.RUNNING) {
            resumeOtherJobs();
        }
        return status;
    }

    void stop(boolean isFinal) {
        findRun().ifPresent(isFinal ? this::abort : this::pause);
        resumeOtherJobs();
    }

    private Optional<RepairRun> findRun() {
        return progress.runId().flatMap(reaper::findRepair);
    }

    private RepairStatus createRun(
            String clusterName, String keyspace, List<String> tables, Set<String> datacenters, boolean mayRun) {
        List<String> remaining = listRemainingTables(tables);
        if (progress.remainder().isPresent() && remaining.isEmpty()) {
            return new RepairStatus(State.DONE, 1, progress.remainder().get().evidence());
        }
        if (!mayRun) {
            return new RepairStatus(State.IDLE, 0, "Reaper has not started");
        }
        Optional<String> cluster = reaper.findClusterName(clusterName);
        if (cluster.isEmpty()) {
            return new RepairStatus(
                    State.FAILED,
                    0,
                    "Reaper does not know the cluster " + clusterName
                            + ": register it there, or remove access.reaper from the inventory");
        }
        List<String> named = progress.remainder().isEmpty()
                ? List.of()
                : remaining.stream().limit(MAX_TABLES_PER_RUN).toList();
        Optional<RepairRun> run = reaper.findRepairByCause(cluster.get(), progress.cause())
                .or(() -> reaper.createRepair(cluster.get(), keyspace, named, datacenters, progress.cause()));
        if (run.isEmpty()) {
            return new RepairStatus(
                    State.FAILED,
                    0,
                    "Reaper refuses to create the run: see its log. Before version 3, it refuses a run that overlaps"
                            + " a schedule: delete the schedule for now, or remove access.reaper from the inventory");
        }
        save(progress.withRun(run.get().job().id(), false));
        return follow(run.get(), tables, true);
    }

    private List<String> listRemainingTables(List<String> tables) {
        return progress.remainder()
                .map(remainder ->
                        remainder.tables().stream().filter(tables::contains).toList())
                .orElse(tables);
    }

    private RepairStatus follow(RepairRun run, List<String> tables, boolean mayRun) {
        if (run.isIncremental()) {
            return discard(run, State.STOPPED, "is incremental, so it skips data that is marked as repaired");
        }
        return switch (run.state()) {
            case "DONE" -> finish(run, tables);
            case "NOT_STARTED", "RUNNING", "PAUSED", "ERROR" ->
                progress.remainder().isPresent() && !tables.containsAll(run.tables())
                        ? discard(run, State.WAITING, "names a dropped table, so another run replaces it")
                        : steer(run, mayRun);
            default -> discard(run, State.STOPPED, "is " + run.state() + ", so the keyspace needs a new run");
        };
    }

    private RepairStatus steer(RepairRun run, boolean mayRun) {
        double fraction = (double) run.segmentsDone() / Math.max(1, run.segments());
        if (run.state().equals("PAUSED") && !progress.mayResume()) {
            return new RepairStatus(State.WAITING, fraction, describe(run, "was paused in Reaper: resume it there"));
        }
        if (run.state().equals("ERROR") && !progress.mayResume()) {
            save(progress.withRun(run.job().id(), true));
            return new RepairStatus(
                    State.STOPPED, fraction, describe(run, "ended with an error (" + run.lastEvent() + ")"));
        }
        if (mayRun) {
            start(run);
        } else {
            pause(run);
        }
        return new RepairStatus(
                mayRun ? State.RUNNING : State.IDLE,
                fraction,
                describe(run, "has repaired " + run.segmentsDone() + " of " + run.segments() + " segments"));
    }

    private RepairStatus finish(RepairRun run, List<String> tables) {
        List<String> wanted = listRemainingTables(tables);
        List<String> missing =
                wanted.stream().filter(table -> !run.covers(table)).toList();
        if (progress.remainder().isPresent() && !missing.isEmpty() && missing.equals(wanted)) {
            return discard(
                    run, State.STOPPED, "left out the tables " + Texts.abbreviateList(missing, MAX_LISTED_TABLES));
        }
        String result = describe(run, "repaired all " + run.segments() + " segments");
        String evidence = progress.remainder()
                .map(earlier -> earlier.evidence() + "; " + result + " of tables that the first run left out: "
                        + Texts.abbreviateList(run.tables(), MAX_LISTED_TABLES))
                .orElse(result);
        if (missing.isEmpty()) {
            return new RepairStatus(State.DONE, 1, evidence);
        }
        save(progress.withNextRun(Optional.of(new Remainder(missing, evidence))));
        return new RepairStatus(
                State.RUNNING,
                0,
                "another run follows for the tables " + Texts.abbreviateList(missing, MAX_LISTED_TABLES));
    }

    private RepairStatus discard(RepairRun run, State state, String reason) {
        abort(run);
        save(progress.withNextRun(progress.remainder()));
        return new RepairStatus(state, 0, describe(run, reason));
    }

    private void start(RepairRun run) {
        if (!run.state().equals("RUNNING")) {
            List<ReaperJob> others = reaper.listActiveJobs(run.cluster(), run.keyspace()::equals);
            save(progress.withPausedJobs(Stream.concat(progress.listPausedJobs().stream(), others.stream())));
            others.forEach(reaper::pauseJob);
            reaper.resumeJob(run.job());
        }
        save(progress.withRun(run.job().id(), false));
    }

    private void pause(RepairRun run) {
        if (run.state().equals("RUNNING")) {
            save(progress.withRun(run.job().id(), true));
            reaper.pauseJob(run.job());
        }
    }

    private void abort(RepairRun run) {
        if (ABORTABLE_STATES.contains(run.state())) {
            reaper.abortRepair(run.job());
        }
    }

    private void resumeOtherJobs() {
        reaper.resumePausedJobs(
                progress.listPausedJobs(),
                settled -> save(progress.withPausedJobs(
                        progress.listPausedJobs().stream().filter(job -> !job.equals(settled)))));
    }

    private void save(ReaperRepairProgress next) {
        store.accept(next);
        progress = next;
    }

    private static String describe(RepairRun run, String event) {
        return "Reaper's run " + run.job().id() + " " + event;
    }
}
