package io.convoy.engine.kafka.existing;

import io.convoy.engine.kafka.connection.ForeignCluster;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.twoclusters.PositionRecorder;
import io.convoy.engine.kafka.twoclusters.TenantTopicAligner;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.StepPreparation;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.TwoClusterStep.CheckExistingCluster;
import io.convoy.migration.plan.model.TwoClusterStep.ClearDestination;
import io.convoy.migration.plan.model.TwoClusterStep.DropMirrorTopics;
import io.convoy.migration.plan.model.TwoClusterStep.MakeTopics;
import io.convoy.migration.plan.model.TwoClusterStep.MirrorTopics;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;

/** Checks the id of an existing destination before every step, also in a rollback. While a step waits for MirrorMaker,
 * it also creates the source's new topics, which MirrorMaker may not do there. */
@Singleton
public final class ExistingClusterCheck implements StepPreparation {

    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(10);

    private final KafkaConnections connections;

    public ExistingClusterCheck(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public boolean isMandatory(Position position) {
        return position.findCurrentStep()
                .filter(CheckExistingCluster.class::isInstance)
                .isPresent();
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        return position.startedSteps(CheckExistingCluster.class)
                .findFirst()
                .flatMap(planned -> position.findCurrentStep().flatMap(step -> checkIdentity(planned, step, context)
                        .or(() -> followSource(step, position, context))));
    }

    private Optional<Outcome> checkIdentity(CheckExistingCluster planned, Step step, StepContext context) {
        boolean isCleanup = step instanceof ClearDestination || step instanceof DropMirrorTopics;
        if (context.direction() == RunState.Direction.BACK && !isCleanup) {
            // Clients must be able to return to the source whatever answers at the destination's addresses.
            return Optional.empty();
        }
        String clusterId = connections
                .getTopicAdminForSide(context, planned.datacenter())
                .readLiveBrokers()
                .clusterId();
        if (clusterId.equals(planned.clusterId())) {
            ForeignCluster.removeFrom(context.notes());
            return Optional.empty();
        }
        // The note keeps the watchers away, which run after a blocked poll too.
        ForeignCluster foreign = ForeignCluster.withId("target.access.contactPoints", clusterId, planned.clusterId());
        foreign.recordIn(context.notes());
        return Optional.of(new Outcome.Blocked(
                RunCode.FOREIGN_NODE,
                foreign.description() + ". Convoy changes nothing there. Correct the addresses or their DNS records",
                RECHECK_INTERVAL));
    }

    private Optional<Outcome> followSource(Step step, Position position, StepContext context) {
        PositionRecorder.record(position, context.notes());
        return position.completedSteps(MakeTopics.class)
                .reduce((earlier, later) -> later)
                .filter(latest -> step instanceof MirrorTopics)
                .flatMap(latest -> new TenantTopicAligner(connections, latest, context).followSource());
    }
}
