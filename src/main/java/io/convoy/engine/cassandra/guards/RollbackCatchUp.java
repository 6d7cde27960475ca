package io.convoy.engine.cassandra.guards;

import io.convoy.engine.cassandra.baseline.ComparisonBaselines;
import io.convoy.engine.cassandra.baseline.HintLossSnapshot;
import io.convoy.engine.cassandra.baseline.OpenLosses;
import io.convoy.engine.cassandra.baseline.UnprovenRanges;
import io.convoy.engine.cassandra.baseline.WriteFlow;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps clients from returning to old replicas that have missed their writes. A rollback may be an escape, so every wait
 * but that for a short comparison offers the waiver with which an operator accepts the missed writes.
 */
record RollbackCatchUp(
        ClientCutover cutover, GuardClusterAccess clusterAccess, ComparisonBaselines baselines, StepContext context) {

    Optional<Outcome> check() {
        boolean isForgotten = mayHaveForgottenComparison();
        if (!isForgotten && UnprovenRanges.find(context.notes()).isEmpty()) {
            return Optional.empty();
        }
        GuardClusterAccess.ReplicaLayout layout = clusterAccess.readReplicaLayout(context.cluster());
        ClientCutover extended = cutover.withLateKeyspaces(layout, context);
        // A restored rollback may have withdrawn the new replicas, behind their guards, and deleted their nodes since.
        if (RestoredRecord.existsIn(context.notes())
                && extended.comparison().keyspaces().stream()
                        .allMatch(keyspace -> ClientCutover.isManaged(keyspace, context)
                                || layout.countReplicas(keyspace, cutover.origin()) == 0)) {
            return Optional.empty();
        }
        Ring ring = layout.ring();
        HintLossSnapshot reading =
                clusterAccess.readHintLossSnapshot(context.cluster(), ring.addresses(), context.now());
        UnprovenRanges unproven = UnprovenRanges.observe(context.notes(), reading, ring);
        List<Peer> newNodes = ring.peersIn(cutover.origin());
        // The clients have also read what the nodes of a third datacenter have coordinated.
        List<String> silent = ring.peers().stream()
                .filter(node -> !node.datacenter().equals(cutover.destination()) && !reading.hasNode(node.hostId()))
                .map(Peer::address)
                .toList();
        // A datacenter of which no node answers may have taken writes since its last reading.
        boolean isUnused = newNodes.stream().anyMatch(node -> reading.hasNode(node.hostId()))
                && unproven.findCopyStart(cutover.origin())
                        .map(start -> unproven.isIdleSince(cutover.origin(), start))
                        .orElse(isForgotten)
                && !(isForgotten && reading.mayHaveCoordinatedWrites(cutover.origin()));
        if (newNodes.isEmpty() || isUnused) {
            return Optional.empty();
        }
        if (!silent.isEmpty()) {
            return block("Nodes that do not answer may hold hints for " + cutover.destination() + ". Start or replace "
                    + String.join(", ", silent));
        }
        List<Peer> downNodes = clusterAccess.listDownNodes(context.cluster(), ring);
        if (downNodes.containsAll(newNodes)) {
            return block("The writes of " + cutover.origin() + " do not reach " + cutover.destination()
                    + ". Restore the network between them");
        }
        Optional<Peer> downOldNode = downNodes.stream()
                .filter(node -> node.datacenter().equals(cutover.destination()))
                .findFirst();
        if (downOldNode.isPresent()
                && hasOldNodeRestarted(unproven, extended.comparison().keyspaces())) {
            return block("Nodes of " + cutover.destination() + " may have failed together. Start or replace "
                    + downOldNode.get().address());
        }
        OpenLosses due = extended.findDueLosses(unproven, layout);
        if (due.isEmpty() && !isForgotten) {
            return Optional.empty();
        }
        String reason =
                isForgotten ? "No earlier comparison covers every row" : due.describe() + " since the last comparison";
        return compare(extended.comparison().keyspaces(), reason, isForgotten, downNodes)
                .map(outcome -> MissedWritesWaiver.offerDuring(outcome, cutover, context));
    }

    /** A joint outage is recorded only when its last node has returned or left the ring. Until then it looks like one restart. */
    private boolean hasOldNodeRestarted(UnprovenRanges unproven, List<String> keyspaces) {
        Instant provenAt = unproven.findProvenAt(
                new WriteFlow(cutover.origin(), cutover.destination()), keyspaces, UnprovenRanges.Purpose.CLIENTS);
        return unproven.findLastRestarts()
                .getOrDefault(cutover.destination(), Instant.MIN)
                .isAfter(provenAt);
    }

    /** A backup from before the first comparison cannot tell what the old replicas have missed since. */
    private boolean mayHaveForgottenComparison() {
        return RestoredRecord.existsIn(context.notes())
                && baselines
                        .findOldestBaseline(
                                context.cluster().name(),
                                cutover.origin(),
                                Set.copyOf(cutover.comparison().keyspaces()))
                        .isEmpty();
    }

    private Optional<Outcome> compare(List<String> keyspaces, String reason, boolean isFull, List<Peer> downNodes) {
        List<String> missing = downNodes.stream()
                .filter(node -> node.datacenter().equals(cutover.destination()))
                .map(Peer::address)
                .toList();
        return missing.isEmpty()
                ? cutover.compare(keyspaces, isFull, reason, clusterAccess, context)
                : block(reason + ", and another needs every replica. Start or replace " + String.join(", ", missing));
    }

    private Optional<Outcome> block(String reason) {
        StepObjection missedWrites = StepObjection.waivable(
                "proof",
                MissedWritesProof.NAME,
                "Waive this if the clients cannot wait. " + MissedWritesWaiver.describeRisk(cutover) + ".");
        return StepObjections.raise(
                RunCode.NODES_DOWN, context, reason, List.of(missedWrites), ClientCutover.POLL_INTERVAL);
    }
}
