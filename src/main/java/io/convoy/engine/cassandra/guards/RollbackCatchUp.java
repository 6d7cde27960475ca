package io.convoy.engine.cassandra.guards;

import io.convoy.engine.cassandra.baseline.DowntimeBound;
import io.convoy.engine.cassandra.baseline.HintLossSnapshot;
import io.convoy.engine.cassandra.baseline.OpenLosses;
import io.convoy.engine.cassandra.baseline.UnprovenRanges;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Keeps clients from returning to old replicas that have missed their writes. A rollback may be an escape, so it waits
 * only while the new datacenter can serve its clients, and only for a short comparison.
 */
record RollbackCatchUp(ClientCutover cutover, GuardClusterAccess clusterAccess, StepContext context) {

    Optional<Outcome> check() {
        if (UnprovenRanges.find(context.notes()).isEmpty()) {
            return Optional.empty();
        }
        GuardClusterAccess.ReplicaLayout layout = clusterAccess.readReplicaLayout(context.cluster());
        Ring ring = layout.ring();
        HintLossSnapshot reading =
                clusterAccess.readHintLossSnapshot(context.cluster(), ring.addresses(), context.now());
        UnprovenRanges unproven = UnprovenRanges.observe(context.notes(), reading, ring);
        List<Peer> newNodes = ring.peersIn(cutover.origin());
        List<String> silent = newNodes.stream()
                .filter(node -> !reading.hasNode(node.hostId()))
                .map(Peer::address)
                .toList();
        if (silent.size() == newNodes.size()
                || !hasQuorumWithout(silent.size(), layout)
                || unproven.isIdleSince(
                        cutover.origin(),
                        unproven.findCopyStart(cutover.origin()).orElse(Instant.EPOCH))) {
            return Optional.empty();
        }
        boolean canCompare = DowntimeBound.allowsFullPass(context.cluster(), unproven);
        if (!silent.isEmpty()) {
            // A crash loses the newest hints, so the wait is of little use without the comparison after it.
            return canCompare
                    ? block("Nodes that do not answer may hold hints for " + cutover.destination() + ", and "
                            + cutover.origin() + " still has a quorum. Start or replace " + String.join(", ", silent))
                    : Optional.empty();
        }
        List<Peer> downNodes = clusterAccess.listDownNodes(context.cluster(), ring);
        if (downNodes.containsAll(newNodes)) {
            return block("The writes of " + cutover.origin() + " do not reach " + cutover.destination()
                    + ". Restore the network between them");
        }
        OpenLosses due = cutover.findDueLosses(unproven, layout);
        return due.isEmpty() || !canCompare ? Optional.empty() : compare(due, downNodes);
    }

    /** Assumes that the silent nodes share a range, so that clients without a quorum are never held. */
    private boolean hasQuorumWithout(int silentNodes, GuardClusterAccess.ReplicaLayout layout) {
        return layout.keyspaces().keySet().stream()
                .filter(keyspace -> !Keyspace.isSystem(keyspace))
                .mapToInt(keyspace -> layout.countReplicas(keyspace, cutover.origin()))
                .allMatch(replicas -> replicas == 0 || replicas > 2 * silentNodes);
    }

    private Optional<Outcome> compare(OpenLosses due, List<Peer> downNodes) {
        String reason = due.describe() + " since the last comparison";
        List<String> missing = downNodes.stream()
                .filter(node -> node.datacenter().equals(cutover.destination()))
                .map(Peer::address)
                .toList();
        return missing.isEmpty()
                ? cutover.compare(cutover.comparison().keyspaces(), false, reason, clusterAccess, context)
                : block(reason + ", and another needs every replica. Start or replace " + String.join(", ", missing));
    }

    private static Optional<Outcome> block(String reason) {
        return Optional.of(new Outcome.Blocked(RunCode.NODES_DOWN, reason, ClientCutover.POLL_INTERVAL));
    }
}
