package io.convoy.engine.kafka.brokers;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.LiveCluster;
import io.convoy.engine.kafka.connection.Quorum;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KafkaStep.UpgradeQuorum;
import jakarta.inject.Singleton;
import java.time.Duration;

/**
 * Upgrades a static KRaft quorum to a dynamic one. The step is done only when the voters report directory ids, because
 * Kafka 3.9 acknowledges the request without applying it.
 */
@Singleton
public class UpgradeQuorumHandler implements StatelessHandler<UpgradeQuorum> {

    private static final Duration POLL_DELAY = Duration.ofSeconds(2);

    private final KafkaConnections connections;

    public UpgradeQuorumHandler(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public Outcome advance(UpgradeQuorum step, StepContext context) {
        LiveCluster liveCluster = connections.getCluster(context.cluster());
        return liveCluster
                .readQuorum()
                .map(quorum -> upgradeIfStatic(liveCluster, quorum))
                .orElseGet(() ->
                        Outcome.giveUp("The cluster keeps its metadata in ZooKeeper and has no quorum of its own"));
    }

    private static Outcome upgradeIfStatic(LiveCluster liveCluster, Quorum quorum) {
        if (!quorum.isStatic()) {
            return Outcome.done("The voters " + quorum.voterIds() + " have directory ids, so the quorum is dynamic");
        }
        liveCluster.upgradeQuorum();
        return Outcome.waiting("Convoy has asked the quorum to become dynamic", POLL_DELAY);
    }
}
