package io.convoy.cassandra.nodes;

import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.CqlNode;
import io.convoy.cassandra.link.NodeRefusedException;
import io.convoy.cassandra.model.Cql;
import io.convoy.cassandra.ring.Peer;
import io.convoy.cassandra.ring.Ring;
import io.convoy.cassandra.ring.Roles;
import io.convoy.execution.run.Outcome;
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

    private static final Duration CHECK_AGAIN = Duration.ofMillis(500);

    private RoleAccess() {}

    /**
     * Grants or revokes access to {@code datacenter} for every restricted role that may use {@code source}. The outcome
     * is done only when a poll finds nothing left to change.
     */
    static Outcome apply(ClusterConnections link, String source, String datacenter, boolean granted) {
        CqlNode node = link.anyCql();
        Set<String> inRing =
                Ring.of(link, node).peers().stream().map(Peer::datacenter).collect(Collectors.toSet());
        if (!inRing.contains(source) || (granted && !inRing.contains(datacenter))) {
            return Outcome.retry("The ring must have both " + source + " and " + datacenter
                    + " to change roles, and has " + new TreeSet<>(inRing));
        }
        Map<String, Set<String>> limits = new TreeMap<>(Roles.readDatacenterLimits(node));
        limits.values().removeIf(datacenters -> !datacenters.contains(source));
        Map<String, Set<String>> changes = changes(limits, inRing, datacenter, granted);
        if (changes.isEmpty()) {
            return Outcome.done(
                    limits.isEmpty()
                            ? "No role is limited to " + source
                            : "The limited roles of " + source + " have " + (granted ? "" : "no ") + "access to "
                                    + datacenter + ": " + limits);
        }
        for (Map.Entry<String, Set<String>> role : changes.entrySet()) {
            try {
                node.change("ALTER ROLE " + Cql.name(role.getKey()) + " WITH ACCESS TO DATACENTERS "
                        + role.getValue().stream().map(Cql::text).collect(Collectors.joining(", ", "{", "}")));
            } catch (NodeRefusedException e) {
                return Outcome.retry(
                        "The datacenters of the role " + role.getKey() + " could not be changed: " + e.objection());
            }
        }
        return Outcome.waiting("Changed the datacenters of " + String.join(", ", changes.keySet()), CHECK_AGAIN);
    }

    /**
     * Returns the new datacenter set of each role that needs a change. Datacenters that have left the ring are dropped,
     * because Cassandra rejects their names.
     */
    static Map<String, Set<String>> changes(
            Map<String, Set<String>> limits, Set<String> inRing, String datacenter, boolean granted) {
        Map<String, Set<String>> changes = new TreeMap<>();
        limits.forEach((role, datacenters) -> {
            if (datacenters.contains(datacenter) != granted) {
                Set<String> changed = new TreeSet<>(datacenters);
                changed.retainAll(inRing);
                if (granted) {
                    changed.add(datacenter);
                } else {
                    changed.remove(datacenter);
                }
                changes.put(role, changed);
            }
        });
        return changes;
    }
}
