package io.convoy.cassandra.watch;

import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.CqlNode;
import io.convoy.cassandra.link.NodeAnswers;
import io.convoy.cassandra.link.NodeViews;
import io.convoy.cassandra.planning.PlanFacts;
import io.convoy.cassandra.preflight.DatacenterMigration;
import io.convoy.cassandra.ring.Ring;
import io.convoy.cassandra.ring.Schema;
import io.convoy.execution.run.DriftProbe;
import io.convoy.execution.run.Difference;
import io.convoy.execution.run.Position;
import io.convoy.inventory.model.Cluster;
import io.convoy.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.KubernetesStep.ApplyCluster;
import io.convoy.plan.model.KubernetesStep.RebuildByOperator;
import io.convoy.plan.model.KubernetesStep.RebuildPods;
import io.convoy.plan.model.Replication;
import io.convoy.plan.model.Step;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Detects drift by comparing a cluster's ring and keyspaces, read from one node, with what its plan expects. During a
 * rebuild it also asks every node for running repairs, because Convoy starts none at that time.
 */
@Singleton
final class CassandraChangeProbe implements DriftProbe {

    private final CassandraConnections links;

    public CassandraChangeProbe(CassandraConnections links) {
        this.links = links;
    }

    @Override
    public boolean watches(ChangePlan plan) {
        return (plan.strategy().equals(DatacenterMigration.STRATEGY) || isOnKubernetes(plan))
                && PlanFacts.haveSeenTheCluster(plan.facts());
    }

    private static boolean isOnKubernetes(ChangePlan plan) {
        return plan.steps().stream().anyMatch(step -> step.apply() instanceof ApplyCluster);
    }

    @Override
    public List<Difference> differences(Cluster cluster, Position at) {
        ClusterConnections link = links.to(cluster);
        CqlNode node = link.anyCql();
        Ring ring = Ring.read(node);
        Map<String, Replication> keyspaces = Schema.replications(node);
        return Stream.of(
                        new ExpectedRing(at).differences(ring.peers()),
                        new ExpectedKeyspaces(at).differences(keyspaces),
                        repairs(link, ring, at))
                .flatMap(List::stream)
                .toList();
    }

    private List<Difference> repairs(ClusterConnections link, Ring ring, Position at) {
        if (at.currentSteps().stream().noneMatch(CassandraChangeProbe::rebuilds)) {
            return List.of();
        }
        return ForeignRepairs.among(NodeAnswers.ask(
                        ring.addresses(), address -> new NodeViews(link.cql(address)).repairing(), links.threads())
                .given());
    }

    private static boolean rebuilds(Step step) {
        return step instanceof RebuildDatacenter || step instanceof RebuildPods || step instanceof RebuildByOperator;
    }
}
