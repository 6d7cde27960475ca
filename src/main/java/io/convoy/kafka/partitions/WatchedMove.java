package io.convoy.kafka.partitions;

import io.convoy.execution.run.Progress;
import io.convoy.execution.run.StepMemory;
import io.convoy.kafka.client.LiveCluster;
import io.convoy.kafka.client.UnreachableKafkaException;
import io.convoy.kafka.model.KafkaView;
import io.convoy.kafka.model.PartitionId;
import io.convoy.kafka.model.PartitionState;
import io.convoy.kafka.reassignment.HealthChecks;
import io.convoy.kafka.reassignment.ReassignmentOperation;
import io.convoy.kafka.reassignment.ReassignmentPlan;
import io.convoy.kafka.reassignment.ReassignmentRequest;
import io.convoy.kafka.reassignment.RollingMoves;
import io.convoy.plan.model.KafkaStep.MovePartitions;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A running reassignment, with the last known state of its cluster. Between full scans, a poll reads only the moving
 * topics. The next full scan is due after twenty times the duration of the last, so full scans take at most 5 % of the
 * time; a small cluster is scanned at every poll.
 */
final class WatchedMove {

    private static final int REST = 20;

    private final MovePartitions step;
    private final ReassignmentRequest request;
    private final RollingMoves moves;
    private final MovingProgress progress;
    private final long wholeAgainAtNanos;
    private final Map<String, List<PartitionState>> byTopic = new HashMap<>();

    /**
     * The topics that affect the concurrency even when they do not move: the canary topic, and one topic that had a
     * lagging replica.
     */
    private final Set<String> alwaysShown = new HashSet<>();

    private final KafkaView view;

    /**
     * Starts tracking a plan.
     *
     * @param fullScanTime the time that the full scan and the planning took
     */
    WatchedMove(
            MovePartitions step, ReassignmentRequest request, ReassignmentPlan plan, KafkaView view, Duration took) {
        this.step = step;
        this.request = new ReassignmentRequest(List.of(), request.sides(), plan.settled(), request.options());
        this.moves = new RollingMoves(plan);
        this.progress = MovingProgress.of(view, step);
        this.view = view;
        remember(view);
        request.options().first().ifPresent(alwaysShown::add);
        view.anyLagging().ifPresent(partition -> alwaysShown.add(partition.id().topic()));
        this.wholeAgainAtNanos = System.nanoTime() + REST * took.toNanos();
    }

    /** Returns the operations to start now, within the concurrency limit in the step memory. */
    List<ReassignmentOperation> next(StepMemory<MoveMemory> memory, Instant now) {
        MovePace pace = memory.get().flatMap(MoveMemory::pace).orElseGet(() -> MovePace.first(step.batch(), now));
        return moves.next(pace.limits(step.batch()));
    }

    /** Returns the progress, and updates the copy speed in the step memory. */
    Progress progress(StepMemory<MoveMemory> memory, Instant now) {
        MoveMemory known = memory.get().orElse(MoveMemory.NOTHING);
        CopySpeed speed =
                known.speed().orElseGet(() -> new CopySpeed(now, moves.left())).renewed(now, moves.left());
        memory.set(known.with(speed));
        return progress.after(moves, speed.rest(now, moves.left()));
    }

    /**
     * Returns a snapshot that contains only the moving topics, including those just started, and the always included
     * topics.
     */
    KafkaView view() {
        List<PartitionState> shown = Stream.concat(
                        alwaysShown.stream(), moves.begun().stream().map(PartitionId::topic))
                .distinct()
                .sorted()
                .flatMap(topic -> byTopic.getOrDefault(topic, List.of()).stream())
                .toList();
        return new KafkaView(view.clusterId(), view.brokers(), shown, view.disks());
    }

    private void remember(KafkaView seen) {
        byTopic.putAll(seen.partitions().stream()
                .collect(Collectors.groupingBy(partition -> partition.id().topic())));
    }

    /**
     * Reads the moving topics again. Returns false if a full scan is needed: one is due, the plan is complete, or the
     * step, the brokers or the partitions' health have changed.
     */
    boolean isSeenAgain(MovePartitions wanted, LiveCluster live) {
        return wanted.equals(step)
                && System.nanoTime() - wholeAgainAtNanos < 0
                && isSeenAgain(live)
                && !moves.isComplete();
    }

    private boolean isSeenAgain(LiveCluster live) {
        Set<String> topics = moves.begun().stream().map(PartitionId::topic).collect(Collectors.toSet());
        try {
            KafkaView now = live.lookAgain(view(), topics);
            return now.brokers().equals(view.brokers()) && isSeenAgain(now, topics);
        } catch (UnreachableKafkaException e) {
            // For example, a topic was deleted. The full scan will find the cause.
            return false;
        }
    }

    private boolean isSeenAgain(KafkaView now, Set<String> topics) {
        ReassignmentRequest moving = request.of(now.partitions().stream()
                .filter(partition -> topics.contains(partition.id().topic())
                        || partition.replicas().isBeingReassigned())
                .toList());
        if (!new HealthChecks(moving).areWell()) {
            return false;
        }
        moves.see(moving.partitions());
        remember(now);
        return true;
    }
}
