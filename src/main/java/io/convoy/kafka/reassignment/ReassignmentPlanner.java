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
 * Plans how all replicas get from the source's brokers to the destination's. Pure: the same request gives the same plan.
 *
 * <ol>
 *   <li>Refuses what cannot be moved safely as it is.
 *   <li>Chooses the target, see {@link Target}; what {@link AssignmentDecision} says is kept.
 *   <li>Compares it with what there is, see {@link PartitionTransition}, so that a plan made halfway has only what remains.
 *   <li>Puts those that have not arrived in order; {@link RollingMoves} has them go on.
 * </ol>
 *
 * <p>What holds for each plan and each state on its way: a partition is in as many racks as before or as its target, whichever
 * is fewer; no replica is dropped before min.insync.replicas others that stay are in sync; only a replica in sync is elected;
 * every replica that must move is copied once.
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

    /** Largest first, so that no large one is left for the end; internal topics have a turn of their own. */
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

    /** Where each partition was when it was first planned. */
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
