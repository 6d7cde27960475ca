package io.convoy.engine.kafka.guards;

import io.convoy.common.base.Deletable;
import io.convoy.engine.kafka.connection.DestinationInUse;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.offsets.OwnRecordScanner;
import io.convoy.engine.kafka.twoclusters.EndOffsets;
import io.convoy.migration.execution.guard.DeletionGuard;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.TwoClusterStep.ClearDestination;
import io.convoy.migration.provision.ProvisionerSelector;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Allows a rollback to delete MirrorMaker's destination cluster only if the source is readable and the destination
 * holds nothing but copies.
 *
 * <p>An application that both consumes and produces writes to the destination as soon as it is switched over, and
 * nothing copies its records back. The guard treats a record as an application's own if any of these holds:
 *
 * <ul>
 * <li>It is in a partition to which MirrorMaker never copied.
 * <li>Its producer id is not MirrorMaker's.
 * <li>It arrived after MirrorMaker stopped.
 * <li>The {@link OwnRecordScanner} has found it.
 * </ul>
 */
@Singleton
public final class MirrorRollbackGuard implements DeletionGuard {

    private static final NoteKey<Baseline> BASELINE_KEY = new NoteKey<>("kafka/ends-after-mirror", Baseline.class);

    private final ClusterContents.Factory clusters;
    private final ClusterTeardownCheck teardown;

    /** The destination's end offsets, by partition, at the first check after MirrorMaker stopped. */
    record Baseline(Map<String, Long> ends, Instant at) {}

    @Inject
    public MirrorRollbackGuard(KafkaConnections connections, ProvisionerSelector provisioners) {
        this(LiveClusterContents.createFactory(connections), provisioners);
    }

    MirrorRollbackGuard(ClusterContents.Factory clusters, ProvisionerSelector provisioners) {
        this.clusters = clusters;
        this.teardown = new ClusterTeardownCheck(provisioners);
    }

    @Override
    public StepObjection describeRisk(Step step, Position position) {
        TwoClusterRun run = TwoClusterRun.of(position.plan()).orElseThrow();
        return TopicLosses.ofWholeCluster(
                run.destination(), "Every record there that " + run.source() + " does not have");
    }

    @Override
    public boolean covers(Deletable subject, Step step, Position position) {
        return subject.equals(new Deletable.Topics(
                TwoClusterRun.of(position.plan()).orElseThrow().destination()));
    }

    @Override
    public Optional<Outcome> check(Step step, Position position, StepContext context) {
        TwoClusterRun run = TwoClusterRun.of(position.plan()).orElseThrow();
        if (step instanceof ClearDestination) {
            return verifyOnlyCopies(run, context);
        }
        return teardown.check(
                (RetireNodes) step,
                TwoClusterRun.mayDestinationHoldData(position.plan(), context.notes()),
                context,
                () -> verifyOnlyCopies(run, context));
    }

    /**
     * Checks that the destination cluster holds only MirrorMaker's copies of the source's records. Returns the outcome
     * that holds the destination's deletion back; empty if it may be deleted. A destination that holds records must
     * also have been watched for writes throughout the plan's quiet period.
     *
     * <p>Neither cluster is changed. The method stores the end offsets with the run, for later checks and for the
     * report, and records that the destination may hold data.
     */
    private Optional<Outcome> verifyOnlyCopies(TwoClusterRun run, StepContext context) {
        ClusterContents destination = clusters.openSide(context, run.destination());
        TopicLosses losses = new TopicLosses(run.destination(), context);
        Optional<Outcome> hiddenTopicsOutcome = losses.checkLogDirectories(destination);
        DestinationInUse.recordIn(context.notes());
        if (hiddenTopicsOutcome.isPresent()) {
            return hiddenTopicsOutcome;
        }
        Map<PartitionId, LogSpan> logs = new TreeMap<>(destination.readLogs());
        logs.entrySet()
                .removeIf(log -> log.getValue().isEmpty()
                        || losses.isAccepted(log.getKey().topic()));
        Baseline baseline = getOrCreateBaseline(logs, context);
        if (!logs.isEmpty()) {
            addUnmirroredRecords(run, destination, logs, baseline, losses);
            // This read only verifies that the source is intact: it throws unless every source partition has a leader.
            // If one has none, the copies in the destination may be the only remaining data and must not be deleted.
            ClusterContents source = clusters.openSide(context, run.source());
            source.readLogs();
            new OwnRecordScanner(run.toMirrorRoute(), source, destination, context.notes())
                    .refresh(topic -> true).listWrittenTopics().stream()
                            .filter(topic -> !losses.isAccepted(topic))
                            .forEach(topic ->
                                    losses.add(topic, "It holds records that are not copies of " + run.source()));
        }
        context.notes()
                .putMeasurement(
                        "kafka/last-proof/" + run.destination(),
                        EndOffsets.observe(run.destination(), logs, Set.of(), context)
                                .toMeasurement(
                                        "End offsets of " + run.destination()
                                                + " at the last check before its deletion",
                                        "Each partition with records was checked for producers other"
                                                + " than MirrorMaker, and for records that arrived after"
                                                + " MirrorMaker stopped.",
                                        List.of(
                                                "Records that were written to a mirrored partition while"
                                                        + " MirrorMaker ran may be missed if their producer is not"
                                                        + " idempotent, or if the brokers have expired its id.",
                                                "Empty topics, and topics that an override named as"
                                                        + " lost, are left out."),
                                        context.now()));
        return losses.raiseObjections(
                        "Move its producers back to " + run.source()
                                + " and copy their records there. Then delete these topics in " + run.destination()
                                + ".",
                        List.of())
                .or(() -> logs.isEmpty() ? Optional.empty() : losses.awaitQuiet(baseline.at(), run.quiet()));
    }

    private static Baseline getOrCreateBaseline(Map<PartitionId, LogSpan> logs, StepContext context) {
        return context.notes().find(BASELINE_KEY).orElseGet(() -> {
            Map<String, Long> ends = new TreeMap<>();
            logs.forEach((partition, log) -> ends.put(partition.toString(), log.end()));
            Baseline newBaseline = new Baseline(ends, context.now());
            context.notes().put(BASELINE_KEY, newBaseline);
            return newBaseline;
        });
    }

    private static void addUnmirroredRecords(
            TwoClusterRun run,
            ClusterContents destination,
            Map<PartitionId, LogSpan> logs,
            Baseline baseline,
            TopicLosses losses) {
        destination
                .listTopicsWithOtherProducers(logs.keySet(), run.source())
                .forEach(topic -> losses.add(topic, "A producer other than MirrorMaker has written to it"));
        Function<PartitionId, Optional<Long>> copiedOffsets = destination.readCopiedOffsets(run.source());
        String prefix = run.mirrorPrefix().orElseThrow();
        logs.forEach((partition, log) -> {
            boolean isCopy = partition.topic().startsWith(prefix)
                    && partition.topic().length() > prefix.length()
                    && copiedOffsets
                            .apply(new PartitionId(partition.topic().substring(prefix.length()), partition.partition()))
                            .isPresent();
            long fromOffset =
                    Math.max(log.start(), isCopy ? baseline.ends().getOrDefault(partition.toString(), 0L) : 0);
            if (fromOffset < log.end() && !destination.hasNoRecordsBetween(partition, fromOffset, log.end())) {
                losses.add(partition.topic(), "It holds records that are not copies of " + run.source());
            }
        });
    }
}
