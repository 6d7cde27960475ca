package io.convoy.engine.cassandra.amendment;

import io.convoy.common.base.HostResolver;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.preflight.PlanningPolicy;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.migration.execution.replan.EntryEditor;
import io.convoy.migration.execution.replan.PlanEditor;
import io.convoy.migration.plan.model.Replication;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * What an amendment needs to know about a cluster. The costly parts are read only if data has to be copied.
 *
 * @param withdrawals the datacenter from which a rebuild has withdrawn a keyspace for the moment, by keyspace
 * @param bytesPerNode gives the size of a keyspace on one node of a datacenter
 */
record ObservedCluster(
        List<Peer> peers,
        Map<String, Replication> replications,
        Map<String, String> withdrawals,
        Supplier<List<Keyspace>> schema,
        BiFunction<String, String, Long> bytesPerNode) {

    void amend(PlanEditor plan, EntryEditor entry, HostResolver resolver, PlanningPolicy policy) {
        LateSteps lateSteps = new LateSteps(plan, entry.stored(), this, policy);
        new NodeAmender(plan, entry, this, lateSteps, resolver).amend();
        new KeyspaceAmender(plan, entry.amended(), this, lateSteps).amend();
    }

    List<Peer> listPeers(String datacenter) {
        return peers.stream()
                .filter(peer -> peer.datacenter().equals(datacenter))
                .toList();
    }

    /** Returns 0 for a datacenter without nodes, whatever the replication says. */
    int countReplicas(String keyspace, String datacenter) {
        Replication replication = replications.get(keyspace);
        return replication == null || listPeers(datacenter).isEmpty() ? 0 : replication.replicasIn(datacenter);
    }
}
