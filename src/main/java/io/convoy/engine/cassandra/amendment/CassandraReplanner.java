package io.convoy.engine.cassandra.amendment;

import io.convoy.common.base.HostResolver;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.engine.cassandra.connection.NodeMetrics;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.leases.WithdrawnReplicas;
import io.convoy.engine.cassandra.planning.PlanFacts;
import io.convoy.engine.cassandra.preflight.PlanningPolicy;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.ring.SchemaReader;
import io.convoy.migration.execution.replan.EntryEditor;
import io.convoy.migration.execution.replan.PlanEditor;
import io.convoy.migration.execution.replan.Replanner;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.ChangePlan;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;

/** Reads the ring and the keyspaces from one node, and has the pure classes of this package amend the plan. */
@Singleton
final class CassandraReplanner implements Replanner {

    private final CassandraConnections connections;
    private final WithdrawnReplicas withdrawnReplicas;
    private final HostResolver resolver;
    private final PlanningPolicy policy;

    CassandraReplanner(
            CassandraConnections connections,
            WithdrawnReplicas withdrawnReplicas,
            HostResolver resolver,
            PlanningPolicy policy) {
        this.connections = connections;
        this.withdrawnReplicas = withdrawnReplicas;
        this.resolver = resolver;
        this.policy = policy;
    }

    @Override
    public boolean supportsPlan(ChangePlan plan) {
        return PlanFacts.wasClusterObserved(plan.facts())
                && plan.steps().stream().anyMatch(step -> step.apply() instanceof CassandraStep.VerifyDatacenter);
    }

    @Override
    public void replan(PlanEditor plan, EntryEditor entry) {
        ClusterConnections cluster = connections.forCluster(entry.stored());
        CqlNode node = cluster.connectToAnyNode();
        List<Peer> peers = Ring.readConfirmed(cluster, node).peers();
        new ObservedCluster(
                        peers,
                        SchemaReader.readReplications(node),
                        withdrawnReplicas.listDatacentersByKeyspace(
                                entry.stored().name()),
                        () -> SchemaReader.readKeyspaces(node),
                        (keyspace, datacenter) -> readBytes(cluster, peers, keyspace, datacenter))
                .amend(plan, entry, resolver, policy);
    }

    private static long readBytes(ClusterConnections cluster, List<Peer> peers, String keyspace, String datacenter) {
        List<String> failures = new ArrayList<>();
        for (Peer peer : peers) {
            if (peer.datacenter().equals(datacenter)) {
                try {
                    return NodeMetrics.readSum(
                            cluster.jmxNode(peer.address()),
                            "type=Keyspace,keyspace=" + keyspace + ",name=LiveDiskSpaceUsed,*",
                            "Value");
                } catch (UnreachableException e) {
                    failures.add(String.valueOf(e.getMessage()));
                }
            }
        }
        throw new UnreachableException(
                "No node of " + datacenter + " reports the size of " + keyspace + ": " + String.join("; ", failures));
    }
}
