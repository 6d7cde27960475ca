package io.convoy.kafka.brokers;

import io.convoy.execution.run.DriftProbe;
import io.convoy.execution.run.Difference;
import io.convoy.execution.run.Position;
import io.convoy.inventory.model.Cluster;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.client.LiveCluster;
import io.convoy.kafka.model.KafkaView;
import io.convoy.kafka.sharedcluster.KafkaFacts;
import io.convoy.kafka.sharedcluster.SharedClusterPlan;
import io.convoy.plan.model.ChangePlan;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.stream.Stream;

/**
 * Detects drift during a shared-cluster migration by comparing the live brokers, voters and replicas with what the plan
 * expects.
 */
@Singleton
public final class KafkaChangeProbe implements DriftProbe {

    private final KafkaConnections links;

    public KafkaChangeProbe(KafkaConnections links) {
        this.links = links;
    }

    @Override
    public boolean supportsPlan(ChangePlan plan) {
        return plan.strategy().equals(SharedClusterPlan.STRATEGY) && KafkaFacts.haveSeenTheCluster(plan.facts());
    }

    @Override
    public List<Difference> findDrift(Cluster cluster, Position at) {
        LiveCluster live = links.to(cluster);
        KafkaView view = live.look();
        ExpectedBrokers brokers = new ExpectedBrokers(at);
        return Stream.of(
                        brokers.differences(view),
                        live.quorum().map(brokers::differences).orElse(List.of()),
                        new ExpectedReplicas(at).differences(view.partitions()))
                .flatMap(List::stream)
                .toList();
    }
}
