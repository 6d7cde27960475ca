package io.convoy.cassandra.watch;

import io.convoy.cassandra.link.StreamPlan;
import io.convoy.cassandra.ring.NodePulse;
import io.convoy.cassandra.ring.Peer;
import io.convoy.nodestatus.Lifecycle;
import io.convoy.nodestatus.ObservedNode;
import io.convoy.nodestatus.ObservedNode.Operation;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * From what is known of a member of the ring to its place in a node's life. Pure.
 *
 * @param live as the failure detector of the others has it
 * @param isMoving whether any node sees it joining, leaving or moving
 */
record NodeDiagnosis(Peer peer, String name, boolean live, boolean isMoving) {

    ObservedNode observe(NodePulse pulse, String commonSchemaVersion) {
        Lifecycle lifecycle = lifecycle(pulse);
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

    /** A node whose JMX fails while it serves clients, or while no peer can be asked about it, is not called down. */
    ObservedNode observeWithoutJmx(NodePulse pulse, boolean servesCql) {
        String reason = (servesCql ? "answers CQL, but not JMX: " : "answers neither CQL nor JMX: ") + pulse.silence();
        return new ObservedNode(
                name,
                peer.address(),
                peer.datacenter(),
                peer.rack(),
                Lifecycle.UNREACHABLE,
                Optional.empty(),
                false,
                reason);
    }

    private Lifecycle lifecycle(NodePulse pulse) {
        if (pulse.isSilent()) {
            return pulse.isRefused() ? Lifecycle.STOPPED : Lifecycle.UNREACHABLE;
        }
        return switch (pulse.mode()) {
            case "NORMAL" -> normal(pulse);
            case "STARTING", "JOINING" -> Lifecycle.JOINING;
            case "LEAVING" -> Lifecycle.LEAVING;
            case "DRAINING", "DRAINED" -> Lifecycle.DRAINING;
            case "DECOMMISSIONED" -> Lifecycle.STOPPED;
            case "DECOMMISSION_FAILED", "JOINING_FAILED" -> Lifecycle.FAILED;
            default -> live ? Lifecycle.RUNNING : Lifecycle.UNREACHABLE;
        };
    }

    private Lifecycle normal(NodePulse pulse) {
        if (!live) {
            return Lifecycle.UNREACHABLE;
        }
        return pulse.streams().stream().anyMatch(StreamPlan::isRebuild) ? Lifecycle.REBUILDING : Lifecycle.RUNNING;
    }

    private String reason(Lifecycle lifecycle, NodePulse pulse, String commonSchemaVersion) {
        if (lifecycle == Lifecycle.REBUILDING) {
            return "is being rebuilt: its data is incomplete until that ends";
        }
        if (lifecycle != Lifecycle.RUNNING) {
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

    /** The stream that matters most: what the node itself began, and of these the largest. */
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
