package io.convoy.cassandra.guards;

import io.convoy.base.RunId;
import io.convoy.cassandra.marks.Mark;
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

/** What the guards read from a cluster, and the long proofs that they poll. Every failed read is thrown. */
interface ClusterProofs {

    /** The ring and the replication of each keyspace, as one node lists them. */
    record Placement(Ring ring, Map<String, Replication> keyspaces) {

        int countReplicas(String keyspace, String datacenter) {
            Replication replication = keyspaces.get(keyspace);
            return replication == null ? 0 : replication.in(datacenter);
        }

        boolean hasNodes(String datacenter) {
            return !ring.in(datacenter).isEmpty();
        }
    }

    /**
     * The hints of one node.
     *
     * @param pendingFor addresses in other datacenters for which it lists hints
     * @param written how many it has written since it started
     */
    record NodeHints(Set<String> pendingFor, long written) {}

    Placement readPlacement(Cluster cluster);

    List<Peer> listDownNodes(Cluster cluster, Ring ring);

    /** Returns the hints by the node's address. */
    Map<String, NodeHints> readHints(Cluster cluster, String datacenter, List<String> addresses);

    Mark readMark(Cluster cluster, List<String> addresses, Instant now);

    /** Tells whether a replica can miss a write to the keyspace without any mark showing it. */
    boolean isPartlyUnhinted(Cluster cluster, String keyspace);

    /** Polls a comparison once; when it is done, it has stored its mark. */
    Outcome compare(VerifyDatacenter comparison, StepContext context);

    /** Polls a repair once; when it is done, it has kept its {@link RepairMark}. */
    Outcome repair(RepairKeyspace repair, StepContext context);

    /** Returns the index of the last step of the plan that the run has begun, in either direction. */
    int findFurthestStep(RunId run);
}
