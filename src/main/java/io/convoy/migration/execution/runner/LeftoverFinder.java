package io.convoy.migration.execution.runner;

import io.convoy.migration.execution.notes.Leftover;
import io.convoy.migration.execution.notes.Leftover.Kind;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RollbackPolicy;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.StepTrait;
import io.convoy.migration.plan.model.StepTrait.Flag;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Determines what an abandoned run leaves behind, from its stored state only. The cluster is not read, because it may
 * be unreachable.
 *
 * <p>A run is one execution of a migration plan, and its {@code Position} is the step and direction at which it
 * stopped. A <em>lease</em> is a temporary change to the cluster that Convoy reverts by itself.
 */
final class LeftoverFinder {

    private static final Leftover LEASES_LEFTOVER = new Leftover(
            Kind.RELEASED,
            "",
            "Convoy restores what the run has leased, as soon as it can reach the cluster: schema freeze, throttles, paused repairs and paused operators");

    /** What a restored run leaves if it has not passed the comparison with its cluster. */
    static final Leftover FORGOTTEN_LEASES = new Leftover(
            Kind.IN_EFFECT,
            "",
            "Convoy cannot restore settings that the run changed after the backup. Check all nodes and topics for its guardrails, stream limits and replication throttles, and reset them");

    private static final Leftover EXPIRING_OFFSETS = new Leftover(
            Kind.IN_EFFECT,
            "",
            "Convoy no longer renews the offsets of consumer groups that have moved. An idle group may skip records if its offsets expire: let it read, or raise offsets.retention.minutes in the destination. If they have expired already, first reset them to the earliest");

    private LeftoverFinder() {}

    static Optional<Leftover> findExpiringOffsets(Position position, RunNotes notes) {
        return position.mayHavePassed(step -> step.traits().has(Flag.RELIES_ON_MIRROR), notes)
                ? Optional.of(EXPIRING_OFFSETS)
                : Optional.empty();
    }

    /**
     * Lists what the operator must handle after abandoning a run, such as provisioned nodes and steps that were not
     * undone. The most urgent items come first.
     *
     * @param unprovenLosses the data that must not be deleted, because the run has not proved that it was copied
     */
    static List<Leftover> listLeftovers(Position position, List<Attempt> attempts, List<StepObjection> unprovenLosses) {
        List<PlannedStep> steps = position.plan().steps();
        PlannedStep current = steps.get(position.step());
        boolean isBegun = attempts.stream().anyMatch(attempt -> attempt.step().equals(current.id()));
        boolean isForward = position.direction() == Direction.FORWARD;
        List<Leftover> leftovers = new ArrayList<>();
        unprovenLosses.forEach(loss -> leftovers.add(
                createLeftover(Kind.UNPROVEN, current, "Do not delete " + loss.name() + ": " + loss.detail())));
        leftovers.addAll(listProvisionedNodes(steps.subList(0, position.step() + (isBegun ? 1 : 0)), position));
        if (isBegun) {
            leftovers.add(createLeftover(
                    Kind.INTERRUPTED,
                    current,
                    "Interrupted" + (isForward ? "" : " during the rollback")
                            + ", and the cluster may still be working on it: " + current.title()));
        }
        if (RollbackPolicy.canRollBack(position.plan(), RunState.inProgressAt(position.step(), position.direction()))) {
            for (int i = position.step() - 1; i >= 0; i--) {
                PlannedStep completedStep = steps.get(i);
                if (completedStep.undo().step().isPresent()
                        && !completedStep.apply().traits().has(Flag.TAKES_LEASE)) {
                    leftovers.add(createLeftover(
                            Kind.IN_EFFECT,
                            completedStep,
                            "Not undone: " + completedStep.title() + ". A rollback would do this: "
                                    + completedStep.undo().why()));
                }
            }
        }
        if (isForward) {
            steps.subList(position.step() + (isBegun ? 1 : 0), steps.size())
                    .forEach(step -> leftovers.add(createLeftover(Kind.NOT_DONE, step, "Not done: " + step.title())));
        }
        leftovers.add(LEASES_LEFTOVER);
        return leftovers;
    }

    static List<Leftover> listWithoutPlan(List<Attempt> attempts) {
        Stream<Leftover> begunSteps = attempts.stream()
                .map(attempt -> attempt.step().value())
                .distinct()
                .map(step -> new Leftover(
                        Kind.INTERRUPTED,
                        step,
                        "The plan cannot be read; check by hand what step " + step + " has left"));
        return Stream.concat(begunSteps, Stream.of(LEASES_LEFTOVER)).toList();
    }

    private static List<Leftover> listProvisionedNodes(List<PlannedStep> begunSteps, Position position) {
        Set<PlannedNode> retiredNodes = position.completedSteps().stream()
                .flatMap(step -> step.traits().stream(StepTrait.RetiresNodes.class))
                .flatMap(retirement -> retirement.nodes().stream())
                .collect(Collectors.toSet());
        // A Kubernetes manifest repeats the datacenters of the manifests before it.
        Map<StepTrait.AddsNodes, PlannedStep> orders = new LinkedHashMap<>();
        begunSteps.forEach(step -> step.apply().traits().stream(StepTrait.AddsNodes.class)
                .filter(order -> order.nodes().isEmpty() || !retiredNodes.containsAll(order.nodes()))
                .forEach(order -> orders.putIfAbsent(order, step)));
        return orders.entrySet().stream()
                .map(order -> createLeftover(Kind.NODES, order.getValue(), describe(order.getKey())))
                .toList();
    }

    private static String describe(StepTrait.AddsNodes order) {
        return "Ordered " + order.software() + " nodes in " + order.datacenter()
                + ", which may hold the only copy of data: "
                + (order.nodes().isEmpty()
                        ? "all its pods and their volumes"
                        : order.nodes().stream().map(PlannedNode::name).collect(Collectors.joining(", ")));
    }

    private static Leftover createLeftover(Kind kind, PlannedStep step, String text) {
        return new Leftover(kind, step.id().value(), text);
    }
}
