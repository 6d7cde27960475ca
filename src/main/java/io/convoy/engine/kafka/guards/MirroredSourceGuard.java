package io.convoy.engine.kafka.guards;

import io.convoy.common.base.Deletable;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.offsets.ContentSampler;
import io.convoy.engine.kafka.offsets.TopicOwnership;
import io.convoy.engine.kafka.twoclusters.EndOffsets;
import io.convoy.engine.kafka.twoclusters.GroupWaivers;
import io.convoy.engine.kafka.twoclusters.MirrorBacklog;
import io.convoy.engine.kafka.twoclusters.MirrorHistory;
import io.convoy.engine.kafka.twoclusters.MirrorMakerReconciler;
import io.convoy.engine.kafka.twoclusters.MirrorReading;
import io.convoy.migration.execution.guard.DeletionGuard;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.provision.ProvisionerSelector;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Allows the source cluster of a MirrorMaker migration to be deleted only when its last record has been copied to the
 * destination, a sample of every partition equals its copy, and nothing has been written for the plan's quiet period. Plans from earlier Convoy releases stop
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
    private final Function<StepContext, Optional<String>> keepMirrorRunning;

    @Inject
    public MirroredSourceGuard(
            KafkaConnections connections, ProvisionerSelector provisioners, MirrorMakerReconciler reconciler) {
        this(LiveClusterContents.createFactory(connections), provisioners, reconciler::keepRunning);
    }

    MirroredSourceGuard(
            ClusterContents.Factory clusters,
            ProvisionerSelector provisioners,
            Function<StepContext, Optional<String>> keepMirrorRunning) {
        this.clusters = clusters;
        this.teardown = new ClusterTeardownCheck(provisioners);
        this.keepMirrorRunning = keepMirrorRunning;
    }

    @Override
    public StepObjection describeRisk(Step step, Position position) {
        TwoClusterRun run = TwoClusterRun.of(position.plan()).orElseThrow();
        return TopicLosses.ofWholeCluster(run.source(), "Every record there that MirrorMaker has not copied");
    }

    @Override
    public boolean covers(Deletable subject, Step step, Position position) {
        return subject instanceof Deletable.Topics topics && TwoClusterRun.deletesBrokers(step, topics.datacenter());
    }

    @Override
    public Optional<Outcome> check(Step step, Position position, StepContext context) {
        TwoClusterRun run = TwoClusterRun.of(position.plan()).orElseThrow();
        boolean hasMirror = position.completedSteps().stream().noneMatch(TwoClusterRun::stopsMirror);
        Supplier<Optional<Outcome>> proof =
                () -> verifyFullyMirrored(run, hasMirror, new TopicLosses(run.source(), step, context), context);
        return TwoClusterRun.deletesBrokers(step, run.source())
                ? teardown.check((RetireNodes) step, true, context, proof)
                : proof.get();
    }

    /**
     * Returns the outcome that holds the step back while the source has hidden topics, uncopied records, recent
     * writes, or other access rules than the destination; empty if it may proceed. Topics whose loss an operator has accepted are ignored. If records remain to be
     * copied, this method may restart MirrorMaker.
     *
     * @param hasMirror whether no completed step has stopped MirrorMaker yet
     */
    private Optional<Outcome> verifyFullyMirrored(
            TwoClusterRun run, boolean hasMirror, TopicLosses losses, StepContext context) {
        ClusterContents source = clusters.openSide(context, run.source());

        Optional<Outcome> hiddenTopicsOutcome = losses.checkLogDirectories(source);
        if (hiddenTopicsOutcome.isPresent()) {
            return hiddenTopicsOutcome;
        }
        ClusterContents destination = clusters.openSide(context, run.destination());
        List<StepObjection> accessDifferences = run.listAccessObjections(source, destination, context);
        List<StepObjection> lateReaders = listLateReaders(run, source, context);
        MirrorReading reading = run.readMirror(source, destination);
        MirrorHistory history = MirrorHistory.observe(reading, false, context);
        Map<String, String> incompleteCopies = history.describeIncompleteCopies();
        incompleteCopies.keySet().removeIf(losses::isAccepted);
        incompleteCopies.forEach(losses::add);
        ContentSampler sampler = new ContentSampler(run.toMirrorRoute(), source, destination);
        ContentSamples.Verdict samples = ContentSamples.advance(
                sampler, reading, topic -> losses.isAccepted(topic) || incompleteCopies.containsKey(topic), context);
        samples.differences().forEach(losses::add);
        // Read the source's end offsets last, to minimise the time in which a new write could go unnoticed before the
        // deletion.
        Map<PartitionId, LogSpan> logs = new HashMap<>(source.readLogs());
        logs.keySet().removeIf(partition -> losses.isAccepted(partition.topic()));

        Map<PartitionId, Long> backlog = MirrorBacklog.findBacklog(logs, reading::findCopiedOffset, source);
        backlog.keySet()
                .forEach(
                        partition -> losses.add(partition.topic(), "It holds records that MirrorMaker has not copied"));
        EndOffsets ends = EndOffsets.observe(run.source(), logs, Set.of(), context);
        losses.addRecentWrites(ends, run.quiet());
        context.notes()
                .putMeasurement(
                        "kafka/last-proof/" + run.source(),
                        ends.toMeasurement(
                                losses.nameLastCheck(),
                                "The end offsets were compared with those of every earlier check, and"
                                        + " with the offsets that MirrorMaker has recorded. Each copied partition"
                                        + " has a log in "
                                        + run.destination() + ".",
                                List.of(
                                        TopicLosses.describeBlindSpot(run.quiet()),
                                        "The contents of the records were compared only in a sample.",
                                        "Topics that an override named as lost are left out."),
                                context.now()));
        List<String> remedies = new ArrayList<>();
        if (!accessDifferences.isEmpty()) {
            remedies.add("Resolve the differences in access.");
        }
        if (!lateReaders.isEmpty()) {
            remedies.add(
                    "Move the consumers that still read in " + run.source() + ", and then delete their groups there.");
        }
        if (!incompleteCopies.keySet().stream().allMatch(history::isBeingCompared)
                || !samples.differences().isEmpty()) {
            remedies.add(MirrorHistory.REMEDY);
        } else if (!incompleteCopies.isEmpty()) {
            remedies.add(MirrorHistory.COMPARISON_REMEDY);
        }
        if (!backlog.isEmpty()
                || !ends.listChangedWithin(run.quiet(), context.now()).isEmpty()) {
            remedies.add("Move its producers to " + run.destination()
                    + "; the step continues by itself when all records are copied.");
        }
        if (!backlog.isEmpty()) {
            remedies.add(resumeCopying(hasMirror, context));
        }
        return losses.raiseObjections(
                        String.join(" ", remedies),
                        Stream.concat(accessDifferences.stream(), lateReaders.stream())
                                .toList())
                .or(() -> losses.awaitQuiet(ends.firstRead(), run.quiet()))
                .or(samples::awaitRemaining);
    }

    /** A consumer that uses {@code assign()} is no member of its group, so only its commits show that it has stayed behind. */
    private static List<StepObjection> listLateReaders(TwoClusterRun run, ClusterContents source, StepContext context) {
        return source.readGroups().stream()
                .filter(group -> TopicOwnership.hasCommittedAfterLeaving(group, context.notes()))
                .map(group -> GroupWaivers.toObjection(
                        group.name(), "has committed in " + run.source() + " since it was moved"))
                .filter(objection -> !StepObjections.isWaived(context, objection.name()))
                .toList();
    }

    private String resumeCopying(boolean hasMirror, StepContext context) {
        return hasMirror
                ? keepMirrorRunning.apply(context).orElse("MirrorMaker is running.")
                : "MirrorMaker has been stopped: start it again with the same settings, and stop it after this step.";
    }
}
