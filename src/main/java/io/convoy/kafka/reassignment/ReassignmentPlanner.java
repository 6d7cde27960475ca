package io.convoy.kafka.reassignment;

import io.convoy.kafka.model.Assignment;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.Objection;
import io.convoy.kafka.model.PartitionId;
import io.convoy.kafka.model.PartitionState;
import io.convoy.kafka.placement.AssignmentDecision;
import io.convoy.kafka.placement.PartitionDemand;
import io.convoy.kafka.placement.Target;
import io.convoy.kafka.reassignment.ReassignmentResult.Planned;
import io.convoy.kafka.reassignment.ReassignmentResult.Refused;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Plans how all replicas move from the source brokers to the destination brokers. The same request always gives the
 * same plan.
 *
 * <ol>
 * <li>It rejects a cluster that cannot be moved safely in its current state.
 * <li>It chooses the {@link TargetPlacement}, keeping an earlier {@link AssignmentDecision}.
 * <li>It compares the target with the current state ({@link PartitionTransition}), so that a plan made halfway contains
 * only the remaining work.
 * <li>It orders the pending partitions for the {@link ReassignmentScheduler}.
 * </ol>
 *
 * <p>Every plan guarantees, in every intermediate state: a partition spans at least as many racks as before or as its
 * target, whichever is fewer; no replica is dropped before {@code min.insync.replicas} remaining replicas are in sync;
 * only an in-sync replica is elected; and every moved replica is copied once.
 */
public final class ReassignmentPlanner {

    private ReassignmentPlanner() {}

    public static ReassignmentResult plan(ReassignmentRequest request) {
        List<PartitionDemand> partitions = PartitionDemand.of(request.partitions(), request.settled(), request.sides());
        List<Objection> objections = new ArrayList<>(new HealthChecks(request).objections());
        objections.addAll(new RackChecks(request.sides()).objections(partitions));
        return objections.isEmpty() ? plan(request, partitions) : new Refused(objections);
    }

    private static ReassignmentResult plan(ReassignmentRequest request, List<PartitionDemand> partitions) {
        Target target = Target.choose(partitions, request.sides(), request.traffic());
        List<PartitionTransition> courses = partitions.stream()
                .map(wanted -> course(wanted, target, request.options()))
                .toList();
        List<Objection> objections = new TargetChecks(request.sides()).objections(target, courses);
        if (!objections.isEmpty()) {
            return new Refused(objections);
        }
        return new Planned(new ReassignmentPlan(
                new AssignmentDecision(before(request), target.assignment()),
                open(courses, request.options()),
                Forecast.of(partitions, courses),
                target.balance()));
    }

    /**
     * Returns the pending partitions with the priority topic first and then by descending size, so that no large
     * partition is left for the end. The scheduler handles internal topics separately.
     */
    private static List<PartitionTransition> open(List<PartitionTransition> courses, ReassignmentOptions options) {
        return courses.stream()
                .filter(course -> course.next().isPresent())
                .sorted(Comparator.<PartitionTransition, Boolean>comparing(course ->
                                !options.first().equals(Optional.of(course.id().topic())))
                        .thenComparing(course -> course.now().size(), Comparator.reverseOrder())
                        .thenComparing(PartitionTransition::id))
                .toList();
    }

    private static PartitionTransition course(PartitionDemand wanted, Target target, ReassignmentOptions options) {
        PartitionState now = wanted.state();
        return new PartitionTransition(now, target.assignment().of(now.id()).orElseThrow(), options.crossing());
    }

    /** Returns the replicas that each partition had when it was first planned. */
    private static Assignment before(ReassignmentRequest request) {
        Map<PartitionId, List<BrokerId>> before = new TreeMap<>();
        for (PartitionState partition : request.partitions()) {
            before.put(
                    partition.id(),
                    request.settled()
                            .from()
                            .of(partition.id())
                            .orElse(partition.listed().present()));
        }
        return new Assignment(before);
    }
}
