package io.convoy.engine.kafka.guards;

import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.ClientGate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A position in a plan, with the context that the engine would pass to the checks there. */
public record PlanPosition(Position position, StepContext context) {

    /** Finds a step by its id without the number. */
    public static PlanPosition at(
            ChangePlan plan, String stepName, Direction direction, Cluster cluster, RunNotes notes, Instant now) {
        int index = plan.steps().stream().map(step -> step.id().word()).toList().indexOf(stepName);
        return new PlanPosition(
                new Position(plan, index, direction),
                new StepContext(
                        StepDriver.RUN,
                        plan.steps().get(index).id(),
                        direction,
                        cluster,
                        1,
                        now,
                        now,
                        Optional.empty(),
                        notes));
    }

    /** Returns the outcome with which the proof closes the gate at this position. */
    public Optional<Outcome> check(ClientGateProof proof) {
        ClientGate gate = position.findClientGate().orElseThrow();
        return TestChecks.applies(ClientGateProof.class, proof, position)
                ? proof.check(gate, position, context)
                : Optional.empty();
    }

    public List<String> listObjections(ClientGateProof proof) {
        return check(proof).map(StepObjections::listIn).orElse(List.of()).stream()
                .map(StepObjection::name)
                .toList();
    }
}
