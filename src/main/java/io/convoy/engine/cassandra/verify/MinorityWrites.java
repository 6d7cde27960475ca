package io.convoy.engine.cassandra.verify;

import io.convoy.engine.cassandra.baseline.OpenLosses;
import io.convoy.engine.cassandra.baseline.PossibleLoss;
import io.convoy.engine.cassandra.baseline.UnprovenRanges;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.migration.execution.run.RunState;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the ranges in which an event can have lost a write on several replicas. Equal quorum reads do not prove them,
 * because the replica outside a quorum may have the write's last copy, or a row whose deletion it has missed. They are
 * therefore repaired across both datacenters, which reads every replica.
 *
 * <p>A {@link ReplicaRepair} takes the ranges of nodes that failed together, and all ranges where they can be repaired after
 * each reboot: in a small cluster, and not in a rollback. A {@link DifferenceRepair} takes the rest.
 *
 * @param covered the losses whose ranges the comparison is to prove
 */
record MinorityWrites(OpenLosses covered, List<Keyspace> keyspaces, UnprovenRanges unproven, Ring ring) {

    MinorityWrites {
        // A quorum of one or two replicas already includes them all.
        keyspaces = keyspaces.stream()
                .filter(keyspace -> keyspace.replication()
                                        .replicasIn(covered.flow().origin())
                                > 2
                        || keyspace.replication().replicasIn(covered.flow().destination()) > 2)
                .toList();
    }

    /** Returns the host ids of the nodes whose ranges include all such ranges. */
    Set<String> selectNodes(RunState.Direction direction) {
        if (keyspaces.isEmpty()) {
            return Set.of();
        }
        boolean countsLostHints = unproven.isSmallCluster() && direction == RunState.Direction.FORWARD;
        if ((countsLostHints && covered.losses().stream().anyMatch(PossibleLoss::canLoseWriteOnSeveralReplicas))
                || hasWritingDatacenterFailed()) {
            return listMembers(covered.flow().origin());
        }
        Set<String> nodes = new HashSet<>(selectFailedOrigins());
        nodes.addAll(selectFailedNodes(covered.flow().destination(), UnprovenRanges.Purpose.REPAIR));
        return nodes;
    }

    /**
     * Returns the keyspaces that can have such ranges outside those of the repaired nodes. A clean restart keeps its hints.
     *
     * @param isCopyFromOneReplica whether the copy read one replica of each range, and so made up for no earlier loss
     */
    Set<String> selectKeyspacesLeftBy(Set<String> repairedNodes, boolean isCopyFromOneReplica) {
        boolean isAllRepaired =
                repairedNodes.containsAll(listMembers(covered.flow().origin()))
                        || repairedNodes.containsAll(listMembers(covered.flow().destination()));
        boolean hasLoss = covered.losses().stream()
                .anyMatch(loss -> loss.canLoseWriteOnSeveralReplicas() && loss.cause() != PossibleLoss.Cause.RESTART);
        return (hasLoss || isCopyFromOneReplica) && !isAllRepaired
                ? keyspaces.stream().map(Keyspace::name).collect(Collectors.toSet())
                : Set.of();
    }

    /** The origin's failures make the whole ring unproven, so they wait for the comparison that covers it. */
    Set<String> selectFailedOrigins() {
        return covered.affectWholeRing()
                ? selectFailedNodes(covered.flow().origin(), UnprovenRanges.Purpose.DELETION)
                : Set.of();
    }

    private boolean hasWritingDatacenterFailed() {
        return covered.affectWholeRing()
                && unproven.hasThirdDatacenterFailed(
                        covered.flow(), keyspaces.stream().map(Keyspace::name).toList());
    }

    private Set<String> selectFailedNodes(String datacenter, UnprovenRanges.Purpose purpose) {
        Set<String> members = listMembers(datacenter);
        return keyspaces.stream()
                .map(keyspace -> unproven.findJointFailures(covered.flow(), datacenter, keyspace, purpose))
                .flatMap(failures -> failures.selectNodes(members).stream())
                .collect(Collectors.toSet());
    }

    private Set<String> listMembers(String datacenter) {
        return ring.peersIn(datacenter).stream().map(Peer::hostId).collect(Collectors.toSet());
    }
}
