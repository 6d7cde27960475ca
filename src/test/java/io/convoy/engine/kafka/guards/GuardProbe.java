package io.convoy.engine.kafka.guards;

import static org.awaitility.Awaitility.await;

import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.twoclusters.LabSteps;
import io.convoy.inventory.model.Cluster;
import io.convoy.lab.nodes.TestLab;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.guard.DeletionGuard;
import io.convoy.migration.execution.guard.DeletionGuards;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Checks one guard at a step of a plan, as the engine does before it calls the step's handler. */
public record GuardProbe(ChangePlan plan, Cluster cluster, RunNotes notes, DeletionGuard guard) {

    /**
     * Returns the guard's outcome, or empty if the step may proceed.
     *
     * @param stepName the step's id without its number
     */
    public Optional<Outcome> checkGuard(String stepName, Direction direction) {
        PlannedStep plannedStep = plan.steps().stream()
                .filter(step -> step.id().word().equals(stepName))
                .findFirst()
                .orElseThrow();
        Step step = direction == Direction.FORWARD
                ? plannedStep.apply()
                : plannedStep.undo().step().orElseThrow();
        Position position = new Position(plan, plan.steps().indexOf(plannedStep), direction);
        if (!TestChecks.applies(DeletionGuard.class, guard, position)) {
            throw new AssertionError(guard + " does not apply to " + stepName);
        }
        Instant now = Instant.now();
        StepContext context = new StepContext(
                StepDriver.RUN, plannedStep.id(), direction, cluster, 1, now, now, Optional.empty(), notes);
        return new DeletionGuards(TestChecks.of(guard)).check(step, position, context);
    }

    /** Returns the names of the guard's objections to the step. */
    public List<String> listObjections(String stepName, Direction direction) {
        return checkGuard(stepName, direction).stream()
                .flatMap(outcome -> StepObjections.listIn(outcome).stream())
                .map(StepObjection::name)
                .toList();
    }

    /** Polls the guard until it lets the step proceed. */
    public void awaitNoObjections(String stepName, Direction direction) {
        await().atMost(Duration.ofMinutes(3))
                .ignoreException(UnreachableKafkaException.class)
                .until(() -> checkGuard(stepName, direction), Optional::isEmpty);
    }

    /** Accepts the named loss, as an operator's override does. */
    public void acceptLoss(String type, String name) {
        Waiver.save(notes, new Waiver(StepObjection.loss(type, name, ""), "test", "test", Instant.now()));
    }

    /** Deletes the step's nodes in the lab, and checks the guard before each poll of the provisioner. */
    public void retireNodes(String stepName) {
        orderUntil(stepName, TestLab.provisioner()::retireUnchecked, ProvisionState.Absent.class);
    }

    /** Works like {@link #retireNodes}, but keeps the nodes' data. */
    public void stopNodes(String stepName) {
        orderUntil(stepName, TestLab.provisioner()::stop, ProvisionState.Stopped.class);
    }

    private void orderUntil(
            String stepName, Function<NodeOrder, ProvisionState> call, Class<? extends ProvisionState> state) {
        RetireNodes step = new LabSteps(plan, cluster).findStep(stepName, RetireNodes.class);
        await().atMost(Duration.ofMinutes(3))
                .until(() -> checkGuard(stepName, Direction.FORWARD).isEmpty()
                        && step.nodes().stream()
                                .map(node -> call.apply(NodeOrder.of(cluster, step, node)))
                                .toList()
                                .stream()
                                .allMatch(state::isInstance));
    }
}
