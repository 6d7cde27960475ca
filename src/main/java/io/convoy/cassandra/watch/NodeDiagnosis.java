package io.convoy.cassandra.watch;

import io.convoy.cassandra.link.StreamPlan;
import io.convoy.cassandra.ring.NodePulse;
import io.convoy.cassandra.ring.Peer;
import io.convoy.nodestatus.NodeLifecycle;
import io.convoy.nodestatus.ObservedNode;
import io.convoy.nodestatus.ObservedNode.Operation;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * Derives the lifecycle state and availability of a ring member from what it and its peers report.
 *
 * @param live whether the other nodes' failure detector considers it up
 * @param isMoving whether any node sees it joining, leaving or moving
 */
record NodeDiagnosis(Peer peer, String name, boolean live, boolean isMoving) {

    ObservedNode observe(NodePulse pulse, String commonSchemaVersion) {
        NodeLifecycle lifecycle = lifecycle(pulse);
        String reason = reason(lifecycle, pulse, commonSchemaVersion);
        return new ObservedNode(
                name,
                peer.address(),
                peer.datacenter(),
                peer.rack(),
                lifecycle,
                operation(pulse),
                reason.isEmpty(),
                reason);
    }

    /**
     * Reports a node whose JMX fails as unreachable instead of stopped. This applies if it still serves CQL, or if no
     * peer can be asked about it.
     */
    ObservedNode observeWithoutJmx(NodePulse pulse, boolean servesCql) {
        String reason = (servesCql ? "answers CQL, but not JMX: " : "answers neither CQL nor JMX: ") + pulse.silence();
        return new ObservedNode(
                name,
                peer.address(),
                peer.datacenter(),
                peer.rack(),
                NodeLifecycle.UNREACHABLE,
                Optional.empty(),
                false,
                reason);
    }

    private NodeLifecycle lifecycle(NodePulse pulse) {
        if (pulse.isSilent()) {
            return pulse.isRefused() ? NodeLifecycle.STOPPED : NodeLifecycle.UNREACHABLE;
        }
        return switch (pulse.mode()) {
            case "NORMAL" -> normal(pulse);
            case "STARTING", "JOINING" -> NodeLifecycle.JOINING;
            case "LEAVING" -> NodeLifecycle.LEAVING;
            case "DRAINING", "DRAINED" -> NodeLifecycle.DRAINING;
            case "DECOMMISSIONED" -> NodeLifecycle.STOPPED;
            case "DECOMMISSION_FAILED", "JOINING_FAILED" -> NodeLifecycle.FAILED;
            default -> live ? NodeLifecycle.RUNNING : NodeLifecycle.UNREACHABLE;
        };
    }

    private NodeLifecycle normal(NodePulse pulse) {
        if (!live) {
            return NodeLifecycle.UNREACHABLE;
        }
        return pulse.streams().stream().anyMatch(StreamPlan::isRebuild) ? NodeLifecycle.REBUILDING : NodeLifecycle.RUNNING;
    }

    private String reason(NodeLifecycle lifecycle, NodePulse pulse, String commonSchemaVersion) {
        if (lifecycle == NodeLifecycle.REBUILDING) {
            return "is being rebuilt: its data is incomplete until that ends";
        }
        if (lifecycle != NodeLifecycle.RUNNING) {
            return pulse.isSilent() ? silence() : "is " + pulse.mode() + (live ? "" : " and its peers see it DOWN");
        }
        if (!pulse.schemaVersion().equals(commonSchemaVersion)) {
            return "holds schema version " + pulse.schemaVersion() + ", most other nodes hold " + commonSchemaVersion;
        }
        return pulse.streams().stream()
                .findFirst()
                .map(NodeDiagnosis::words)
                .or(() -> pulse.streamsFailure().map(why -> "may be streaming; its streams cannot be read: " + why))
                .orElse(isMoving ? "its peers see it joining, leaving or moving" : "");
    }

    private String silence() {
        return live
                ? "its peers see it UP, but its JMX does not answer"
                : "its peers see it DOWN, and it does not answer";
    }

    private static String words(StreamPlan stream) {
        return "streams for " + stream.operation().toLowerCase(Locale.ROOT) + " with "
                + String.join(", ", stream.peers());
    }

    /** Returns the node's most relevant stream: preferably one that it initiated, and among those the largest. */
    private static Optional<Operation> operation(NodePulse pulse) {
        List<StreamPlan> streams = pulse.streams();
        return streams.stream()
                .max(Comparator.comparing((StreamPlan stream) -> !stream.follower())
                        .thenComparing(stream -> stream.bytes().total()))
                .map(stream -> new Operation(
                        stream.operation().toLowerCase(Locale.ROOT),
                        OptionalDouble.of(stream.bytes().fraction()),
                        OptionalLong.empty()));
    }
}
