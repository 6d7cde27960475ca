package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.twoclusters.SpanningGroups;
import io.convoy.inventory.model.SourcePart;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.guard.StepPrecondition;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;

/** Looks for {@link SpanningGroups} that have appeared since planning. */
@Singleton
public final class SpanningGroupCheck implements StepPrecondition, ClientGateProof {
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(10);

    private final KafkaConnections connections;

    SpanningGroupCheck(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public String name() {
        return "spanning-groups";
    }

    @Override
    public Optional<Outcome> check(ClientGate gate, Position position, StepContext context) {
        return check(position, context);
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        return SourcePart.of(context.cluster()).flatMap(part -> TwoClusterRun.of(position.plan())
                .flatMap(run -> StepObjections.raise(
                        KafkaCode.GROUPS_NOT_READY,
                        context,
                        "The move would separate groups from their topics. Have them stop reading these topics, and delete their offsets for them",
                        SpanningGroups.list(
                                part,
                                connections
                                        .getTopicAdminForSide(context, run.source())
                                        .listVisibleGroups()),
                        RECHECK_INTERVAL)));
    }
}
