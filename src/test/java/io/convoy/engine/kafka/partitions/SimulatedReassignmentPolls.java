package io.convoy.engine.kafka.partitions;

import io.convoy.engine.k8ssandra.client.InMemoryKubernetesClients;
import io.convoy.engine.kafka.connection.LiveCluster;
import io.convoy.engine.kafka.connection.SimulatedAdmin;
import io.convoy.engine.kafka.model.BenchmarkCluster;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.placement.AssignmentDecision;
import io.convoy.engine.kafka.reassignment.CopyRates;
import io.convoy.engine.kafka.reassignment.ReassignmentFixtures;
import io.convoy.engine.kafka.reassignment.ReassignmentOperation;
import io.convoy.engine.kafka.reassignment.ReassignmentRequest;
import io.convoy.engine.kafka.reassignment.ReassignmentScheduler;
import io.convoy.engine.kafka.reassignment.SimulatedCluster;
import io.convoy.engine.kafka.throttle.InMemoryThrottleLedger;
import io.convoy.engine.kafka.throttle.ThrottleContext;
import io.convoy.engine.kafka.throttle.ThrottleManager;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.KafkaStep.MovePartitions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Simulates a throttled reassignment, with all the work that Convoy does in a poll between two full cluster reads. */
final class SimulatedReassignmentPolls {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final long BYTES_PER_SECOND = 100_000_000;

    final SimulatedCluster cluster;
    final SimulatedAdmin admin;
    final InMemoryThrottleLedger ledger = new InMemoryThrottleLedger();

    private final StepContext baseContext = InMemoryKubernetesClients.stepContext();
    private final ThrottleManager throttleManager = new ThrottleManager(ledger);
    private final StepMemory<ReassignmentMemory> memory = new StepMemory<>(Optional.empty());
    private final MovePartitions step =
            new MovePartitions(List.of(), List.of(), true, 3, Optional.of(BYTES_PER_SECOND));
    private final LiveCluster liveCluster;
    private final TrackedReassignment reassignment;
    private List<ReassignmentOperation> requestedOperations = List.of();
    private Instant now = Instant.EPOCH;

    SimulatedReassignmentPolls(int partitions, int brokers, long bytes) {
        ReassignmentRequest request = BenchmarkCluster.replaced(partitions, brokers, brokers)
                .holding(bytes)
                .request(AssignmentDecision.NONE);
        cluster = new SimulatedCluster(request, new CopyRates(BYTES_PER_SECOND, 3 * BYTES_PER_SECOND));
        admin = new SimulatedAdmin(cluster, request.sides());
        liveCluster = admin.liveCluster();
        KafkaView view = new KafkaView("id", liveCluster.readLiveBrokers().brokers(), request.partitions());
        reassignment = new TrackedReassignment(
                step,
                request,
                ReassignmentFixtures.plan(request),
                view,
                Instant.EPOCH,
                Instant.EPOCH.plus(Duration.ofDays(1)));
    }

    /** Polls once, and returns false when all partitions have been moved. */
    boolean poll() {
        if (!reassignment.tryRefresh(step, liveCluster, now)) {
            return false;
        }
        ReassignmentMemory storedMemory = memory.get().orElse(ReassignmentMemory.EMPTY);
        ReassignmentConcurrency concurrency =
                storedMemory.concurrency().orElseGet(() -> ReassignmentConcurrency.initial(step.batch(), now));
        memory.set(storedMemory.withConcurrency(concurrency.adapt(
                ProducerLatency.LatencyReading.of(Duration.ZERO).maxWait(),
                storedMemory.hasExcessLag(),
                step.batch(),
                now)));
        requestedOperations = reassignment.nextOperations(memory, ReassignmentScheduler.Holds.NONE, now);
        StepContext context = new StepContext(
                baseContext.run(),
                baseContext.step(),
                baseContext.direction(),
                baseContext.cluster(),
                1,
                now,
                now,
                Optional.empty(),
                baseContext.notes());
        new ReassignmentPoll(
                        step,
                        context,
                        liveCluster,
                        reassignment.movingTopicsView(),
                        throttleManager,
                        memory,
                        Optional.empty())
                .startOperations(requestedOperations, reassignment.updateProgress(memory, liveCluster, now));
        return true;
    }

    /** Lets the brokers copy data until the next poll is due. */
    void advanceToNextPoll() {
        requestedOperations.forEach(cluster::beginOperation);
        cluster.copyFor(POLL_INTERVAL);
        now = now.plus(POLL_INTERVAL);
    }

    void removeThrottle() {
        throttleManager.removeThrottle(
                new ThrottleContext(baseContext.cluster().name(), liveCluster, reassignment.movingTopicsView()));
    }

    void resetRate(long rate) {
        throttleManager.resetRate(
                new ThrottleContext(baseContext.cluster().name(), liveCluster, reassignment.movingTopicsView()),
                baseContext.run(),
                List.copyOf(cluster.reassigningPartitions()),
                rate);
    }
}
