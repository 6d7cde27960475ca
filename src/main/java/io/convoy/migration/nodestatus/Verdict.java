package io.convoy.migration.nodestatus;

import io.convoy.common.base.Digest;
import io.convoy.migration.schema.permits.SchemaPermission;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The assessment of whether a cluster is fully available and whether its schema may be changed now. It combines the
 * last probe result with any ban on schema changes that a migration has imposed. Schema changes are never allowed if
 * the cluster was never probed, is unreachable, or was probed too long ago.
 */
record Verdict(boolean fullyAvailable, SchemaPermission schemaChanges, List<NodeStatus> nodes) {

    private static final int MAX_NAMED_NODES = 3;

    /**
     * Decides from a probe result whether the cluster's nodes are available and whether schema changes are allowed at
     * the given time.
     *
     * @param freeze whether running migrations currently allow schema changes, regardless of the nodes' state
     * @param timeToLive how long the probe result is valid. It is also the retry delay for a client whose schema change
     *     is refused because of the nodes' state.
     */
    static Verdict of(ClusterObservation observation, SchemaPermission freeze, Instant now, Duration timeToLive) {
        Optional<String> unknownReason = findReasonUnknown(observation, now, timeToLive);
        List<NodeStatus> nodes = unknownReason
                .map(reason -> markAllUnavailable(observation.nodes(), reason))
                .orElse(observation.nodes());
        Optional<String> unavailableReason =
                unknownReason.or(() -> describeUnavailableMembers(nodes, node -> !node.fullyAvailable()));
        // A node that only waits for its data takes part in schema changes like any other.
        SchemaPermission permissionByNodes = unknownReason
                .or(() -> describeUnavailableMembers(
                        nodes, node -> !node.fullyAvailable() && !UnfilledDatacenters.isAwaitingData(node)))
                .or(observation::schemaObstacle)
                .map(reason -> isRepairing(nodes)
                        ? SchemaPermission.refusedUntilGap(reason, timeToLive)
                        : SchemaPermission.refused(reason, timeToLive))
                .orElse(SchemaPermission.ALLOWED);
        return new Verdict(unavailableReason.isEmpty(), freeze.allowed() ? permissionByNodes : freeze, nodes);
    }

    private static boolean isRepairing(List<NodeStatus> nodes) {
        return nodes.stream()
                .flatMap(node -> node.operation().stream())
                .anyMatch(operation -> operation.kind().equals("repair"));
    }

    private static Optional<String> findReasonUnknown(
            ClusterObservation observation, Instant now, Duration timeToLive) {
        if (observation.asOf().isEmpty()) {
            return Optional.of("Convoy has not checked the cluster yet");
        }
        if (!observation.isFresh(now, timeToLive)) {
            return Optional.of("The cluster was last checked "
                    + observation.asOf().get() + ", more than " + timeToLive.toSeconds() + " s ago");
        }
        return observation.failure().map(reason -> "Convoy could not check the cluster: " + reason);
    }

    private static List<NodeStatus> markAllUnavailable(List<NodeStatus> nodes, String reason) {
        return nodes.stream().map(node -> node.markUnavailable(reason)).toList();
    }

    private static Optional<String> describeUnavailableMembers(
            List<NodeStatus> nodes, Predicate<NodeStatus> isUnavailable) {
        List<NodeStatus> members = nodes.stream().filter(NodeStatus::member).toList();
        if (members.isEmpty()) {
            return Optional.of("The cluster has no nodes");
        }
        List<NodeStatus> unavailableNodes =
                members.stream().filter(isUnavailable).toList();
        return unavailableNodes.isEmpty()
                ? Optional.empty()
                : Optional.of(formatUnavailableNodes(unavailableNodes, members.size()));
    }

    private static String formatUnavailableNodes(List<NodeStatus> unavailableNodes, int memberCount) {
        String nodeList = unavailableNodes.stream()
                .limit(MAX_NAMED_NODES)
                .map(node -> node.name() + " (" + node.lifecycle() + ": " + node.reason() + ")")
                .collect(Collectors.joining(", "));
        String suffix = unavailableNodes.size() > MAX_NAMED_NODES
                ? " and " + (unavailableNodes.size() - MAX_NAMED_NODES) + " more"
                : "";
        return unavailableNodes.size() + " of " + memberCount + " nodes are not fully available: " + nodeList + suffix;
    }

    /**
     * Returns a digest of everything in this verdict except estimates of time. Equal
     * digests mean that the status shown to clients has not changed.
     */
    String fingerprint() {
        List<NodeStatus> stableNodes =
                nodes.stream().map(NodeStatus::withoutEstimate).toList();
        return Digest.of(new Verdict(
                                fullyAvailable,
                                new SchemaPermission(
                                        schemaChanges.allowed(), schemaChanges.reason(), Duration.ZERO, false),
                                stableNodes)
                        .toString())
                .value();
    }
}
