package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.twoclusters.IncompleteCopies;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;

/** Keeps the gates for all clients closed while a topic is copied again. A cutover by application holds up only that topic's applications. */
@Singleton
public final class RepeatedCopyProof implements ClientGateProof {

    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(5);

    @Override
    public String name() {
        return IncompleteCopies.REPETITION_PROOF;
    }

    @Override
    public Optional<Outcome> check(ClientGate gate, Position position, StepContext context) {
        return IncompleteCopies.loadRepeated(context)
                .awaitRepetition(TwoClusterRun.of(position.plan()).orElseThrow().destination(), RECHECK_INTERVAL);
    }
}
