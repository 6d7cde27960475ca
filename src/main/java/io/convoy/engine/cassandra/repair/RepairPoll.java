package io.convoy.engine.cassandra.repair;

import io.convoy.engine.cassandra.model.AdaptiveConcurrencyLimit;
import io.convoy.engine.cassandra.model.RepairStatus;
import io.convoy.engine.cassandra.model.RepairStatus.State;
import io.convoy.engine.cassandra.reaper.ReaperRepair;
import io.convoy.engine.cassandra.reaper.ReaperRepairProgress;
import io.convoy.engine.cassandra.repair.RepairProgress.KeyspaceRepair;
import io.convoy.engine.cassandra.verify.FullRepair;
import io.convoy.engine.cassandra.verify.FullRepairProgress;
import io.convoy.migration.aftercare.AftercareSettings;
import io.convoy.migration.aftercare.CheckResult;
import io.convoy.migration.aftercare.ItemContext;
import io.convoy.migration.execution.run.StreamGate;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One poll of a cluster's repair. A repair consists of many repair commands, which the nodes run in the background. A
 * poll leaves large commands running and returns. It waits for small commands and starts the next ones, for up to
 * {@link #BUDGET}, so that the interval between polls does not dominate the repair's duration.
 */
final class RepairPoll {

    private static final Duration BUDGET = Duration.ofSeconds(10);
    private static final Duration SMALL_COMMAND_WAIT = Duration.ofMillis(100);
    private static final Duration RUNNING_POLL_INTERVAL = Duration.ofSeconds(1);
    static final Duration WAITING_POLL_INTERVAL = Duration.ofSeconds(5);
    private static final Duration FAILURE_POLL_INTERVAL = Duration.ofMinutes(5);
    private static final String REST_REASON = "The repair rests, because the clients' requests were slow";

    private final ItemContext context;
    private final FullRepair fullRepair;
    private final Optional<ReaperRepair> reaper;
    private final Supplier<AdaptiveConcurrencyLimit> latencySampler;
    private final AftercareSettings settings;
    private final StreamGate streams;
    private RepairProgress progress;

    RepairPoll(
            ItemContext context,
            FullRepair fullRepair,
            Optional<ReaperRepair> reaper,
            Supplier<AdaptiveConcurrencyLimit> latencySampler,
            AftercareSettings settings,
            StreamGate streams) {
        this.streams = streams;
        this.context = context;
        this.fullRepair = fullRepair;
        this.reaper = reaper;
        this.latencySampler = latencySampler;
        this.settings = settings;
        this.progress = context.loadMemory(RepairProgress.class)
                .orElseGet(() -> RepairProgress.start(measureKeyspaces(fullRepair), fullRepair.limit(), context.now()));
    }

    private static List<KeyspaceRepair> measureKeyspaces(FullRepair fullRepair) {
        return fullRepair.listKeyspaces().stream()
                .map(name -> new KeyspaceRepair(
                        name,
                        fullRepair.findReasonToSkip(name).isPresent() ? 0 : fullRepair.estimateBytesPerNode(name),
                        Optional.empty()))
                .toList();
    }

    CheckResult run() {
        long startNanos = System.nanoTime();
        while (progress.findCurrent().isPresent()) {
            KeyspaceRepair keyspace = progress.findCurrent().orElseThrow();
            double fractionBefore = progress.fractionOfCluster();
            Optional<String> withholdReason = findWithholdReason(context, streams);
            RepairStatus status = advance(keyspace, withholdReason.isPresent() ? 0 : limitCommands());
            save(
                    status.state() == State.DONE
                            ? progress.finishCurrent(status.detail(), context.now())
                            : progress.withFraction(status.fraction(), context.now()));
            if (progress.findCurrent().isEmpty()) {
                break;
            }
            CheckResult result = toResult(keyspace.name(), status, withholdReason);
            boolean continues = status.state() == State.DONE || status.state() == State.ENDING_SOON;
            if (!continues
                    || System.nanoTime() - startNanos > BUDGET.toNanos()
                    || !(result instanceof CheckResult.Running running)) {
                return result;
            }
            // This also ends the poll if an operator has paused the repair.
            context.reportProgress(running);
            if (progress.fractionOfCluster() <= fractionBefore) {
                LockSupport.parkNanos(SMALL_COMMAND_WAIT.toNanos());
            }
        }
        return new CheckResult.Done(
                "The full repair that started at " + progress.startedAt().truncatedTo(ChronoUnit.SECONDS)
                        + " has finished",
                Stream.concat(
                                progress.listEvidence().stream(),
                                Stream.of(
                                        "Not covered: keyspaces and tables that were created, and writes that were missed, after their turn"))
                        .toList());
    }

    /** Returns why no command may start now, if that is so. */
    static Optional<String> findWithholdReason(ItemContext context, StreamGate streams) {
        return context.findWithholdReason()
                .or(() -> streams.requestStart().isPresent()
                        ? Optional.empty()
                        : Optional.of("The repair pauses for schema changes"));
    }

    private int limitCommands() {
        AdaptiveConcurrencyLimit limit = latencySampler.get();
        save(progress.withPace(progress.pace().withSample(limit, context.now())));
        return progress.pace().limitCommands(limit, settings.repairRest(), context.now());
    }

    private RepairStatus advance(KeyspaceRepair keyspace, int maxRunning) {
        Optional<String> reasonToSkip = fullRepair.findReasonToSkip(keyspace.name());
        if (reasonToSkip.isPresent()) {
            reaper.ifPresent(repair -> progress.reaper().ifPresent(state -> repair.stop(state, true, unused -> {})));
            return new RepairStatus(State.DONE, 1, "not repaired, because " + reasonToSkip.get());
        }
        if (reaper.isPresent()) {
            ReaperRepairProgress state = progress.reaper().orElseGet(ReaperRepairProgress::start);
            save(progress.withReaper(state));
            return reaper.get()
                    .advance(
                            fullRepair.ring().clusterName(),
                            keyspace.name(),
                            fullRepair.listTables(keyspace.name()),
                            fullRepair.limit().isPresent() ? fullRepair.listDatacenters(keyspace.name()) : Set.of(),
                            state,
                            maxRunning > 0,
                            next -> save(progress.withReaper(next)));
        }
        FullRepair.Result result = fullRepair.advance(
                keyspace.name(),
                progress.own()
                        .orElseGet(() -> FullRepairProgress.start(
                                keyspace.bytesPerNode(),
                                settings.repairBatchSize().asLongValue())),
                maxRunning,
                streams,
                context.now());
        // The progress of a finished keyspace is not saved, because it has no batch left to advance.
        if (result.status().state() != State.DONE) {
            save(progress.withOwn(result.progress()));
        }
        return result.status();
    }

    private void save(RepairProgress next) {
        if (!next.equals(progress)) {
            context.saveMemory(next);
            progress = next;
        }
    }

    private CheckResult toResult(String keyspace, RepairStatus status, Optional<String> withholdReason) {
        String detail = "Keyspace " + keyspace + ": " + status.detail();
        List<String> evidence = progress.listEvidence();
        Optional<Double> fraction = Optional.of(progress.fractionOfCluster());
        if (Set.of(State.RUNNING, State.ENDING_SOON, State.WAITING).contains(status.state())
                && progress.pace().isStalled(context.now())) {
            return new CheckResult.Failed(
                    detail + ". The repair has made no progress for an hour"
                            + (status.state() == State.WAITING ? "" : ": check the logs of the nodes, or of Reaper"),
                    evidence,
                    Optional.of(WAITING_POLL_INTERVAL));
        }
        return switch (status.state()) {
            case RUNNING, ENDING_SOON, DONE ->
                new CheckResult.Running(detail, evidence, fraction, RUNNING_POLL_INTERVAL);
            // A rest because of high client latency is reported as running. Its time then counts as work, so the
            // expected end allows for further rests.
            case IDLE ->
                withholdReason.isPresent()
                        ? new CheckResult.Waiting(withholdReason.get(), evidence, fraction, WAITING_POLL_INTERVAL)
                        : new CheckResult.Running(REST_REASON, evidence, fraction, RUNNING_POLL_INTERVAL);
            case WAITING -> new CheckResult.Waiting(detail, evidence, fraction, WAITING_POLL_INTERVAL);
            case FAILED ->
                new CheckResult.Failed(detail + "; Convoy tries again", evidence, Optional.of(FAILURE_POLL_INTERVAL));
            case STOPPED ->
                new CheckResult.Failed(detail + ": start the repair again to continue", evidence, Optional.empty());
        };
    }
}
