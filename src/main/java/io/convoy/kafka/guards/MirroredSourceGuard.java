package io.convoy.kafka.guards;

import io.convoy.execution.guard.DeletionGuard;
import io.convoy.execution.notes.StepObjection;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Position;
import io.convoy.execution.run.RunState.Direction;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Cluster;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.model.ConsumptionSnapshot;
import io.convoy.kafka.model.LogSpan;
import io.convoy.kafka.model.PartitionId;
import io.convoy.kafka.twoclusters.EndOffsets;
import io.convoy.kafka.twoclusters.MirrorBacklog;
import io.convoy.kafka.twoclusters.MirrorMakerReconciler;
import io.convoy.plan.model.GeneralStep.RetireNodes;
import io.convoy.plan.model.Step;
import io.convoy.provision.ProvisionerSelector;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Allows the source cluster of a MirrorMaker migration to be deleted only when its last record has been copied to the
 * destination and nothing has been written for the plan's quiet period. Plans from earlier Convoy releases stop
 * MirrorMaker before they delete the source; in those plans the same check also runs before MirrorMaker is stopped.
 */
@Singleton
public final class MirroredSourceGuard implements DeletionGuard {

    private final ClusterContents.Factory clusters;
    private final ClusterTeardownCheck teardown;
    /**
     * Restarts dead or failed MirrorMaker workers, and describes the problem for the operator; empty if MirrorMaker is
     * healthy.
     */
    private final BiFunction<Cluster, Instant, Optional<String>> keepMirrorRunning;

    @Inject
    public MirroredSourceGuard(
            KafkaConnections connections, ProvisionerSelector provisioners, MirrorMakerReconciler reconciler) {
        this(LiveClusterContents.createFactory(connections), provisioners, reconciler::keepRunning);
    }

    MirroredSourceGuard(
            ClusterContents.Factory clusters,
            ProvisionerSelector provisioners,
            BiFunction<Cluster, Instant, Optional<String>> keepMirrorRunning) {
        this.clusters = clusters;
        this.teardown = new ClusterTeardownCheck(provisioners);
        this.keepMirrorRunning = keepMirrorRunning;
    }

    /**
     * Describes the data that the step could lose if this guard were skipped; empty if the guard does not apply to the
     * step.
     */
    @Override
    public Optional<StepObjection> findRisk(Step step, Position position) {
        return TwoClusterRun.of(position.plan())
                .filter(run -> run.isMirrored() && position.direction() == Direction.FORWARD)
                .map(TwoClusterRun::source)
                .filter(source -> TwoClusterRun.deletesBrokers(step, source)
                        || (TwoClusterRun.stopsMirror(step)
                                && position.completedSteps().stream()
                                        .noneMatch(done -> TwoClusterRun.deletesBrokers(done, source))))
                .map(source ->
                        TopicLosses.ofWholeCluster(source, "Every record there that MirrorMaker has not copied"));
    }

    @Override
    public Optional<Outcome> check(Step step, Position position, StepContext context) {
        TwoClusterRun run = TwoClusterRun.of(position.plan()).orElseThrow();
        boolean hasMirror = position.completedSteps().stream().noneMatch(TwoClusterRun::stopsMirror);
        return TwoClusterRun.stopsMirror(step)
                ? verifyFullyMirrored(run, hasMirror, context)
                : teardown.check((RetireNodes) step, true, context, () -> verifyFullyMirrored(run, hasMirror, context));
    }

    /**
     * Returns the outcome that holds the step back while the source has hidden topics, uncopied records or recent
     * writes; empty if it may proceed. Topics whose loss an operator has accepted are ignored. If records remain to be
     * copied, this method may restart MirrorMaker.
     *
     * @param hasMirror whether no completed step has stopped MirrorMaker yet
     */
    private Optional<Outcome> verifyFullyMirrored(TwoClusterRun run, boolean hasMirror, StepContext context) {
        ClusterContents source = clusters.openSide(context.cluster(), run.source());
        TopicLosses losses = new TopicLosses(run.source(), context);
        Optional<Outcome> hiddenTopicsOutcome = losses.checkLogDirectories(source);
        if (hiddenTopicsOutcome.isPresent()) {
            return hiddenTopicsOutcome;
        }
        ClusterContents destination = clusters.openSide(context.cluster(), run.destination());
        Function<PartitionId, Optional<Long>> copiedOffsets = destination.readCopiedOffsets(run.source());
        ConsumptionSnapshot copies = new ConsumptionSnapshot(destination.readLogs(), List.of());
        // Read the source's end offsets last, to minimise the time in which a new write could go unnoticed before the
        // deletion.
        Map<PartitionId, LogSpan> logs = new HashMap<>(source.readLogs());
        logs.keySet().removeIf(partition -> losses.isAccepted(partition.topic()));

        Map<PartitionId, Long> backlog = MirrorBacklog.findBacklog(logs, copiedOffsets, source, 0);
        backlog.keySet()
                .forEach(
                        partition -> losses.add(partition.topic(), "It holds records that MirrorMaker has not copied"));
        logs.forEach((partition, log) -> copiedOffsets
                .apply(partition)
                .filter(offset -> !log.isEmpty())
                .ifPresent(offset -> {
                    LogSpan copy = copies.logSpanOf(new PartitionId(
                            run.mirrorPrefix().orElseThrow() + partition.topic(), partition.partition()));
                    if (offset > log.end() || copy.end() == 0) {
                        losses.add(
                                partition.topic(),
                                "MirrorMaker's offsets do not fit the logs: the topic was deleted or"
                                        + " recreated in one of the clusters");
                    }
                }));
        EndOffsets ends = EndOffsets.observe(run.source(), logs, Set.of(), context);
        losses.addRecentWrites(ends, run.quiet());
        context.notes()
                .putMeasurement(
                        "kafka/last-proof/" + run.source(),
                        ends.toMeasurement(
                                "End offsets of " + run.source() + " at the last check before its deletion",
                                "The end offsets were compared with those of every earlier check, and"
                                        + " with the offsets that MirrorMaker has recorded. Each copied partition"
                                        + " has a log in "
                                        + run.destination() + ".",
                                List.of(
                                        TopicLosses.describeBlindSpot(run.quiet()),
                                        "The contents of the records were not compared.",
                                        "Topics that an override named as lost are left out."),
                                context.now()));
        String remedy = "Move its producers to " + run.destination()
                + "; the step continues by itself when all records are copied.";
        return losses.raiseObjections(
                        backlog.isEmpty() ? remedy : remedy + " " + resumeCopying(hasMirror, context), List.of())
                .or(() -> losses.awaitQuiet(ends.firstRead(), run.quiet()));
    }

    private String resumeCopying(boolean hasMirror, StepContext context) {
        return hasMirror
                ? keepMirrorRunning.apply(context.cluster(), context.now()).orElse("MirrorMaker is running.")
                : "MirrorMaker has been stopped: start it again with the same settings, and stop it after this step.";
    }
}
