package io.convoy.engine.cassandra.guards;

import io.convoy.engine.cassandra.baseline.DowntimeBound;
import io.convoy.engine.cassandra.baseline.OpenLosses;
import io.convoy.engine.cassandra.baseline.UnprovenRanges;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.migration.execution.run.StepContext;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells whether the destination may lack writes despite the comparison for which its clients were stopped. That takes
 * a loss that was too large for that comparison, a replaced node, or clients that still write: those of a further
 * datacenter, or one that has appeared in the origin since the comparison.
 */
record DisturbedDowntime(ClientCutover cutover, GuardClusterAccess clusterAccess, StepContext context) {

    boolean needsProof() {
        return UnprovenRanges.find(context.notes()).isPresent() && isDisturbed();
    }

    private boolean isDisturbed() {
        GuardClusterAccess.ReplicaLayout layout = clusterAccess.readReplicaLayout(context.cluster());
        Ring ring = layout.ring();
        List<Peer> downNodes = clusterAccess.listDownNodes(context.cluster(), ring);
        List<String> liveNodes = ring.peers().stream()
                .filter(node -> !downNodes.contains(node))
                .map(Peer::address)
                .toList();
        UnprovenRanges unproven = UnprovenRanges.observe(
                context.notes(), clusterAccess.readHintLossSnapshot(context.cluster(), liveNodes, context.now()), ring);
        OpenLosses due = cutover.findLosses(unproven, layout)
                .selectDueForClients(DowntimeBound.allowsFullPass(context.cluster(), unproven));
        Instant comparedAt = unproven.findProvenAt(
                due.flow(), cutover.comparison().keyspaces(), UnprovenRanges.Purpose.TRANSACTIONS);
        Instant copyStart =
                unproven.findCopyStart(cutover.comparison().datacenter()).orElse(Instant.EPOCH);
        Set<String> writers = ring.peers().stream()
                .map(Peer::datacenter)
                .filter(datacenter -> !datacenter.equals(cutover.destination())
                        && !unproven.isIdleSince(
                                datacenter, datacenter.equals(cutover.origin()) ? comparedAt : copyStart))
                .collect(Collectors.toSet());
        return downNodes.stream().anyMatch(node -> writers.contains(node.datacenter()))
                || due.losses().stream()
                        .anyMatch(loss -> !loss.at().isAfter(comparedAt)
                                || writers.contains(loss.datacenter())
                                || (!loss.datacenter().equals(cutover.origin())
                                        && (loss.needsRepair() || !writers.isEmpty())));
    }
}
