package io.convoy.kafka.brokers;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Provisioning;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.client.LiveCluster;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.KafkaView.LiveBroker;
import io.convoy.kafka.model.LiveBrokers;
import io.convoy.kafka.model.MovingNodes;
import io.convoy.plan.model.KafkaStep.JoinBrokers;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Waits for new brokers to join the cluster, and checks their settings before they get a partition. */
@Singleton
public class JoinBrokersHandler implements StatelessHandler<JoinBrokers> {

    private final KafkaConnections links;

    public JoinBrokersHandler(KafkaConnections links) {
        this.links = links;
    }

    @Override
    public Class<JoinBrokers> stepType() {
        return JoinBrokers.class;
    }

    @Override
    public Outcome advance(JoinBrokers step, StepContext context) {
        LiveCluster live = links.to(context.cluster());
        LiveBrokers alive = live.brokers();
        NewBrokerCheck check = new NewBrokerCheck(
                step.datacenter(), step.brokers(), step.settings().orElseGet(() -> Provisioning.of(context.cluster())
                        .serverSettings()));
        return check.awaitRegistration(alive)
                .orElseGet(() -> check.compare(
                        context.cluster(),
                        alive.clusterId(),
                        live.brokerFiles(firstOldBroker(alive, check.ids(), context.cluster())),
                        live.brokerFiles(check.ids())));
    }

    private static List<BrokerId> firstOldBroker(LiveBrokers alive, List<BrokerId> fresh, Cluster cluster) {
        Set<String> targets = MovingNodes.of(cluster).target().stream()
                .flatMap(node -> node.address().stream())
                .collect(Collectors.toSet());
        return alive.brokers().stream()
                .filter(broker -> !fresh.contains(broker.id()) && !targets.contains(broker.host()))
                .map(LiveBroker::id)
                .sorted()
                .limit(1)
                .toList();
    }
}
