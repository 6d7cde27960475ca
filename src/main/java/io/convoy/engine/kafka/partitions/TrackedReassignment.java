package io.convoy.engine.kafka.partitions;

import io.convoy.engine.kafka.connection.LiveCluster;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.leaders.LeaderTrials;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.Disk;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.engine.kafka.reassignment.PartitionHealthChecks;
import io.convoy.engine.kafka.reassignment.ReassignmentOperation;
import io.convoy.engine.kafka.reassignment.ReassignmentPlan;
import io.convoy.engine.kafka.reassignment.ReassignmentRequest;
import io.convoy.engine.kafka.reassignment.ReassignmentScheduler;
import io.convoy.engine.kafka.throttle.ReplicaLagReader;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.KafkaStep.MovePartitions;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A running reassignment, with the last known state of its cluster. Between full scans, a poll reads only the moving
 * topics. The next full scan is due after twenty times the duration of the last, so full scans take at most 5 % of the
 * time; a small cluster is scanned at every poll.
 */
final class TrackedReassignment {

    private static final int FULL_SCAN_INTERVAL_FACTOR = 20;

    /** A copy at 400 MB/s needs this long for the space that {@link Disk#isFull} leaves. */
    private static final Duration DISK_CHECK_INTERVAL = Duration.ofSeconds(5);

    private final MovePartitions step;
    private final ReassignmentRequest request;
    private final ReassignmentScheduler scheduler;
    private final ReassignmentProgress progress;
    private final Instant nextFullScan;
    private final Map<String, List<PartitionState>> partitionsByTopic = new HashMap<>();

    private final KafkaView view;

    private Instant disksReadAt;

    /**
     * Starts tracking a reassignment plan.
     *
     * @param scanStart when the read of the whole cluster began
     * @param scanEnd when the plan had been computed
     */
    TrackedReassignment(
            MovePartitions step,
            ReassignmentRequest request,
            ReassignmentPlan plan,
            KafkaView view,
            Instant scanStart,
            Instant scanEnd) {
        this.step = step;
        this.request = new ReassignmentRequest(List.of(), request.sides(), plan.decision(), request.options());
        this.scheduler = new ReassignmentScheduler(plan);
        this.progress = ReassignmentProgress.of(view, step);
        this.view = view;
        this.disksReadAt = scanStart;
        cachePartitions(view);
        this.nextFullScan = scanEnd.plus(Duration.between(scanStart, scanEnd).multipliedBy(FULL_SCAN_INTERVAL_FACTOR));
    }

    /** Returns the operations to start now, within the concurrency limit that is stored in {@code memory}. */
    List<ReassignmentOperation> nextOperations(
            StepMemory<ReassignmentMemory> memory, ReassignmentScheduler.Holds holds, Instant now) {
        ReassignmentConcurrency concurrency = memory.get()
                .flatMap(ReassignmentMemory::concurrency)
                .orElseGet(() -> ReassignmentConcurrency.initial(step.batch(), now));
        return scheduler.nextOperations(concurrency.toLimits(step.batch()), holds);
    }

    /**
     * Rereads the partitions to which the operations add replicas, and returns those that have changed since the full
     * scan. An operation replaces the whole replica list, so it would drop a replica that was added while the partition
     * was waiting for its turn. And a replica that Convoy adds to a list that no scan has stored would later look like a
     * higher replication factor.
     */
    List<PartitionId> findChangedPartitions(List<ReassignmentOperation> operations, LiveCluster liveCluster) {
        Map<PartitionId, List<BrokerId>> requested = new HashMap<>();
        for (ReassignmentOperation operation : operations) {
            if (operation instanceof ReassignmentOperation.Add add) {
                requested.putAll(add.replicas().replicas());
            }
        }
        if (requested.isEmpty()) {
            return List.of();
        }
        Set<String> topics = requested.keySet().stream().map(PartitionId::topic).collect(Collectors.toSet());
        List<PartitionState> current;
        try {
            current = liveCluster.refreshState(movingTopicsView(), topics).partitions();
        } catch (UnreachableKafkaException e) {
            // A topic may have been deleted. The next full scan shows that, or reports why the cluster is unreachable.
            return requested.keySet().stream().sorted().toList();
        }
        return request.withPartitions(current).partitions().stream()
                .filter(partition -> Optional.ofNullable(requested.get(partition.id()))
                        .filter(replicas -> request.hasOutdatedDecision(partition)
                                || request.decision().hasUnobservedChange(partition)
                                || !replicas.containsAll(partition.replicas().existing()))
                        .isPresent())
                .map(PartitionState::id)
                .toList();
    }

    /** Returns the progress, and updates the copy speed and the time of the last advance in the step memory. */
    Progress updateProgress(StepMemory<ReassignmentMemory> memory, LiveCluster liveCluster, Instant now) {
        ReassignmentMemory stepMemory = memory.get().orElse(ReassignmentMemory.EMPTY);
        CopySpeed speed = stepMemory
                .speed()
                .orElseGet(() -> new CopySpeed(now, scheduler.remainingBytes()))
                .restartIfStale(now, scheduler.remainingBytes());
        KafkaView copying = movingTopicsView()
                .filterPartitions(partition -> partition.replicas().isBeingReassigned());
        int workHash = Objects.hash(
                scheduler.pendingCount(),
                copying.partitions().stream()
                        .map(partition ->
                                partition.id() + " " + partition.replicas().assigned())
                        .toList());
        CopyAdvance advance = stepMemory
                .advance()
                .orElseGet(() -> CopyAdvance.begin(workHash, now))
                .update(
                        workHash,
                        () -> liveCluster.withAdmin(ReplicaLagReader::new).readLagBytes(copying),
                        now);
        memory.set(stepMemory.withSpeed(speed).withAdvance(advance));
        return progress.toProgress(scheduler, speed.estimateRemainingTime(now, scheduler.remainingBytes()))
                .withAdvancedAt(advance.at());
    }

    /**
     * Returns a snapshot that contains only the moving topics, including those whose moves have just started, and the
     * canary's topic.
     */
    KafkaView movingTopicsView() {
        List<PartitionState> includedPartitions = Stream.concat(
                        request.options().priorityTopic().stream(),
                        scheduler.startedPartitions().stream().map(PartitionId::topic))
                .distinct()
                .sorted()
                .flatMap(topic -> partitionsByTopic.getOrDefault(topic, List.of()).stream())
                .toList();
        return new KafkaView(view.clusterId(), view.brokers(), includedPartitions, view.disks());
    }

    private void cachePartitions(KafkaView snapshot) {
        partitionsByTopic.putAll(snapshot.partitions().stream()
                .collect(Collectors.groupingBy(partition -> partition.id().topic())));
    }

    /**
     * Rereads only the topics that are being moved. Returns false if the whole cluster must be scanned instead. That is
     * the case when a full scan is due, when the planned moves are complete, or when the step, the brokers, the
     * partitions' health or their replication factors have changed, or when a disk that receives a copy is full.
     */
    boolean tryRefresh(MovePartitions currentStep, LiveCluster liveCluster, Instant now) {
        return currentStep.equals(step)
                && now.isBefore(nextFullScan)
                && refreshMovingTopics(liveCluster)
                && !scheduler.isComplete()
                && haveReceiversSpace(liveCluster, now);
    }

    /** A disk can fill long before the next full scan of a large cluster. */
    private boolean haveReceiversSpace(LiveCluster liveCluster, Instant now) {
        List<Integer> receivers = movingTopicsView().partitions().stream()
                .flatMap(partition -> partition.replicas().adding().stream())
                .map(BrokerId::value)
                .distinct()
                .toList();
        if (receivers.isEmpty() || now.isBefore(disksReadAt.plus(DISK_CHECK_INTERVAL))) {
            return true;
        }
        disksReadAt = now;
        try {
            return liveCluster.readDisks(receivers).stream().noneMatch(Disk::isFull);
        } catch (UnreachableKafkaException e) {
            // The full scan reveals the cause.
            return false;
        }
    }

    private boolean refreshMovingTopics(LiveCluster liveCluster) {
        Set<String> topics =
                scheduler.startedPartitions().stream().map(PartitionId::topic).collect(Collectors.toSet());
        try {
            KafkaView refreshed = liveCluster.refreshState(movingTopicsView(), topics);
            return refreshed.brokers().equals(view.brokers()) && applyIfHealthy(refreshed, topics);
        } catch (UnreachableKafkaException e) {
            // Reading the moving topics fails if, for example, one was deleted. Returning false makes the caller read
            // the whole cluster, which reveals the cause.
            return false;
        }
    }

    private boolean applyIfHealthy(KafkaView refreshed, Set<String> topics) {
        ReassignmentRequest movingRequest = request.withPartitions(refreshed.partitions().stream()
                .filter(partition -> topics.contains(partition.id().topic())
                        || partition.replicas().isBeingReassigned())
                .toList());
        if (!new PartitionHealthChecks(movingRequest).areAllHealthy()
                || movingRequest.partitions().stream().anyMatch(request::hasOutdatedDecision)) {
            return false;
        }
        scheduler.updateStates(movingRequest.partitions());
        cachePartitions(refreshed);
        return true;
    }

    /** Has the next partitions sampled, and returns whether nothing moves until that is done. */
    boolean watchUpcoming(LeaderTrials trials) {
        return trials.watchUpcoming(scheduler) && scheduler.startedPartitions().isEmpty();
    }

    long remainingBytes() {
        return scheduler.remainingBytes();
    }
}
