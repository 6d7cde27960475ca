package io.convoy.migration.execution.runner;

import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import java.util.Optional;
import java.util.function.Supplier;

/** A proof named {@code data} that applies to every gate and returns what the test supplies. */
record ScriptedProof(Supplier<Optional<Outcome>> result) implements ClientGateProof {

    @Override
    public String name() {
        return "data";
    }

    @Override
    public Optional<Outcome> check(ClientGate gate, Position position, StepContext context) {
        return result.get();
    }
}
