package io.convoy.engine.cassandra.rebuild;

import io.convoy.common.base.Deletable;
import io.convoy.common.base.DeletionProof;
import io.convoy.engine.cassandra.baseline.HintLossSnapshot;
import io.convoy.engine.cassandra.baseline.LossLog;
import io.convoy.engine.cassandra.baseline.NodeHintCounts;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.migration.execution.guard.GateHistory;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.migration.plan.model.Replication;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Proves that a new datacenter holds only a copy of a keyspace: no client was sent there, and the source has replicas
 * that have not failed together.
 */
record KeyspaceResetCheck(GateHistory gates, RebuildDatacenter step, StepContext context) {

    /**
     * Returns the result of the reset, or why it must wait.
     *
     * @param replication the keyspace's replication, as read in this poll
     * @param silentSources the result of {@link #observeSources} in this poll
     */
    Optional<String> runIfOnlyCopy(
            String keyspace,
            Replication replication,
            List<String> silentSources,
            Function<DeletionProof, Optional<String>> reset) {
        if (gates.mayHaveOpened(context)) {
            return Optional.of("nothing is deleted while clients may use " + step.datacenter());
        }
        if (replication.replicasIn(step.source()) == 0) {
            return Optional.of(
                    "nothing is deleted until you give it its replicas in " + step.source() + " back and repair them");
        }
        if (!silentSources.isEmpty()) {
            return Optional.of(
                    "nothing is deleted while old nodes that may have lost writes do not answer. Start or reconnect "
                            + String.join(", ", silentSources));
        }
        if (mayHoldLastCopies(replication)) {
            return Optional.of("nothing is deleted, because nodes of " + step.source() + " have failed together");
        }
        return DeletionProof.issue(new Deletable.Replicas(keyspace, step.datacenter())::equals, reset);
    }

    /** Updates the {@link LossLog} before replicas are withdrawn, and returns the sources that do not answer. */
    List<String> observeSources(Replication replication, ClusterConnections nodes, Executor executor) {
        if (replication.replicasIn(step.datacenter()) == 0) {
            return List.of();
        }
        Ring ring = Ring.readConfirmed(nodes, nodes.connectToAnyNode());
        HintLossSnapshot reading = NodeHintCounts.takeSnapshot(nodes, ring.addresses(), context.now(), executor);
        LossLog.observe(context.notes(), reading, ring);
        return ring.peersIn(step.source()).stream()
                .filter(node -> !reading.hasNode(node.hostId()))
                .map(Peer::address)
                .toList();
    }

    /** Returns whether the new replicas may have writes that the old ones have lost, with their power or their disks. */
    boolean mayHoldLastCopies(Replication replication) {

        return replication.replicasIn(step.datacenter()) > 0
                && LossLog.find(context.notes())
                        .filter(log -> log.hasQuorumFailed(step.source(), replication.replicasIn(step.source())))
                        .isPresent();
    }
}
