package io.convoy.engine.cassandra.probe;

import io.convoy.engine.cassandra.ring.NodeStatusSample;
import io.convoy.inventory.model.NodeDirectory;
import io.convoy.migration.nodestatus.NodeLifecycle;
import io.convoy.migration.nodestatus.ObservedNode;
import java.util.Optional;

/**
 * Derives the status of a node that is not a member of the ring.
 *
 * @param isMoving whether a member sees it joining, leaving or moving
 * @param isResolved whether its address resolves
 */
record NonMemberDiagnosis(NodeDirectory.Entry node, boolean isMoving, boolean isResolved) {

    ObservedNode diagnose(NodeStatusSample sample) {
        if (!sample.isUnreachable()) {
            NodeLifecycle lifecycle =
                    switch (sample.mode()) {
                        case "STARTING", "JOINING" -> NodeLifecycle.JOINING;
                        case "DECOMMISSIONED" -> NodeLifecycle.STOPPED;
                        default -> NodeLifecycle.PROVISIONED;
                    };
            return observe(lifecycle, "is " + sample.mode() + " and not a member of the ring");
        }
        if (isMoving) {
            return observe(NodeLifecycle.JOINING, "its peers see it bootstrapping or replacing a node");
        }
        if (node.isNew()) {
            return observe(NodeLifecycle.PLANNED, "is planned");
        }
        return isResolved
                ? observe(NodeLifecycle.DELETED, "is not a member of the ring and does not answer")
                : observe(NodeLifecycle.UNREACHABLE, "its name does not resolve");
    }

    private ObservedNode observe(NodeLifecycle lifecycle, String reason) {
        return new ObservedNode(
                node.name(),
                node.address(),
                node.datacenter(),
                node.rack(),
                lifecycle,
                Optional.empty(),
                false,
                reason,
                lifecycle == NodeLifecycle.STOPPED);
    }
}
