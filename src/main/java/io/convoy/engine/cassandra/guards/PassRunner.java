package io.convoy.engine.cassandra.guards;

import io.convoy.engine.cassandra.baseline.HintLossSnapshot;
import io.convoy.engine.cassandra.baseline.LossLog;
import io.convoy.engine.cassandra.baseline.Pass;
import io.convoy.engine.cassandra.baseline.PassLog;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.verify.KeyspaceRepairProgress;
import io.convoy.engine.cassandra.verify.PullJob;
import io.convoy.engine.cassandra.verify.WaivedTables;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.condition.Effect;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StepContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Advances open passes by one poll. A keyspace is pulled in batches, each a fixed part of the ring, and nothing reopens a
 * finished one. A batch counts only if no node has lost its storage meanwhile, because a replacement may have streamed from
 * a neighbour that had not pulled yet.
 */
record PassRunner(GuardClusterAccess clusterAccess, Ring ring, Position position, StepContext context) {

    private static final NoteKey<Cursor> KEY = new NoteKey<>("pass-cursor", Cursor.class);

    private static final Duration SHORTEST_POLL = Duration.ofMillis(500);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

    /** A longer time between two polls was a pause. */
    private static final Duration LONGEST_POLL = Duration.ofMinutes(15);

    /** From this size on, a command takes minutes, and frequent polls gain nothing. */
    private static final long LARGE_BYTES = 32L << 30;

    /** A flow's current pass. */
    record Work(PassRequest request, Keyspace keyspace, Pass pass) {}

    /**
     * The progress of a pass. Its first three times are those of the {@link LossLog}.
     *
     * @param fraction the most that was ever done, so that a repeated batch does not lower it
     * @param runningAt the last poll, if it has left commands running
     * @param failure why commands keep failing. It stays while they are repeated, so that an operator can act on it.
     */
    record Cursor(
            Instant openedAt,
            Instant startedAt,
            Instant batchStartedAt,
            int sectors,
            int batch,
            Optional<KeyspaceRepairProgress> commands,
            double fraction,
            Duration worked,
            Optional<Instant> runningAt,
            Optional<String> failure) {

        private Cursor after(PullJob.Result result, int batches, Instant now) {
            Duration elapsed = runningAt
                    .map(last -> Duration.between(last, now))
                    .filter(time -> time.compareTo(LONGEST_POLL) <= 0)
                    .orElse(Duration.ZERO);
            return new Cursor(
                    openedAt,
                    startedAt,
                    batchStartedAt,
                    sectors,
                    batch,
                    result.progress(),
                    Math.max(fraction, (batch + result.fraction()) / batches),
                    worked.plus(elapsed),
                    Optional.of(now).filter(any -> result.isRunning()),
                    result.failure()
                            .or(() -> failure.filter(any -> (batch + result.fraction()) / batches <= fraction)));
        }

        private Cursor atBatch(int next, Instant start) {
            return new Cursor(
                    openedAt,
                    startedAt,
                    start,
                    sectors,
                    next,
                    Optional.empty(),
                    fraction,
                    worked,
                    Optional.empty(),
                    Optional.empty());
        }
    }

    Outcome advance(List<Work> works) {
        Set<String> waived = WaivedTables.list(context);
        List<PullJob> jobs = new ArrayList<>();
        for (Work work : works) {
            Cursor cursor = loadCursor(work);
            List<String> tables = work.keyspace.tables().stream()
                    .map(Keyspace.Table::name)
                    .filter(table ->
                            (work.pass.tables().isEmpty() || work.pass.tables().contains(table))
                                    && !waived.contains(work.keyspace.name() + "." + table))
                    .toList();
            if (tables.isEmpty()) {
                end(work, cursor);
                return describe(works, List.of(), "", Duration.ZERO);
            }
            jobs.add(new PullJob(
                    work.request.flow(),
                    work.keyspace.name(),
                    tables,
                    work.pass.bytesPerNode(),
                    work.pass.usesAllSources(),
                    work.request.lostNodes(),
                    cursor.sectors,
                    cursor.batch,
                    cursor.commands));
        }
        clusterAccess.forgetSharedLayout(context);
        List<PullJob.Result> results =
                clusterAccess.pollPulls(jobs, PlanQueries.findThrottle(position.plan()), context);
        Set<String> downNodes = new TreeSet<>();
        Optional<Outcome> failure = Optional.empty();
        for (int index = 0; index < works.size(); index++) {
            Work work = works.get(index);
            PullJob.Result result = results.get(index);
            downNodes.addAll(record(work, result));
            failure = failure.or(() -> result.progress().flatMap(KeyspaceRepairProgress::findHangingCommand))
                    .or(() -> context.notes()
                            .find(keyOf(work))
                            .flatMap(Cursor::failure)
                            .map(reason -> describeFailure(work, reason)));
        }

        if (failure.isPresent()) {
            return failure.get();
        }
        if (!downNodes.isEmpty()) {
            // The other nodes are those whose counters could not be read at the end of a batch.
            boolean areDown = results.stream()
                    .flatMap(result -> result.downNodes().stream())
                    .toList()
                    .containsAll(downNodes);
            String names = String.join(", ", downNodes);
            String text = "The pass waits for nodes that "
                    + (areDown ? "are down or cut off: " : "Convoy cannot read: ") + names;
            return describe(works, List.of(), ". " + text, RETRY_INTERVAL)
                    .addCondition((areDown ? RunCode.NODES_DOWN : RunCode.NODES_UNREADABLE)
                            .toCondition(names, text)
                            .withEffect(Effect.WAIT));
        }
        if (results.stream().anyMatch(result -> result.fraction() == 1)) {
            return describe(works, List.of(), "", Duration.ZERO);
        }
        return describe(
                works,
                results.stream()
                        .flatMap(result -> result.coordinators().stream())
                        .toList(),
                "",
                jobs.stream().allMatch(job -> job.bytesPerNode() > LARGE_BYTES) ? RETRY_INTERVAL : SHORTEST_POLL);
    }

    private Cursor loadCursor(Work work) {
        return context.notes()
                .find(keyOf(work))
                .filter(cursor -> cursor.openedAt.equals(work.pass.openedAt()))
                .orElseGet(() -> {
                    Instant start = LossLog.find(context.notes()).orElseThrow().at();
                    Cursor cursor = new Cursor(
                            work.pass.openedAt(),
                            start,
                            start,
                            chooseSectors(work),
                            0,
                            Optional.empty(),
                            0,
                            Duration.ZERO,
                            Optional.empty(),
                            Optional.empty());
                    context.notes().put(keyOf(work), cursor);
                    return cursor;
                });
    }

    private int chooseSectors(Work work) {
        double share = Stream.of(
                        work.request.flow().origin(), work.request.flow().destination())
                .mapToDouble(datacenter -> (double) work.keyspace.replication().replicasIn(datacenter)
                        / Math.max(1, ring.peersIn(datacenter).size()))
                .max()
                .orElseThrow();
        return PullJob.chooseSectors(
                ring.peers().stream().mapToInt(Peer::tokenCount).sum(),
                share,
                work.pass.tables().isEmpty()
                        ? work.keyspace.tables().size()
                        : work.pass.tables().size(),
                work.pass.bytesPerNode());
    }

    /** Stores a poll's result, and returns the nodes for which the pass waits. */
    private Collection<String> record(Work work, PullJob.Result result) {
        int batches = PullJob.countBatches(work.pass.bytesPerNode());
        Cursor cursor = loadCursor(work).after(result, batches, context.now());
        context.notes().put(keyOf(work), cursor);
        if (result.fraction() < 1) {
            return result.downNodes();
        }
        HintLossSnapshot reading =
                clusterAccess.readHintLossSnapshot(context.cluster(), ring.addresses(), context.now());
        LossLog log = LossLog.observe(context.notes(), reading, ring);
        List<String> silent = ring.peersIn(work.request.flow().destination()).stream()
                .filter(peer -> !reading.hasNode(peer.hostId()))
                .map(Peer::address)
                .toList();
        if (silent.isEmpty()) {
            int next = cursor.batch
                    + (log.listLostStoragesAfter(cursor.batchStartedAt).isEmpty() ? 1 : 0);
            if (next == batches) {
                end(work, cursor);
            } else {
                context.notes().put(keyOf(work), cursor.atBatch(next, log.at()));
            }
        }
        return silent;
    }

    private void end(Work work, Cursor cursor) {
        clusterAccess.restoreThrottle(context.cluster());
        PassLog.load(context.notes(), work.request.flow())
                .end(work.pass, new Pass.Result(cursor.startedAt, context.now(), cursor.worked), context);
        context.notes().remove(keyOf(work));
    }

    /** The plan cannot foresee the step in which a pass runs, so it does not count against that step's time limit. */
    private Outcome.Waiting describe(
            List<Work> works, List<Progress.Part> coordinators, String remark, Duration delay) {
        double fraction =
                works.stream().mapToDouble(this::measureProgress).min().orElse(1);
        String text = works.stream()
                .map(work -> work.request.flow().destination() + " pulls " + work.keyspace.name() + " from "
                        + work.request.flow().origin())
                .collect(Collectors.joining(", and "));
        return new Outcome.Waiting(
                Progress.of(
                        "A pass is " + (int) (100 * fraction) + " % done: " + text + " ("
                                + works.get(0).pass.describeReason() + ")" + remark,
                        fraction,
                        coordinators),
                delay,
                true);
    }

    private double measureProgress(Work work) {
        double current = context.notes().find(keyOf(work)).map(Cursor::fraction).orElse(0.0);
        double total = 0;
        double done = 0;
        for (Pass pass : PassLog.load(context.notes(), work.request.flow()).passes()) {
            if (pass.openedAt().equals(work.pass.openedAt())) {
                double weight = pass.bytesPerNode() + 1.0;
                total += weight;
                done += weight * (pass.result().isPresent() ? 1 : pass.equals(work.pass) ? current : 0);
            }
        }
        return done / total;
    }

    /** Cassandra's message does not always name the table at fault, so each can be waived. */
    private Outcome describeFailure(Work work, String reason) {
        String summary = "The pulls of " + work.keyspace.name() + " from "
                + work.request.flow().origin() + " keep failing, and are repeated: " + reason;
        List<StepObjection> tables = work.keyspace.tables().stream()
                .map(table -> StepObjection.waivable(
                        "table",
                        work.keyspace.name() + "." + table.name(),
                        "If it is waived, it gets no pass and can lose writes."))
                .toList();
        return StepObjections.raise(CassandraCode.REPLICAS_UNPROVEN, context, summary, tables, RETRY_INTERVAL)
                .orElseThrow();
    }

    private static NoteKey<Cursor> keyOf(Work work) {
        return KEY.child(work.request.flow().origin(), work.request.flow().destination(), work.keyspace.name());
    }
}
