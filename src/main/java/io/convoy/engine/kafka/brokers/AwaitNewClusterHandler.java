package io.convoy.engine.kafka.brokers;

import io.convoy.engine.kafka.connection.ForeignCluster;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.model.BrokerConfiguration;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.LiveBrokers;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Provisioning;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep.FoundCluster;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Waits for the brokers of a new cluster, and checks the cluster's id and their settings before any topic is created.
 *
 * <p>This handler executes the plan step {@code FoundCluster} ("found" as in "establish") of a migration to a separate
 * cluster. {@code advance} is polled until the step is done. The settings are compared with those of the source
 * cluster's live broker with the lowest id, apart from the differences that the plan specifies.
 */
@Singleton
public class AwaitNewClusterHandler implements StatelessHandler<FoundCluster> {

    /**
     * The broker settings that earlier Convoy releases set on a new cluster without recording their values in the plan
     * step. With such a plan, the values that the first new broker reports are taken as the planned ones.
     */
    private static final Set<String> KEYS_SET_BY_EARLIER_RELEASES = Set.of(
            "auto.create.topics.enable",
            "default.replication.factor",
            "min.insync.replicas",
            "offsets.topic.replication.factor",
            "transaction.state.log.min.isr",
            "transaction.state.log.replication.factor");

    private final KafkaConnections connections;

    public AwaitNewClusterHandler(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public Outcome advance(FoundCluster step, StepContext context) {
        TopicAndGroupAdmin destination = connections.getTopicAdminForSide(context, step.datacenter());
        LiveBrokers liveBrokers = destination.readLiveBrokers();
        if (!liveBrokers.clusterId().equals(step.clusterId())) {
            return Outcome.giveUp(
                    RunCode.FOREIGN_NODE,
                    ForeignCluster.withId(
                                    "the addresses of " + step.datacenter(), liveBrokers.clusterId(), step.clusterId())
                            .describeObstacle());
        }
        NewBrokerCheck check = new NewBrokerCheck(
                step.datacenter(), step.brokers(), step.settings().orElse(Map.of()));
        return check.awaitRegistration(liveBrokers)
                .orElseGet(() ->
                        compareSettings(step, context.cluster(), destination.readBrokerConfigs(check.brokerIds())));
    }

    private Outcome compareSettings(
            FoundCluster step, Cluster cluster, Map<BrokerId, BrokerConfiguration> newBrokerConfigs) {
        TopicAndGroupAdmin source = connections.getTopicAdminForSide(
                cluster, MigrationNodes.of(cluster).source().name());
        List<BrokerId> referenceBroker = source.readLiveBrokers().ids().stream()
                .sorted()
                .limit(1)
                .map(BrokerId::new)
                .toList();
        Map<String, String> plannedSettings =
                step.settings().orElseGet(() -> plannedByEarlierRelease(cluster, newBrokerConfigs));
        return new NewBrokerCheck(step.datacenter(), step.brokers(), plannedSettings)
                .compareSettings(
                        cluster, step.clusterId(), source.readBrokerConfigs(referenceBroker), newBrokerConfigs);
    }

    private static Map<String, String> plannedByEarlierRelease(
            Cluster cluster, Map<BrokerId, BrokerConfiguration> newBrokerConfigs) {
        Map<String, String> plannedSettings = new TreeMap<>(
                BrokerConfiguration.ofFirstBroker(newBrokerConfigs).runtime().effective());
        plannedSettings.keySet().retainAll(KEYS_SET_BY_EARLIER_RELEASES);
        plannedSettings.putAll(Provisioning.of(cluster).serverSettings());
        return plannedSettings;
    }
}
