package io.convoy.kafka.partitions;

import io.convoy.base.RunId;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.RunState;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepHandler;
import io.convoy.execution.run.StepMemory;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.client.LiveCluster;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.BrokersSeen;
import io.convoy.kafka.model.KafkaView;
import io.convoy.kafka.model.Objection;
import io.convoy.kafka.model.PartitionId;
import io.convoy.kafka.model.Traffic;
import io.convoy.kafka.partitions.MissingBrokers.Missing;
import io.convoy.kafka.partitions.ProducerLatency.Felt;
import io.convoy.kafka.placement.AssignmentDecision;
import io.convoy.kafka.placement.SourceAndDestination;
import io.convoy.kafka.reassignment.Crossing;
import io.convoy.kafka.reassignment.HealthChecks;
import io.convoy.kafka.reassignment.ReassignmentOperation;
import io.convoy.kafka.reassignment.ReassignmentOptions;
import io.convoy.kafka.reassignment.ReassignmentPlan;
import io.convoy.kafka.reassignment.ReassignmentPlanner;
import io.convoy.kafka.reassignment.ReassignmentRequest;
import io.convoy.kafka.throttle.Throttling;
import io.convoy.plan.model.KafkaStep.MovePartitions;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Moves partitions, with the concurrency that {@link ReassignmentConcurrency} allows. A full scan of the cluster plans
 * again from the current state and the stored assignment decision, so the step resumes correctly after a crash. Between
 * full scans, {@link TrackedReassignment} reads only the moving topics.
 */
@Singleton
public class MovePartitionsHandler implements StepHandler<MovePartitions, MoveMemory> {

    private final KafkaConnections links;
    private final AssignmentDecisions decisions;
    private final Throttling throttling;
    private final ProducerLatency producers;
    private final MissingBrokers missing;
    private final Admissions admissions = new Admissions();
    private final Map<RunId, WatchedMove> watched = new ConcurrentHashMap<>();

    /**
     * The in-memory step memory of {@link #moveLatePartitions}, by run. It is needed because the throttle is adapted
     * from the previous poll's sample.
     */
    private final Map<RunId, MoveMemory> late = new ConcurrentHashMap<>();

    @Inject
    public MovePartitionsHandler(
            KafkaConnections links, AssignmentDecisions decisions, Throttling throttling, ProducerLatency producers) {
        this(links, decisions, throttling, producers, new MissingBrokers());
    }

    MovePartitionsHandler(
            KafkaConnections links,
            AssignmentDecisions decisions,
            Throttling throttling,
            ProducerLatency producers,
            MissingBrokers missing) {
        this.links = links;
        this.decisions = decisions;
        this.throttling = throttling;
        this.producers = producers;
        this.missing = missing;
    }

    @Override
    public Class<MovePartitions> stepType() {
        return MovePartitions.class;
    }

    @Override
    public Class<MoveMemory> memoryType() {
        return MoveMemory.class;
    }

    @Override
    public Outcome advance(MovePartitions step, StepContext context, StepMemory<MoveMemory> memory) {
        return advance(step, context, memory, List.of());
    }

    /**
     * Runs one poll of the reassignment.
     *
     * @param retiringBrokers the brokers that were emptied earlier and may have been stopped since
     */
    private Outcome advance(
            MovePartitions step, StepContext context, StepMemory<MoveMemory> memory, List<Integer> retiring) {
        LiveCluster live = links.to(context.cluster());
        Optional<WatchedMove> known =
                Optional.ofNullable(watched.remove(context.run())).filter(move -> move.isSeenAgain(step, live));
        if (known.isPresent()) {
            KafkaView seen = known.get().view();
            return told(step, context, memory, seen, round -> goOn(known.get(), round, List.of()));
        }
        long began = System.nanoTime();
        KafkaView view = live.look();
        NewPartitions fresh = new NewPartitions(step, live, view);
        List<Integer> admitted =
                Stream.concat(retiring.stream(), step.destination().stream()).toList();
        admissions.admit(context.run(), fresh.alive(admitted), fresh::admit);
        Missing away = missing.look(context.run(), step, view, context.now()).givingUp(retiring);
        Outcome outcome = away.told(told(step, context, memory, view, round -> look(round, away, began)));
        if (outcome instanceof Outcome.Done done) {
            admissions.end(context.run());
            producers.rest(context.cluster());
            return fresh.keepOff(done);
        }
        return outcome;
    }

    /**
     * Returns whether the run has begun to move partitions. If so, old and new brokers form one cluster that outlives
     * the retirement of either group.
     */
    public boolean hasMoved(RunId run) {
        return !decisions.of(run).equals(AssignmentDecision.NOTHING);
    }

    /**
     * Runs one poll that moves partitions that were placed on brokers after those had been emptied. These brokers are
     * uncordoned too, because Kafka after 4.3.1 refuses to add a replica to a partition that has one on a cordoned
     * broker.
     */
    public Outcome drain(MovePartitions step, StepContext context) {
        StepMemory<MoveMemory> memory =
                new StepMemory<>(Optional.of(late.getOrDefault(context.run(), MoveMemory.NOTHING)));
        Outcome outcome = advance(step, context, memory, step.source());
        if (outcome instanceof Outcome.Done) {
            late.remove(context.run());
        } else {
            memory.get().ifPresent(known -> late.put(context.run(), known));
        }
        return outcome;
    }

    /** Adapts the concurrency to the producers' latency, runs the action, and adds the latency to its outcome. */
    private Outcome told(
            MovePartitions step,
            StepContext context,
            StepMemory<MoveMemory> memory,
            KafkaView view,
            Function<ReassignmentRound, Outcome> look) {
        MoveMemory known = memory.get().orElse(MoveMemory.NOTHING);
        Felt felt = producers.felt(context.cluster(), view);
        MovePace pace = known.pace()
                .orElseGet(() -> MovePace.first(step.batch(), context.now()))
                .felt(
                        felt.longestStall(),
                        view.hasLaggingReplicas() || producers.hasRisen(context),
                        step.batch(),
                        context.now());
        memory.set(known.with(pace));
        Outcome outcome =
                look.apply(new ReassignmentRound(step, context, links.to(context.cluster()), view, throttling, memory));
        return new PaceReport(step.batch(), pace, felt.silence()).on(outcome);
    }

    private Outcome look(ReassignmentRound round, Missing away, long beganNanos) {
        StepContext context = round.context();
        Direction direction = Direction.of(round.step(), decisions.of(context.run()));
        ReassignmentRequest request = request(round, direction.settled(), away);
        List<PartitionId> ill = new HealthChecks(request).underMinInSync();
        if (!ill.isEmpty()) {
            return round.stopped(ill);
        }
        List<Objection> full = new FullDisks(round.step(), round.view()).relieve(round.live());
        // In a rollback the disks may have been this full before the migration, so operations that copy nothing to them
        // continue.
        if (!full.isEmpty() && context.direction() != RunState.Direction.BACK) {
            return round.blocked(full);
        }
        if (!away.awaited().isEmpty()) {
            return round.awaiting(away);
        }
        return ReassignmentPlanner.plan(request)
                .match(
                        plan -> {
                            record(plan.settled(), direction, context);
                            return goOn(round, request, plan, full, Duration.ofNanos(System.nanoTime() - beganNanos));
                        },
                        round::blocked);
    }

    private Outcome goOn(
            ReassignmentRound round,
            ReassignmentRequest request,
            ReassignmentPlan plan,
            List<Objection> full,
            Duration took) {
        return plan.isComplete()
                ? round.arrived()
                : goOn(new WatchedMove(round.step(), request, plan, round.view(), took), round, full);
    }

    /**
     * Starts the next operations, unless they would copy to a full disk.
     *
     * @param fullDiskBlockers the blockers that describe full disks; empty if there are none
     */
    private Outcome goOn(WatchedMove move, ReassignmentRound round, List<Objection> full) {
        List<ReassignmentOperation> next =
                move.next(round.memory(), round.context().now());
        if (!full.isEmpty() && new FullDisks(round.step(), round.view()).wouldGet(next)) {
            return round.blocked(full);
        }
        watched.put(round.context().run(), move);
        return round.seeing(move.view())
                .goOn(next, move.progress(round.memory(), round.context().now()));
    }

    /**
     * Stores the decision before any partition moves, so that an instance that takes over does not choose different
     * targets.
     */
    private void record(AssignmentDecision settled, Direction direction, StepContext context) {
        if (!settled.equals(direction.settled())) {
            decisions.keep(context.run(), direction.stored(settled));
        }
    }

    private static ReassignmentRequest request(ReassignmentRound round, AssignmentDecision settled, Missing away) {
        MovePartitions step = round.step();
        StepContext context = round.context();
        KafkaView view = round.view();
        Crossing crossing = step.crossesOnce() ? Crossing.ONCE : Crossing.EVERY_REPLICA;
        SourceAndDestination sides = sides(step, context, view, away.absent());
        return new ReassignmentRequest(
                view.partitions().stream()
                        .map(partition -> partition.without(sides.lost()))
                        .toList(),
                sides,
                settled,
                new ReassignmentOptions(crossing, context.cluster().target().flatMap(target -> target.canaryTopic())),
                settled.equals(AssignmentDecision.NOTHING)
                        ? round.live().traffic(view, context.now())
                        : Traffic.UNKNOWN);
    }

    private static SourceAndDestination sides(
            MovePartitions step, StepContext context, KafkaView view, Set<BrokerId> lost) {
        List<Integer> left = left(step.destination(), lost);
        return left.isEmpty()
                ? new SourceAndDestination(
                        BrokersSeen.of(step.source(), view), BrokersSeen.of(step.destination(), view))
                : new SourceAndDestination(
                        BrokersSeen.of(left(step.source(), lost), view),
                        BrokersSeen.of(left, view),
                        lost,
                        context.direction() == RunState.Direction.BACK);
    }

    private static List<Integer> left(List<Integer> brokers, Set<BrokerId> lost) {
        return brokers.stream().filter(id -> !lost.contains(new BrokerId(id))).toList();
    }

    /**
     * The stored assignment decision in the direction of the current step: reversed for a step that moves partitions
     * back.
     */
    private record Direction(AssignmentDecision settled, boolean back) {

        static Direction of(MovePartitions step, AssignmentDecision stored) {
            boolean back = stored.to().replicas().values().stream()
                    .flatMap(List::stream)
                    .anyMatch(broker -> step.source().contains(broker.value()));
            return new Direction(back ? stored.reversed() : stored, back);
        }

        AssignmentDecision stored(AssignmentDecision fresh) {
            return back ? fresh.reversed() : fresh;
        }
    }
}
