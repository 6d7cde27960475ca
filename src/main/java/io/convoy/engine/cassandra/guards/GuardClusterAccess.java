package io.convoy.engine.cassandra.guards;

import io.convoy.common.base.RunId;
import io.convoy.engine.cassandra.baseline.HintLossSnapshot;
import io.convoy.engine.cassandra.baseline.RepairBaseline;
import io.convoy.engine.cassandra.baseline.WriteFlow;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.preflight.WorkRates;
import io.convoy.engine.cassandra.rebuild.TableReset;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.verify.PullJob;
import io.convoy.engine.cassandra.verify.Pulls;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.migration.plan.model.Replication;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The cluster operations for the guards, which are safety checks that run before replicas or nodes are removed. They
 * read the cluster's state, and drive long-running repairs and pulls between datacenters. A failed read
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

    /** Returns the reading that a gate's proofs share in one poll, until a pass acts. A deletion guard must read its own. */
    default ReplicaLayout getSharedLayout(StepContext context) {
        return context.cache().getOrCreate(ReplicaLayout.class, "gate", () -> readReplicaLayout(context.cluster()));
    }

    default void forgetSharedLayout(StepContext context) {
        context.cache().forget(ReplicaLayout.class, "gate");
    }

    List<Peer> listDownNodes(Cluster cluster, Ring ring);

    /** Returns the hints of each node, by address. */
    Map<String, NodeHints> readHints(Cluster cluster, String datacenter, List<String> addresses);

    HintLossSnapshot readHintLossSnapshot(Cluster cluster, List<String> addresses, Instant now);

    List<Keyspace> readKeyspaces(Cluster cluster);

    /** Lists the tables that one of the nodes has truncated after the time. */
    Set<String> listTruncatedTables(Cluster cluster, String keyspace, List<Peer> nodes, Instant time);

    /** Returns the rates at which the nodes work now. */
    WorkRates readRates(Cluster cluster, Ring ring);

    /** See {@link Pulls#measure}. */
    long measure(Cluster cluster, List<Peer> nodes, String keyspace, Set<String> tables);

    /** See {@link Pulls#poll}. */
    List<PullJob.Result> pollPulls(List<PullJob> jobs, Optional<Long> plannedThrottle, StepContext context);

    List<String> listUndersizedKeyspaces(Cluster cluster, WriteFlow flow, List<String> keyspaces);

    void restoreThrottle(Cluster cluster);

    /** See {@link TableReset#start}. */
    boolean startTableReset(WriteFlow flow, Keyspace keyspace, List<String> tables, StepContext context);

    boolean mayHaveGateOpened(StepContext context);

    /**
     * Starts or advances the repair of a keyspace, and returns its current outcome. A finished repair has stored a
     * {@link RepairBaseline}, against which hints lost since its start are detected.
     */
    Outcome pollRepair(RepairKeyspace repair, StepContext context);

    /** Returns the index of the last step of the plan that the run has started, in either direction. */
    int findFurthestStep(RunId run);
}
