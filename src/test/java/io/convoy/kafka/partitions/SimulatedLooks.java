package io.convoy.kafka.partitions;

import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepMemory;
import io.convoy.kafka.client.LiveCluster;
import io.convoy.kafka.client.SimulatedAdmin;
import io.convoy.kafka.model.BenchmarkCluster;
import io.convoy.kafka.model.KafkaView;
import io.convoy.kafka.placement.AssignmentDecision;
import io.convoy.kafka.reassignment.CopyRates;
import io.convoy.kafka.reassignment.Planning;
import io.convoy.kafka.reassignment.ReassignmentOperation;
import io.convoy.kafka.reassignment.ReassignmentRequest;
import io.convoy.kafka.reassignment.SimulatedCluster;
import io.convoy.kafka.throttle.RememberedThrottles;
import io.convoy.kafka.throttle.ThrottleSite;
import io.convoy.kafka.throttle.Throttling;
import io.convoy.kubernetes.client.TestSides;
import io.convoy.plan.model.KafkaStep.MovePartitions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Simulates a throttled reassignment, with all the work that Convoy does in a poll between two full cluster reads. */
final class SimulatedLooks {

    private static final Duration APART = Duration.ofSeconds(2);
    private static final long RATE = 100_000_000;

    final SimulatedCluster cluster;
    final SimulatedAdmin admin;
    final RememberedThrottles throttles = new RememberedThrottles();

    private final StepContext first = TestSides.context();
    private final Throttling throttling = new Throttling(throttles);
    private final StepMemory<MoveMemory> memory = new StepMemory<>(Optional.empty());
    private final MovePartitions step = new MovePartitions(List.of(), List.of(), true, 3, Optional.of(RATE));
    private final LiveCluster live;
    private final WatchedMove move;
    private List<ReassignmentOperation> asked = List.of();
    private Instant now = Instant.EPOCH;

    SimulatedLooks(int partitions, int brokers, long bytes) {
        ReassignmentRequest request = BenchmarkCluster.replaced(partitions, brokers, brokers)
                .holding(bytes)
                .request(AssignmentDecision.NOTHING);
        cluster = new SimulatedCluster(request, new CopyRates(RATE, 3 * RATE));
        admin = new SimulatedAdmin(cluster, request.sides());
        live = admin.live();
        KafkaView view = new KafkaView("id", live.brokers().brokers(), request.partitions());
        move = new WatchedMove(step, request, Planning.plan(request), view, Duration.ofDays(1));
    }

    /** Polls once, and returns false when all partitions have been moved. */
    boolean look() {
        if (!move.isSeenAgain(step, live)) {
            return false;
        }
        MoveMemory known = memory.get().orElse(MoveMemory.NOTHING);
        MovePace pace = known.pace().orElseGet(() -> MovePace.first(step.batch(), now));
        memory.set(known.with(pace.felt(
                ProducerLatency.Felt.of(Duration.ZERO).longestStall(),
                move.view().hasLaggingReplicas(),
                step.batch(),
                now)));
        asked = move.next(memory, now);
        StepContext context = new StepContext(
                first.run(),
                first.step(),
                first.direction(),
                first.cluster(),
                1,
                now,
                now,
                Optional.empty(),
                first.notes());
        new ReassignmentRound(step, context, live, move.view(), throttling, memory)
                .goOn(asked, move.progress(memory, now));
        return true;
    }

    /** Lets the brokers copy data until the next poll is due. */
    void pass() {
        asked.forEach(cluster::begin);
        cluster.copy(APART);
        now = now.plus(APART);
    }

    void lift() {
        throttling.lift(new ThrottleSite(first.cluster().name(), live, move.view()));
    }
}
