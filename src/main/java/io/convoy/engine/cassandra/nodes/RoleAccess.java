package io.convoy.engine.cassandra.nodes;

import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.engine.cassandra.connection.NodeRefusedException;
import io.convoy.engine.cassandra.model.Cql;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.ring.Roles;
import io.convoy.migration.execution.run.Outcome;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Changes the datacenters of roles that are restricted with {@code ACCESS TO DATACENTERS}. Unrestricted roles are not
 * changed.
 */
final class RoleAccess {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private RoleAccess() {}

    /**
     * Grants or revokes access to {@code datacenter} for every role whose {@code ACCESS TO DATACENTERS} list includes
     * {@code source}. Returns {@code Done} only when a poll finds nothing left to change.
     */
    @NeedsNoProof("It affects only permissions.")
    static Outcome updateAccess(
            ClusterConnections clusterConnections, String source, String datacenter, boolean shouldGrant) {
        CqlNode node = clusterConnections.connectToAnyNode();
        Set<String> ringDatacenters = Ring.of(clusterConnections, node).peers().stream()
                .map(Peer::datacenter)
                .collect(Collectors.toSet());
        if (!ringDatacenters.contains(source) || (shouldGrant && !ringDatacenters.contains(datacenter))) {
            return Outcome.retry("The ring must have both " + source + " and " + datacenter
                    + " to change roles, and has " + new TreeSet<>(ringDatacenters));
        }
        Map<String, Set<String>> datacentersByRole = new TreeMap<>(Roles.readDatacenterLimits(node));
        datacentersByRole.values().removeIf(datacenters -> !datacenters.contains(source));
        Map<String, Set<String>> changes = computeChanges(datacentersByRole, ringDatacenters, datacenter, shouldGrant);
        if (changes.isEmpty()) {
            return Outcome.done(
                    datacentersByRole.isEmpty()
                            ? "No role is limited to " + source
                            : "The limited roles of " + source + " have " + (shouldGrant ? "" : "no ") + "access to "
                                    + datacenter + ": " + datacentersByRole);
        }
        for (Map.Entry<String, Set<String>> role : changes.entrySet()) {
            try {
                node.executeSchemaChange("ALTER ROLE " + Cql.quoteIdentifier(role.getKey())
                        + " WITH ACCESS TO DATACENTERS "
                        + role.getValue().stream().map(Cql::quoteString).collect(Collectors.joining(", ", "{", "}")));
            } catch (NodeRefusedException e) {
                return Outcome.retry(
                        "The datacenters of the role " + role.getKey() + " could not be changed: " + e.nodeMessage());
            }
        }
        return Outcome.waiting("Changed the datacenters of " + String.join(", ", changes.keySet()), POLL_INTERVAL);
    }

    /**
     * Returns the new {@code ACCESS TO DATACENTERS} set of each role that must gain or lose access to {@code
     * datacenter}. Datacenters that have left the ring are dropped from the set, because Cassandra rejects their names.
     */
    static Map<String, Set<String>> computeChanges(
            Map<String, Set<String>> datacentersByRole,
            Set<String> ringDatacenters,
            String datacenter,
            boolean shouldGrant) {
        Map<String, Set<String>> changes = new TreeMap<>();
        datacentersByRole.forEach((role, datacenters) -> {
            if (datacenters.contains(datacenter) != shouldGrant) {
                Set<String> newDatacenters = new TreeSet<>(datacenters);
                newDatacenters.retainAll(ringDatacenters);
                if (shouldGrant) {
                    newDatacenters.add(datacenter);
                } else {
                    newDatacenters.remove(datacenter);
                }
                changes.put(role, newDatacenters);
            }
        });
        return changes;
    }
}
