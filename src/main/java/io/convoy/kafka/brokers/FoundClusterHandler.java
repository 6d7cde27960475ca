package io.convoy.kafka.brokers;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Provisioning;
import io.convoy.kafka.client.ClusterEndpointAdmin;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.model.BrokerFile;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.LiveBrokers;
import io.convoy.kafka.model.MovingNodes;
import io.convoy.plan.model.TwoClusterStep.FoundCluster;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Waits for the brokers of a new cluster, and checks the cluster's id and their settings before any topic is created.
 */
@Singleton
public class FoundClusterHandler implements StatelessHandler<FoundCluster> {

    /** The settings for which plans of earlier releases chose their own values without recording them in this step. */
    private static final Set<String> ORDERED_BY_EARLIER_RELEASES = Set.of(
            "auto.create.topics.enable",
            "default.replication.factor",
            "min.insync.replicas",
            "offsets.topic.replication.factor",
            "transaction.state.log.min.isr",
            "transaction.state.log.replication.factor");

    private final KafkaConnections links;

    public FoundClusterHandler(KafkaConnections links) {
        this.links = links;
    }

    @Override
    public Class<FoundCluster> stepType() {
        return FoundCluster.class;
    }

    @Override
    public Outcome advance(FoundCluster step, StepContext context) {
        ClusterEndpointAdmin destination = links.side(context.cluster(), step.datacenter());
        LiveBrokers alive = destination.brokers();
        if (!alive.clusterId().equals(step.clusterId())) {
            return Outcome.giveUp("At the addresses of " + step.datacenter() + " the cluster " + alive.clusterId()
                    + " answers, and " + step.clusterId()
                    + " was expected there: delete the nodes with their storage and create them again");
        }
        NewBrokerCheck check = new NewBrokerCheck(
                step.datacenter(), step.brokers(), step.settings().orElse(Map.of()));
        return check.awaitRegistration(alive)
                .orElseGet(() -> compare(step, context.cluster(), destination.brokerFiles(check.ids())));
    }

    private Outcome compare(FoundCluster step, Cluster cluster, Map<BrokerId, BrokerFile> fresh) {
        ClusterEndpointAdmin source =
                links.side(cluster, MovingNodes.of(cluster).source().name());
        List<BrokerId> first = source.brokers().ids().stream()
                .sorted()
                .limit(1)
                .map(BrokerId::new)
                .toList();
        Map<String, String> planned = step.settings().orElseGet(() -> plannedByEarlierRelease(cluster, fresh));
        return new NewBrokerCheck(step.datacenter(), step.brokers(), planned)
                .compare(cluster, step.clusterId(), source.brokerFiles(first), fresh);
    }

    private static Map<String, String> plannedByEarlierRelease(Cluster cluster, Map<BrokerId, BrokerFile> fresh) {
        Map<String, String> planned =
                new TreeMap<>(BrokerFile.ofFirst(fresh).running().effective());
        planned.keySet().retainAll(ORDERED_BY_EARLIER_RELEASES);
        planned.putAll(Provisioning.of(cluster).serverSettings());
        return planned;
    }
}
