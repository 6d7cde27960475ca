package io.convoy.engine.cassandra.guards;

import io.convoy.common.base.RunId;
import io.convoy.engine.cassandra.baseline.HintLossSnapshot;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.Replication;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The cluster operations for the guards, which are safety checks that run before replicas or nodes are removed. They
 * read the cluster's state, and drive long-running repairs and data comparisons between datacenters. A failed read
 * throws.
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

    /**
     * Returns whether a replica can miss a write to the keyspace even though a {@link HintLossSnapshot} shows no lost
     * hint. This is the case for counters, materialized views and tables whose hints expire quickly.
     */
    boolean canMissWritesUndetected(Cluster cluster, String keyspace);

    /** Returns whether one of the nodes has ever truncated a table of the keyspace. */
    boolean hasTruncatedTable(Cluster cluster, String keyspace, List<Peer> nodes);

    /**
     * Starts or advances the comparison of rows between two datacenters, and returns its current outcome. A finished
     * comparison has stored a {@link HintLossSnapshot}, against which later restarts and lost hints are detected.
     */
    Outcome pollComparison(VerifyDatacenter comparison, StepContext context);

    /**
     * Starts or advances the repair of a keyspace, and returns its current outcome. A finished repair has stored a
     * {@link RepairBaseline}, against which hints lost since its start are detected.
     */
    Outcome pollRepair(RepairKeyspace repair, StepContext context);

    /** Returns the index of the last step of the plan that the run has started, in either direction. */
    int findFurthestStep(RunId run);
}
