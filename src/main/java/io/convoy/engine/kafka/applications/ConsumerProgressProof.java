package io.convoy.engine.kafka.applications;

import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import jakarta.inject.Singleton;
import java.util.Optional;

/** Keeps the producers of a plan without applications in the source while a moved group makes no progress. */
@Singleton
public final class ConsumerProgressProof implements ClientGateProof {
    private final ProgressWatcher progress;

    ConsumerProgressProof(ProgressWatcher progress) {
        this.progress = progress;
    }

    @Override
    public String name() {
        return "progress";
    }

    @Override
    public Optional<Outcome> check(ClientGate gate, Position position, StepContext context) {
        return progress.checkForStalls(position, context);
    }
}
