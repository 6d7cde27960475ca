package io.convoy.engine.kafka.partitions;

import io.convoy.common.base.DurationText;
import io.convoy.common.base.Plurals;
import io.convoy.engine.kafka.acls.AclReader;
import io.convoy.engine.kafka.acls.LoginRights;
import io.convoy.engine.kafka.acls.TopicVisibility;
import io.convoy.engine.kafka.connection.LiveCluster;
import io.convoy.engine.kafka.leaders.LeaderTrials;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.partitions.MissingBrokerTracker.MissingBrokerStatus;
import io.convoy.engine.kafka.placement.SourceAndDestination;
import io.convoy.engine.kafka.reassignment.ReassignmentOperation;
import io.convoy.engine.kafka.reassignment.ReassignmentScheduler;
import io.convoy.engine.kafka.throttle.ReplicaLagSample;
import io.convoy.engine.kafka.throttle.ThrottleContext;
import io.convoy.engine.kafka.throttle.ThrottleLists;
import io.convoy.engine.kafka.throttle.ThrottleManager;
import io.convoy.engine.kafka.throttle.ThrottleManager.ThrottleStatus;
import io.convoy.engine.kafka.throttle.ThrottleRemoval;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.Incident;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.KafkaStep.MovePartitions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One poll of a partition reassignment: starts the next operations, adjusts the throttle of running copies, and waits
 * if nothing may start.
 *
 * <p>A poll is one call of the step's handler, and its {@code Outcome} says whether the step is done, waiting or
 * blocked.
 *
 * @param view the snapshot of the cluster that this poll works from
 * @param memory the state that the step keeps between polls
 * @param trials present if the clients of the moving partitions are watched
 */
record ReassignmentPoll(
        MovePartitions step,
        StepContext context,
        LiveCluster liveCluster,
        KafkaView view,
        ThrottleManager throttleManager,
        StepMemory<ReassignmentMemory> memory,
        Optional<LeaderTrials> trials) {

    /**
     * The delay between polls while replicas are being copied. It is short because copying a few partitions often takes
     * less than a second.
     */
    private static final Duration COPY_POLL_INTERVAL = Duration.ofMillis(400);

    /**
     * The delay after a poll that elected leaders. It gives producers time to find their new leaders before the next
     * election.
     */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private static final Duration BLOCKED_POLL_INTERVAL = Duration.ofSeconds(10);

    ReassignmentPoll withView(KafkaView newView) {
        return new ReassignmentPoll(step, context, liveCluster, newView, throttleManager, memory, trials);
    }

    ReassignmentScheduler.Holds findHolds() {
        return trials.map(LeaderTrials::findHolds).orElse(ReassignmentScheduler.Holds.NONE);
    }

    /**
     * Returns a waiting outcome, so that no new operation starts while these partitions are below {@code
     * min.insync.replicas}. Running copies continue.
     */
    Outcome waitForMinInSync(List<PartitionId> underMinInSync) {
        Set<PartitionId> affected = Set.copyOf(underMinInSync);
        List<String> leaders = view.partitions().stream()
                .filter(partition -> affected.contains(partition.id()))
                .flatMap(partition ->
                        partition.replicas().leader().flatMap(leader -> view.findBroker(leader.value())).stream())
                .map(KafkaView.LiveBroker::host)
                .distinct()
                .sorted()
                .toList();
        String partitions = MigrationBlocker.abbreviateList(underMinInSync) + ", led by "
                + MigrationBlocker.abbreviateList(leaders);
        Incident.recordOnce(
                context.notes(),
                "Partitions were below min.insync.replicas, and refused writes with acks=all: " + partitions,
                context.now());
        return adjustThrottleAndWait(
                Progress.unmeasured("waits to move further partitions until those below min.insync.replicas have"
                        + " recovered: " + partitions),
                POLL_INTERVAL);
    }

    /**
     * Waits for brokers that are down but may still return with their replicas. No reassignment is started in the
     * meantime.
     */
    Outcome waitForBrokers(MissingBrokerStatus missingBrokers) {
        return adjustThrottleAndWait(
                Progress.unmeasured("waits to move further partitions for brokers that are down or cut off: "
                        + MigrationBlocker.abbreviateList(missingBrokers.awaitedBrokers()) + "; after "
                        + DurationText.format(missingBrokers.gracePeriod())
                        + " it continues without them"),
                POLL_INTERVAL);
    }

    /** Waits before the move is planned again for partitions whose replicas Convoy did not expect. */
    Outcome waitForChangedReplicas(List<PartitionId> partitions) {
        return Outcome.waiting(
                "reads the cluster again, because the replicas of these partitions may have changed: "
                        + MigrationBlocker.abbreviateList(partitions),
                POLL_INTERVAL);
    }

    /**
     * Holds back a rollback that has too few brokers for the replicas of these partitions, until an operator accepts
     * the lower replication factor.
     */
    Optional<Outcome> objectToFewerReplicas(List<PartitionId> partitions, SourceAndDestination sides) {
        if (partitions.isEmpty()) {
            return Optional.empty();
        }
        int factor = sides.destinations().size();
        return StepObjections.raise(
                KafkaCode.REPLICATION_FACTOR_LOWER,
                context,
                "The rollback would lower the replication factor of " + Plurals.format(partitions.size(), "partition")
                        + " to " + factor + ", the number of old brokers that are up. Start the missing brokers, or"
                        + " waive this check and add the missing replicas afterwards",
                List.of(StepObjection.waivable(
                        "replication-factor",
                        Integer.toString(factor),
                        "these partitions would lose replicas: " + MigrationBlocker.abbreviateList(partitions))),
                BLOCKED_POLL_INTERVAL);
    }

    Outcome toBlockedOutcome(List<MigrationBlocker> blockers) {
        return new Outcome.Blocked(
                KafkaCode.REASSIGNMENT_BLOCKED,
                "No further partition is moved: " + MigrationBlocker.describeAll(blockers)
                        + adjustThrottle()
                                .map(throttleStatus -> "; " + throttleStatus.description())
                                .orElse(""),
                BLOCKED_POLL_INTERVAL);
    }

    /**
     * Ends a reassignment in which no partition is left to move, and removes its throttle. The step is done only if
     * the source brokers' log directories are free of topics that ACLs hide from Convoy.
     */
    Outcome complete() {
        ThrottleRemoval throttleRemoval = throttleManager.removeThrottle(throttleContext());
        return throttleRemoval.isDone()
                ? verifyLogDirectories(ReassignmentCompletion.toOutcome(view, step, throttleRemoval))
                : Outcome.waiting(throttleRemoval.describe(), POLL_INTERVAL);
    }

    /**
     * Checks the source brokers' log directories for remaining replicas before the step completes. The cluster's
     * metadata omits topics that an ACL hides, so it cannot prove that a broker is empty.
     */
    private Outcome verifyLogDirectories(Outcome.Done done) {
        TopicVisibility visibility = liveCluster.withAdmin(AclReader::new).readVisibility(step.source(), Set.of());
        return StepObjections.raise(
                        KafkaCode.TOPICS_HIDDEN,
                        context,
                        "Brokers " + step.source() + " still hold topics that ACLs hide from Convoy. "
                                + LoginRights.HOW_TO_GRANT,
                        visibility.listHiddenTopics(),
                        Duration.ofSeconds(5))
                .orElseGet(
                        () -> new Outcome.Done(Stream.concat(done.evidence().stream(), Stream.of(visibility.describe()))
                                .toList()));
    }

    /** Submits the operations to the cluster, adjusts the throttle and returns a waiting outcome. */
    Outcome startOperations(List<ReassignmentOperation> operations, Progress progress) {
        boolean hasElection = false;
        Optional<String> delayReason = Optional.empty();
        for (ReassignmentOperation operation : operations) {
            delayReason = delayReason.or(() -> operation.match(
                    this::addReplicas,
                    elect -> runWithoutDelay(() -> liveCluster.electPreferredLeaders(elect.partitions())),
                    finish -> runWithoutDelay(() -> liveCluster.reassignPartitions(finish.replicas()))));
            hasElection |= operation.phase() == ReassignmentOperation.Phase.ELECT;
        }
        Progress reportedProgress = delayReason.map(progress::appendDetail).orElse(progress);
        Optional<ThrottleStatus> throttleStatus = saveLagSampleOf(throttleManager.adjustWithoutRemoving(
                throttleContextFor(operations),
                step.throttleBytesPerSecond(),
                currentMemory().lagSample(),
                context.now()));
        if (operations.stream().anyMatch(ReassignmentOperation.Add.class::isInstance)) {
            // A sample of this poll lacks the new copies, so the next one would look like a copy that falls behind.
            saveLagSample(currentMemory().lagSample().map(ReplicaLagSample::withoutLag));
        }
        return toWaitingOutcome(reportedProgress, throttleStatus, hasElection ? POLL_INTERVAL : COPY_POLL_INTERVAL);
    }

    /** Runs the action at once. Always returns empty, which tells the caller that the action was not postponed. */
    private static Optional<String> runWithoutDelay(Runnable action) {
        action.run();
        return Optional.empty();
    }

    /**
     * Sets the replication throttle and starts copying to the added replicas. Only copies from source to destination
     * brokers are throttled; later copies between destination brokers are not listed as throttled replicas.
     *
     * @return the reason why the copies cannot start yet; empty if they were started
     */
    private Optional<String> addReplicas(ReassignmentOperation.Add add) {
        ThrottleLists lists = ThrottleLists.of(add.replicas(), view.partitions());
        Optional<Long> rate = step.throttleBytesPerSecond().filter(ignored -> !lists.isEmpty());
        if (rate.isPresent()
                && !throttleManager.throttleNewCopies(throttleContext(), context.run(), lists, rate.get())) {
            return Optional.of("another Convoy task is changing the throttle");
        }
        liveCluster.reassignPartitions(add.replicas());
        saveLagSample(currentMemory().lagSample().map(ReplicaLagSample::withoutLag));
        return Optional.empty();
    }

    private Outcome adjustThrottleAndWait(Progress progress, Duration delay) {
        return toWaitingOutcome(progress, adjustThrottle(), delay);
    }

    private static Outcome toWaitingOutcome(
            Progress progress, Optional<ThrottleStatus> throttleStatus, Duration delay) {
        return throttleStatus
                .map(throttle -> new Outcome.Waiting(progress.appendDetail(throttle.description()), POLL_INTERVAL))
                .orElseGet(() -> new Outcome.Waiting(progress, delay));
    }

    private Optional<ThrottleStatus> adjustThrottle() {
        return saveLagSampleOf(throttleManager.adjustOrRemove(
                throttleContext(),
                step.throttleBytesPerSecond(),
                currentMemory().lagSample(),
                context.now()));
    }

    private Optional<ThrottleStatus> saveLagSampleOf(Optional<ThrottleStatus> throttleStatus) {
        saveLagSample(throttleStatus.flatMap(ThrottleStatus::lagSample));
        return throttleStatus;
    }

    private void saveLagSample(Optional<ReplicaLagSample> lagSample) {
        memory.set(currentMemory().withLagSample(lagSample));
    }

    ReassignmentMemory currentMemory() {
        return memory.get().orElse(ReassignmentMemory.EMPTY);
    }

    private ThrottleContext throttleContextFor(List<ReassignmentOperation> startedOperations) {
        Set<String> topics = startedOperations.stream()
                .flatMap(operation -> operation.partitions().stream())
                .map(PartitionId::topic)
                .collect(Collectors.toSet());
        return new ThrottleContext(
                context.cluster().name(),
                liveCluster,
                view,
                topics,
                currentMemory().hasExcessLag());
    }

    private ThrottleContext throttleContext() {
        return throttleContextFor(List.of());
    }
}
