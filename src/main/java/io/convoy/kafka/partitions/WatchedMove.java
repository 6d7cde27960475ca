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
 * A move that is under way, and its cluster as it was seen last. A look costs what it learns: the whole cluster is looked at again
 * after twenty times as long as that took, which in a small one is every time; in between only what moves is.
 */
final class WatchedMove {

    private static final int REST = 20;

    private final MovePartitions step;
    private final ReassignmentRequest request;
    private final RollingMoves moves;
    private final MovingProgress progress;
    private final long wholeAgainAtNanos;
    private final Map<String, List<PartitionState>> byTopic = new HashMap<>();

    /** Topics that set the pace without moving: the canary's, and one that lagged. */
    private final Set<String> alwaysShown = new HashSet<>();

    private final KafkaView view;

    /** @param took the look at the whole cluster, and the planning */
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

    /** What is to be asked of the cluster now, at the pace that is remembered. */
    List<ReassignmentOperation> next(StepMemory<MoveMemory> memory, Instant now) {
        MovePace pace = memory.known().flatMap(MoveMemory::pace).orElseGet(() -> MovePace.first(step.batch(), now));
        return moves.next(pace.limits(step.batch()));
    }

    /** How far it has come; what is remembered of the speed is kept up to date. */
    Progress progress(StepMemory<MoveMemory> memory, Instant now) {
        MoveMemory known = memory.known().orElse(MoveMemory.NOTHING);
        CopySpeed speed =
                known.speed().orElseGet(() -> new CopySpeed(now, moves.left())).renewed(now, moves.left());
        memory.keep(known.with(speed));
        return progress.after(moves, speed.rest(now, moves.left()));
    }

    /** With the topics that move now, or have just been told to. */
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

    /** Looks at what moves; false where the whole cluster is to be looked at, because it is time, or anything else has changed. */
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
            // A topic that is gone, for example; whoever looks at everything finds out.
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
