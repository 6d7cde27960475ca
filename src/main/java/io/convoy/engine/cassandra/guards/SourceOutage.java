package io.convoy.engine.cassandra.guards;

import io.convoy.engine.cassandra.baseline.HintLossSnapshot;
import io.convoy.engine.cassandra.baseline.LossLog;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.migration.execution.run.StepContext;
import java.util.List;

/**
 * Tells whether a rollback must guard a new datacenter that no client has used. Old nodes that fail together lose their
 * unsynced commit logs or their disks, so the new replicas may have the last copies of those writes.
 */
record SourceOutage(GuardClusterAccess clusterAccess, GuardClusterAccess.ReplicaLayout layout, StepContext context) {

    boolean affects(ReplicaRemoval removal) {
        if (Keyspace.isSystem(removal.keyspace()) || !LossLog.existsIn(context.notes())) {
            return false;
        }
        // The new nodes are not read, because they may be dead.
        List<Peer> sources = layout.ring().peersIn(removal.remainingDatacenter());
        HintLossSnapshot reading = clusterAccess.readHintLossSnapshot(
                context.cluster(), sources.stream().map(Peer::address).toList(), context.now());
        int replicas = layout.countReplicas(removal.keyspace(), removal.remainingDatacenter());
        return LossLog.observe(context.notes(), reading, layout.ring())
                        .hasQuorumFailed(removal.remainingDatacenter(), replicas)
                || isQuorumDown(
                        sources.stream()
                                .filter(node -> !reading.hasNode(node.hostId()))
                                .toList(),
                        replicas);
    }

    private boolean isQuorumDown(List<Peer> silent, int replicas) {
        int quorum = Math.max(2, replicas / 2 + 1);
        return silent.size() >= quorum
                && clusterAccess.listDownNodes(context.cluster(), layout.ring()).stream()
                                .filter(silent::contains)
                                .count()
                        >= quorum;
    }
}
