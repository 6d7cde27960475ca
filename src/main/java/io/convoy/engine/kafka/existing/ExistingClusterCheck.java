package io.convoy.engine.kafka.existing;

import io.convoy.engine.kafka.connection.ForeignCluster;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.twoclusters.PositionRecorder;
import io.convoy.engine.kafka.twoclusters.TenantTopicAligner;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.StepPreparation;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.TwoClusterStep.CheckExistingCluster;
import io.convoy.migration.plan.model.TwoClusterStep.MakeTopics;
import io.convoy.migration.plan.model.TwoClusterStep.MirrorTopics;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;

/** Checks the id of an existing destination before a step. While a step waits for MirrorMaker,
 * it also creates the source's new topics, which MirrorMaker may not do there. */
@Singleton
public final class ExistingClusterCheck implements StepPreparation {

    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(10);

    private final KafkaConnections connections;

    public ExistingClusterCheck(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        return checkIdentity(
                        position.startedSteps(CheckExistingCluster.class)
                                .findFirst()
                                .orElseThrow(),
                        context)
                .or(() -> followSource(position.getCurrentStep(Step.class), position, context));
    }

    private Optional<Outcome> checkIdentity(CheckExistingCluster planned, StepContext context) {
        String clusterId = connections
                .getTopicAdminForSide(context, planned.datacenter())
                .readLiveBrokers()
                .clusterId();
        if (clusterId.equals(planned.clusterId())) {
            return Optional.empty();
        }
        ForeignCluster foreign = ForeignCluster.withId("target.access.contactPoints", clusterId, planned.clusterId());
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
                .flatMap(latest -> new TenantTopicAligner(connections, latest, context).followSourceDuringCopy());
    }
}
