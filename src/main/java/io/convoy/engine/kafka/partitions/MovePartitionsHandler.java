package io.convoy.engine.kafka.partitions;

import io.convoy.common.base.RunId;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.LiveCluster;
import io.convoy.engine.kafka.leaders.LeaderTrials;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.ObservedBrokers;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.Traffic;
import io.convoy.engine.kafka.partitions.MissingBrokerTracker.MissingBrokerStatus;
import io.convoy.engine.kafka.partitions.ProducerLatency.LatencyReading;
import io.convoy.engine.kafka.placement.AssignmentDecision;
import io.convoy.engine.kafka.placement.SourceAndDestination;
import io.convoy.engine.kafka.reassignment.CrossSiteCopyMode;
import io.convoy.engine.kafka.reassignment.PartitionHealthChecks;
import io.convoy.engine.kafka.reassignment.ReassignmentOperation;
import io.convoy.engine.kafka.reassignment.ReassignmentOptions;
import io.convoy.engine.kafka.reassignment.ReassignmentPlan;
import io.convoy.engine.kafka.reassignment.ReassignmentPlanner;
import io.convoy.engine.kafka.reassignment.ReassignmentRequest;
import io.convoy.engine.kafka.throttle.ThrottleManager;
import io.convoy.migration.execution.notes.CopyHistory;
import io.convoy.migration.execution.notes.FollowUp;
import io.convoy.migration.execution.notes.LostNode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.KafkaStep.MovePartitions;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Moves partitions from the source brokers to the destination brokers of one cluster, as many at a time as {@link
 * ReassignmentConcurrency} allows.
 *
 * <p>A full scan reads the whole cluster and plans the remaining moves from its state and from the stored target
 * replicas of each partition, so the step resumes correctly after a crash. Between full scans, {@link
 * TrackedReassignment} reads only the moving topics.
 *
 * <p>{@code advance} is polled until the step is done. An {@code AssignmentDecision} holds each partition's original
 * and target replicas. To cordon a broker is to set {@code cordoned.log.dirs}, so that it gets no new partitions; the
 * source brokers are cordoned once they are empty. The step's {@code batch} is the planned number of concurrent copies
 * per broker, and {@code crossesOnce} means that only one replica of each partition copies from the source.
 */
@Singleton
public class MovePartitionsHandler implements StepHandler<MovePartitions, ReassignmentMemory> {

    private final KafkaConnections connections;
    private final AssignmentDecisions decisions;
    private final ThrottleManager throttleManager;
    private final ProducerLatency producerLatency;
    private final MissingBrokerTracker missingBrokerTracker;
    private final boolean watchesClients;
    private final Clock clock;
    private final UncordonTracker uncordonTracker = new UncordonTracker();
    private final ReplicationFactorChanges factorChanges = new ReplicationFactorChanges();
    private final Map<RunId, TrackedReassignment> trackedReassignments = new ConcurrentHashMap<>();

    /**
     * The state that {@link #moveLatePartitions} keeps between polls, by run. Late partitions are those that were
     * placed on the source brokers after these had been emptied. The state is not persisted. It holds the replica lag
     * that the previous poll measured, from which the replication throttle is adapted.
     */
    private final Map<RunId, ReassignmentMemory> latePartitionMemories = new ConcurrentHashMap<>();

    @Inject
    public MovePartitionsHandler(
            KafkaConnections connections,
            AssignmentDecisions decisions,
            ThrottleManager throttleManager,
            ProducerLatency producerLatency,
            Clock clock,
            @ConfigProperty(name = "convoy.kafka.watch-clients", defaultValue = "true") boolean watchesClients) {
        this(
                connections,
                decisions,
                throttleManager,
                producerLatency,
                clock,
                new MissingBrokerTracker(),
                watchesClients);
    }

    MovePartitionsHandler(
            KafkaConnections connections,
            AssignmentDecisions decisions,
            ThrottleManager throttleManager,
            ProducerLatency producerLatency,
            Clock clock,
            MissingBrokerTracker missingBrokerTracker,
            boolean watchesClients) {
        this.clock = clock;
        this.watchesClients = watchesClients;
        this.connections = connections;
        this.decisions = decisions;
        this.throttleManager = throttleManager;
        this.producerLatency = producerLatency;
        this.missingBrokerTracker = missingBrokerTracker;
    }

    @Override
    public Outcome advance(MovePartitions step, StepContext context, StepMemory<ReassignmentMemory> memory) {
        return context.windDown().isRequested() && !watchesClients
                ? LeaderTrials.reportWoundDown()
                : advance(step, context, memory, List.of());
    }

    /**
     * Reads the state of the reassignment and starts its next operations.
     *
     * @param retiringBrokers the brokers that were emptied earlier and may have been stopped since
     */
    private Outcome advance(
            MovePartitions planned,
            StepContext context,
            StepMemory<ReassignmentMemory> memory,
            List<Integer> retiringBrokers) {
        MovePartitions step =
                TunedThrottle.apply(planned, context, connections.getCluster(context.cluster()), throttleManager);
        // In a rollback, and for late partitions, the clients have already used the destination brokers.
        boolean isWatched =
                watchesClients && retiringBrokers.isEmpty() && context.direction() == RunState.Direction.FORWARD;
        LiveCluster liveCluster = connections.getCluster(context.cluster());
        Optional<TrackedReassignment> tracked = Optional.ofNullable(trackedReassignments.remove(context.run()))
                .filter(reassignment -> reassignment.tryRefresh(step, liveCluster, clock.instant()));
        if (tracked.isPresent()) {
            KafkaView cachedView = tracked.get().movingTopicsView();
            return runWithLatencyFeedback(
                    step,
                    context,
                    memory,
                    cachedView,
                    /* isFullScan= */ false,
                    isWatched,
                    poll -> advanceReassignment(tracked.get(), poll, List.of()));
        }
        Instant scanStart = clock.instant();
        KafkaView view = liveCluster.readState();
        ReassignmentCordons cordons = new ReassignmentCordons(step, liveCluster, view);
        List<Integer> brokersToUncordon = Stream.concat(retiringBrokers.stream(), step.destination().stream())
                .toList();
        uncordonTracker.uncordonNewBrokers(context.run(), cordons.filterLive(brokersToUncordon), cordons::uncordon);
        MissingBrokerStatus absent = missingBrokerTracker.update(context.run(), step, view, context.now());
        if (DroppedBrokers.add(absent.lostBrokers(), context.notes())) {
            return Outcome.waiting("The partitions move without the missing brokers", Duration.ZERO);
        }
        MissingBrokerStatus missingBrokers =
                absent.markAsLost(retiringBrokers).markAsLost(LostNode.listBrokerIds(context.notes()));
        FullScan scan = new FullScan(scanStart, view, loadDecision(step, context, view), !retiringBrokers.isEmpty());
        ReassignmentMemory stepMemory = scan.record(context, memory.get().orElse(ReassignmentMemory.EMPTY));
        memory.set(stepMemory);
        Outcome outcome = missingBrokers.addEvidence(runWithLatencyFeedback(
                step,
                context,
                memory,
                scan.selectPartitions(stepMemory),
                /* isFullScan= */ true,
                isWatched,
                poll -> planAndAdvance(poll, missingBrokers, scan)));
        if (outcome instanceof Outcome.Done done) {
            uncordonTracker.forgetRun(context.run());
            producerLatency.stopMeasuring(context.cluster());
            return cordons.cordonSourceBrokers(done, context);
        }
        return outcome;
    }

    /**
     * Returns whether the run has begun to move partitions, which is assumed once their target replicas are stored. If
     * so, the old and the new brokers are known to form one cluster, so retiring only the old or only the new brokers
     * does not delete that cluster.
     */
    public boolean hasMoved(RunId run) {
        return !decisions.load(run).equals(AssignmentDecision.NONE);
    }

    /**
     * Runs one poll that moves late partitions, which were placed on the step's source brokers after those brokers had
     * been emptied. It first clears {@code cordoned.log.dirs} on the source brokers, because Kafka versions after 4.3.1
     * refuse to add a replica to a partition that has one in a cordoned directory.
     */
    public Outcome moveLatePartitions(MovePartitions step, StepContext context) {
        StepMemory<ReassignmentMemory> memory = new StepMemory<>(
                Optional.of(latePartitionMemories.getOrDefault(context.run(), ReassignmentMemory.EMPTY)));
        Outcome outcome = advance(step, context, memory, step.source());
        if (outcome instanceof Outcome.Done) {
            latePartitionMemories.remove(context.run());
        } else {
            memory.get().ifPresent(stepMemory -> latePartitionMemories.put(context.run(), stepMemory));
        }
        return outcome;
    }

    /**
     * Adapts the number of concurrent partition copies to the measured producer latency, runs the action, and adds the
     * latency to the action's outcome.
     */
    private Outcome runWithLatencyFeedback(
            MovePartitions step,
            StepContext context,
            StepMemory<ReassignmentMemory> memory,
            KafkaView view,
            boolean isFullScan,
            boolean isWatched,
            Function<ReassignmentPoll, Outcome> action) {
        ReassignmentMemory stepMemory = memory.get().orElse(ReassignmentMemory.EMPTY);
        LatencyReading latency = producerLatency.readLatency(context.cluster(), view);
        ReassignmentConcurrency concurrency = stepMemory
                .concurrency()
                .orElseGet(() -> ReassignmentConcurrency.initial(step.batch(), context.now()))
                .adapt(
                        latency.maxWait(),
                        stepMemory.hasExcessLag() || producerLatency.hasRisen(context),
                        step.batch(),
                        context.now());
        memory.set(stepMemory.withConcurrency(concurrency));
        LiveCluster liveCluster = connections.getCluster(context.cluster());
        Optional<LeaderTrials> trials = isWatched
                ? Optional.of(new LeaderTrials(
                        step,
                        context,
                        liveCluster,
                        view,
                        isFullScan,
                        () -> decisions.load(context.run()),
                        decision -> decisions.save(context.run(), decision)))
                : Optional.empty();
        Outcome outcome = trials.flatMap(watched -> watched.supervise(clock.instant()))
                .orElseGet(() -> action.apply(
                        new ReassignmentPoll(step, context, liveCluster, view, throttleManager, memory, trials)));
        return new ProducerImpactReport(step.batch(), concurrency, latency.failure()).addTo(outcome);
    }

    private Outcome planAndAdvance(ReassignmentPoll poll, MissingBrokerStatus missingBrokers, FullScan scan) {
        StepContext context = poll.context();
        ReassignmentRequest request = buildRequest(poll, scan.decision(), missingBrokers);
        List<PartitionId> underMinInSync =
                new PartitionHealthChecks(request.withoutOutdatedDecisions()).findUnderMinInSync();
        if (!underMinInSync.isEmpty()) {
            return poll.waitForMinInSync(underMinInSync);
        }
        List<MigrationBlocker> fullDiskBlockers =
                new FullDiskCheck(poll.step(), poll.view()).cancelCopiesToFullDisks(poll.liveCluster());
        // A full disk blocks a forward run, but not a rollback, because the disk may have been just as full before the
        // migration. A rollback continues with the operations that copy nothing to that disk.
        if (!fullDiskBlockers.isEmpty() && context.direction() != RunState.Direction.BACK) {
            return poll.toBlockedOutcome(fullDiskBlockers);
        }
        if (!missingBrokers.awaitedBrokers().isEmpty()) {
            return poll.waitForBrokers(missingBrokers);
        }
        List<PartitionId> changedPartitions = factorChanges.findUnconfirmed(context.run(), request, context.now());
        if (!changedPartitions.isEmpty()) {
            return poll.waitForChangedReplicas(changedPartitions);
        }
        return ReassignmentPlanner.plan(request)
                .match(
                        plan -> poll.objectToFewerReplicas(plan.findShrinkingPartitions(), request.sides())
                                .orElseGet(() -> advancePlan(poll, request, plan, fullDiskBlockers, scan)),
                        poll::toBlockedOutcome);
    }

    private Outcome advancePlan(
            ReassignmentPoll poll,
            ReassignmentRequest request,
            ReassignmentPlan plan,
            List<MigrationBlocker> fullDiskBlockers,
            FullScan scan) {
        saveDecision(plan.decision(), request.decision(), poll.context().run());
        MoveRound round = poll.currentMemory().round().orElse(MoveRound.FIRST);
        poll.memory().set(poll.currentMemory().withRound(round.markPlanned()));
        ReassignmentPlan remaining =
                scan.isLate() ? plan.limitToReplicasOn(poll.step().source()) : plan;
        return remaining.isComplete()
                ? scan.endRound(round, poll)
                : advanceReassignment(
                        new TrackedReassignment(
                                poll.step(), request, remaining, poll.view(), scan.startedAt(), clock.instant()),
                        poll,
                        fullDiskBlockers);
    }

    /**
     * Starts the next operations, unless they would copy to a full disk.
     *
     * @param fullDiskBlockers the blockers that describe full disks; empty if there are none
     */
    private Outcome advanceReassignment(
            TrackedReassignment reassignment, ReassignmentPoll poll, List<MigrationBlocker> fullDiskBlockers) {
        List<ReassignmentOperation> operations = reassignment.nextOperations(
                poll.memory(), poll.findHolds(), poll.context().now());
        if (!fullDiskBlockers.isEmpty()
                && new FullDiskCheck(poll.step(), poll.view()).wouldCopyToFullDisk(operations)) {
            return poll.toBlockedOutcome(fullDiskBlockers);
        }
        List<PartitionId> changedPartitions = reassignment.findChangedPartitions(operations, poll.liveCluster());
        if (!changedPartitions.isEmpty()) {
            // The reassignment is not tracked any further, so the next poll reads the whole cluster and plans again.
            return poll.waitForChangedReplicas(changedPartitions);
        }
        trackedReassignments.put(poll.context().run(), reassignment);
        poll.context().recordBacklog(reassignment.remainingBytes(), CopyHistory.CopyUnit.BYTES);
        boolean awaitsSamples = poll.trials().map(reassignment::watchUpcoming).orElse(false);
        Progress progress = reassignment.updateProgress(
                poll.memory(), poll.liveCluster(), poll.context().now());
        return poll.withView(reassignment.movingTopicsView())
                .startOperations(
                        operations,
                        awaitsSamples ? progress.appendDetail("samples the clients of the next partitions") : progress);
    }

    /**
     * Stores the chosen target replicas before any partition moves, so that a Convoy instance that takes over the run
     * does not choose different ones.
     */
    private void saveDecision(AssignmentDecision decision, AssignmentDecision storedDecision, RunId run) {
        if (!decision.equals(storedDecision)) {
            decisions.save(run, decision.isReversed() ? decision.reversed() : decision);
        }
    }

    /** Loads the run's decision in the direction of the step: it is reversed for a step that moves partitions back. */
    private AssignmentDecision loadDecision(MovePartitions step, StepContext context, KafkaView view) {
        AssignmentDecision decision = decisions.load(context.run());
        if (decision.equals(AssignmentDecision.NONE) && FollowUp.existsIn(context.notes())) {
            return decisions
                    .findInterrupted(FollowUp.listAbandonedRuns(context.notes()), view, step.source())
                    .toDecision();
        }
        boolean movesBack = decision.to().replicas().values().stream()
                .flatMap(List::stream)
                .anyMatch(broker -> step.source().contains(broker.value()));
        return DroppedBrokers.load(context.notes())
                .explain(movesBack ? decision.reversed() : decision, view.partitions());
    }

    private static ReassignmentRequest buildRequest(
            ReassignmentPoll poll, AssignmentDecision decision, MissingBrokerStatus missingBrokers) {
        MovePartitions step = poll.step();
        StepContext context = poll.context();
        KafkaView view = poll.view();
        CrossSiteCopyMode copyMode = step.crossesOnce() ? CrossSiteCopyMode.ONCE : CrossSiteCopyMode.EVERY_REPLICA;
        SourceAndDestination sides = buildSides(step, context, view, missingBrokers.excludedBrokers());
        return new ReassignmentRequest(
                view.partitions().stream()
                        .map(partition -> partition.withoutBrokers(sides.lostBrokers()))
                        .toList(),
                sides,
                decision,
                new ReassignmentOptions(copyMode, context.cluster().target().flatMap(target -> target.canaryTopic())),
                decision.to().replicas().isEmpty()
                        ? poll.liveCluster().readTraffic(view, context.now())
                        : Traffic.UNKNOWN);
    }

    /**
     * Returns the step's source and destination brokers without the lost ones, which are down and no longer waited for.
     * If every destination broker is lost, both lists are returned in full.
     */
    private static SourceAndDestination buildSides(
            MovePartitions step, StepContext context, KafkaView view, Set<BrokerId> lostBrokers) {
        List<Integer> liveDestinations = excludeLost(step.destination(), lostBrokers);
        return liveDestinations.isEmpty()
                ? new SourceAndDestination(
                        ObservedBrokers.fromIds(step.source(), view), ObservedBrokers.fromIds(step.destination(), view))
                : new SourceAndDestination(
                        ObservedBrokers.fromIds(excludeLost(step.source(), lostBrokers), view),
                        ObservedBrokers.fromIds(liveDestinations, view),
                        lostBrokers,
                        context.direction() == RunState.Direction.BACK);
    }

    private static List<Integer> excludeLost(List<Integer> brokers, Set<BrokerId> lostBrokers) {
        return brokers.stream()
                .filter(id -> !lostBrokers.contains(new BrokerId(id)))
                .toList();
    }
}
