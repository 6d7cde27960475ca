package io.convoy.cassandra.guards;

import io.convoy.base.RunId;
import io.convoy.cassandra.marks.HintLossSnapshot;
import io.convoy.cassandra.ring.Peer;
import io.convoy.cassandra.ring.Ring;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Cluster;
import io.convoy.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.plan.model.Replication;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The cluster operations that the deletion guards need: reads of the cluster's state, and polls of long-running
 * comparisons and repairs. A failed read throws.
 */
interface GuardClusterAccess {

    /** The ring and the replication of each keyspace, as reported by one node. */
    record ReplicaLayout(Ring ring, Map<String, Replication> keyspaces) {

        int countReplicas(String keyspace, String datacenter) {
            Replication replication = keyspaces.get(keyspace);
            return replication == null ? 0 : replication.replicasIn(datacenter);
        }

        boolean hasNodes(String datacenter) {
            return !ring.peersIn(datacenter).isEmpty();
        }
    }

    /**
     * The hints of one node.
     *
     * @param pendingFor the addresses in other datacenters for which the node has pending hints
     * @param totalWritten the number of hints that the node has written since it started
     */
    record NodeHints(Set<String> pendingFor, long totalWritten) {}

    ReplicaLayout readReplicaLayout(Cluster cluster);

    List<Peer> listDownNodes(Cluster cluster, Ring ring);

    /** Returns the hints of each node, by address. */
    Map<String, NodeHints> readHints(Cluster cluster, String datacenter, List<String> addresses);

    HintLossSnapshot readHintLossSnapshot(Cluster cluster, List<String> addresses, Instant now);

    /** Returns whether a replica can miss a write to the keyspace without a {@link HintLossSnapshot} showing it. */
    boolean canMissWritesUndetected(Cluster cluster, String keyspace);

    /** Polls a comparison once. When the comparison is done, it has stored its {@link HintLossSnapshot}. */
    Outcome pollComparison(VerifyDatacenter comparison, StepContext context);

    /** Polls a repair once. When the repair is done, it has stored its {@link RepairBaseline}. */
    Outcome pollRepair(RepairKeyspace repair, StepContext context);

    /** Returns the index of the last step of the plan that the run has started, in either direction. */
    int findFurthestStep(RunId run);
}
