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
import io.convoy.kafka.throttle.ThrottleContext;
import io.convoy.kafka.throttle.ThrottleManager;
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
    private final ThrottleManager throttling = new ThrottleManager(throttles);
    private final StepMemory<ReassignmentMemory> memory = new StepMemory<>(Optional.empty());
    private final MovePartitions step = new MovePartitions(List.of(), List.of(), true, 3, Optional.of(RATE));
    private final LiveCluster live;
    private final TrackedReassignment move;
    private List<ReassignmentOperation> asked = List.of();
    private Instant now = Instant.EPOCH;

    SimulatedLooks(int partitions, int brokers, long bytes) {
        ReassignmentRequest request = BenchmarkCluster.replaced(partitions, brokers, brokers)
                .holding(bytes)
                .request(AssignmentDecision.NONE);
        cluster = new SimulatedCluster(request, new CopyRates(RATE, 3 * RATE));
        admin = new SimulatedAdmin(cluster, request.sides());
        live = admin.live();
        KafkaView view = new KafkaView("id", live.readLiveBrokers().brokers(), request.partitions());
        move = new TrackedReassignment(step, request, Planning.plan(request), view, Duration.ofDays(1));
    }

    /** Polls once, and returns false when all partitions have been moved. */
    boolean look() {
        if (!move.tryRefresh(step, live)) {
            return false;
        }
        ReassignmentMemory known = memory.get().orElse(ReassignmentMemory.EMPTY);
        ReassignmentConcurrency pace = known.concurrency().orElseGet(() -> ReassignmentConcurrency.initial(step.batch(), now));
        memory.set(known.withConcurrency(pace.adapt(
                ProducerLatency.LatencyReading.of(Duration.ZERO).maxWait(),
                move.movingTopicsView().hasLaggingReplicas(),
                step.batch(),
                now)));
        asked = move.nextOperations(memory, now);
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
        new ReassignmentPoll(step, context, live, move.movingTopicsView(), throttling, memory)
                .startOperations(asked, move.updateProgress(memory, now));
        return true;
    }

    /** Lets the brokers copy data until the next poll is due. */
    void pass() {
        asked.forEach(cluster::begin);
        cluster.copy(APART);
        now = now.plus(APART);
    }

    void lift() {
        throttling.removeThrottle(new ThrottleContext(first.cluster().name(), live, move.movingTopicsView()));
    }
}
