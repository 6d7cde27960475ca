package io.convoy.engine.cassandra.probe;

import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.leases.WithdrawnReplicas;
import io.convoy.engine.cassandra.planning.PlanFacts;
import io.convoy.engine.cassandra.preflight.DatacenterMigration;
import io.convoy.engine.cassandra.ring.LostMember;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.ring.SchemaReader;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.notes.LostNode;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.DriftProbe;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.KubernetesStep.ApplyCluster;
import io.convoy.migration.plan.model.Replication;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Detects drift (changes that the plan did not make) by comparing a cluster's ring and keyspaces, read from one node,
 * with what the plan expects. During a rebuild it also asks every node for running repairs. Convoy starts none at that
 * time, so any repair found is drift. A {@code Position} is the plan together with the step that its run has reached.
 */
@Singleton
final class CassandraChangeProbe implements DriftProbe {

    private final CassandraConnections connections;
    private final WithdrawnReplicas withdrawnReplicas;

    public CassandraChangeProbe(CassandraConnections connections, WithdrawnReplicas withdrawnReplicas) {
        this.withdrawnReplicas = withdrawnReplicas;
        this.connections = connections;
    }

    @Override
    public boolean supportsPlan(ChangePlan plan) {
        return (plan.strategy().equals(DatacenterMigration.STRATEGY) || isOnKubernetes(plan))
                && PlanFacts.wasClusterObserved(plan.facts());
    }

    private static boolean isOnKubernetes(ChangePlan plan) {
        return plan.steps().stream().anyMatch(step -> step.apply() instanceof ApplyCluster);
    }

    @Override
    public List<Difference> findDrift(Cluster cluster, Position position) {
        ClusterConnections clusterConnections = connections.forCluster(cluster);
        CqlNode node = clusterConnections.connectToAnyNode();
        Ring ring = Ring.read(node);
        Map<String, Replication> keyspaces = SchemaReader.readReplications(node);
        return Stream.of(
                        new ExpectedRing(position).findDifferences(ring.peers()),
                        new ExpectedKeyspaces(position, withdrawnReplicas.listDatacentersByKeyspace(cluster.name()))
                                .findDifferences(keyspaces),
                        findExternalRepairs(clusterConnections, ring, position))
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public boolean isExplained(Difference difference, RunNotes notes) {
        return LostNode.listIn(notes).stream()
                        .flatMap(node -> node.addresses().stream())
                        .anyMatch(address -> ExpectedRing.isDeparture(difference, address))
                || LostMember.listIn(notes).stream()
                        .anyMatch(member -> difference
                                        .subject()
                                        .equals(ExpectedRing.describeRack(member.datacenter(), member.rack()))
                                || (!member.keyspacesToRepair().isEmpty()
                                        && difference.subject().equals(ExternalRepairs.SUBJECT)));
    }

    private List<Difference> findExternalRepairs(ClusterConnections clusterConnections, Ring ring, Position position) {
        // A rollback rebuilds nothing, and may find the pulls of the pass that it has interrupted.
        if (position.direction() != RunState.Direction.FORWARD
                || position.currentSteps().stream()
                        .allMatch(step -> step.listRebuiltDatacenters().isEmpty())) {
            return List.of();
        }
        return ExternalRepairs.toDifferences(NodeResponses.queryAll(
                        ring.addresses(),
                        address -> clusterConnections.capabilities(address).listRepairingKeyspaces(),
                        connections.executor())
                .results());
    }
}
