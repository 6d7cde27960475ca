package io.convoy.execution.engine;

import io.convoy.execution.notes.Leftover;
import io.convoy.execution.notes.Leftover.Kind;
import io.convoy.execution.notes.StepObjection;
import io.convoy.execution.run.Attempt;
import io.convoy.execution.run.PointOfReturn;
import io.convoy.execution.run.Position;
import io.convoy.execution.run.RunState;
import io.convoy.execution.run.RunState.Direction;
import io.convoy.plan.model.CassandraStep;
import io.convoy.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.plan.model.GeneralStep.RetireNodes;
import io.convoy.plan.model.KubernetesStep;
import io.convoy.plan.model.PlannedNode;
import io.convoy.plan.model.PlannedStep;
import io.convoy.plan.model.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Determines what an abandoned run leaves behind, from its stored state only. The cluster is not read, because it may
 * be unreachable.
 */
final class Leftovers {

    private static final Leftover LEASES = new Leftover(
            Kind.RELEASED,
            "",
            "Convoy restores what the run has leased, as soon as it can reach the cluster: schema freeze, throttles, paused repairs and paused operators");

    private Leftovers() {}

    /** Lists the leftovers, the most urgent first. */
    static List<Leftover> list(Position position, List<Attempt> attempts, List<StepObjection> unproven) {
        List<PlannedStep> steps = position.plan().steps();
        PlannedStep current = steps.get(position.step());
        boolean isBegun = attempts.stream().anyMatch(attempt -> attempt.step().equals(current.id()));
        boolean isForward = position.direction() == Direction.FORWARD;
        List<Leftover> left = new ArrayList<>();
        unproven.forEach(
                loss -> left.add(of(Kind.UNPROVEN, current, "Do not delete " + loss.name() + ": " + loss.detail())));
        left.addAll(listNodes(steps.subList(0, position.step() + (isBegun ? 1 : 0)), position));
        if (isBegun) {
            left.add(of(
                    Kind.INTERRUPTED,
                    current,
                    "Interrupted" + (isForward ? "" : " during the rollback")
                            + ", and the cluster may still be working on it: " + current.title()));
        }
        if (PointOfReturn.allows(position.plan(), RunState.moving(position.step(), position.direction()))) {
            for (int i = position.step() - 1; i >= 0; i--) {
                PlannedStep done = steps.get(i);
                if (done.undo().step().isPresent() && !isLease(done.apply())) {
                    left.add(of(
                            Kind.IN_EFFECT,
                            done,
                            "Not undone: " + done.title() + ". A rollback would do this: "
                                    + done.undo().why()));
                }
            }
        }
        if (isForward) {
            steps.subList(position.step() + (isBegun ? 1 : 0), steps.size())
                    .forEach(step -> left.add(of(Kind.NOT_DONE, step, "Not done: " + step.title())));
        }
        left.add(LEASES);
        return left;
    }

    static List<Leftover> listWithoutPlan(List<Attempt> attempts) {
        Stream<Leftover> begun = attempts.stream()
                .map(attempt -> attempt.step().value())
                .distinct()
                .map(step -> new Leftover(
                        Kind.INTERRUPTED,
                        step,
                        "The plan cannot be read; check by hand what step " + step + " has left"));
        return Stream.concat(begun, Stream.of(LEASES)).toList();
    }

    private static List<Leftover> listNodes(List<PlannedStep> begun, Position position) {
        Set<PlannedNode> retired = position.done(RetireNodes.class)
                .flatMap(step -> step.nodes().stream())
                .collect(Collectors.toSet());
        List<Leftover> left = new ArrayList<>();
        for (PlannedStep step : begun) {
            if (step.apply() instanceof ProvisionNodes order && !retired.containsAll(order.nodes())) {
                String names = order.nodes().stream().map(PlannedNode::name).collect(Collectors.joining(", "));
                left.add(of(
                        Kind.NODES,
                        step,
                        "Ordered " + order.software() + " nodes in " + order.datacenter()
                                + ", which may hold the only copy of data: " + names));
            }
        }
        return left;
    }

    private static boolean isLease(Step step) {
        return step instanceof CassandraStep.FreezeSchema
                || step instanceof CassandraStep.PauseRepairs
                || step instanceof KubernetesStep.PauseOperators;
    }

    private static Leftover of(Kind kind, PlannedStep step, String text) {
        return new Leftover(kind, step.id().value(), text);
    }
}
