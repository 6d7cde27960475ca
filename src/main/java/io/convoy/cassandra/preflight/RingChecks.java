package io.convoy.cassandra.preflight;

import io.convoy.cassandra.model.AddressOrder;
import io.convoy.cassandra.model.Member;
import io.convoy.cassandra.ring.ClusterConfiguration;
import io.convoy.cassandra.ring.Topology;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Plurals;
import io.convoy.plan.model.Finding;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that all nodes of the ring are up, in mode NORMAL, idle and in schema agreement, and that the ring matches the
 * inventory.
 */
public final class RingChecks {

    static final List<PreflightCheck> ALL = List.of(
            RingChecks::sourceInRing,
            RingChecks::nodesDown,
            RingChecks::nodesMoving,
            RingChecks::schemaApart,
            RingChecks::busy,
            RingChecks::unlikeInventory);

    private static final String UNREACHABLE = "UNREACHABLE";
    private static final Set<String> AT_REST = Set.of("NORMAL");
    private static final Set<String> IN_THE_WAY = Set.of(
            "repair",
            "rebuild",
            "bootstrap",
            "decommission",
            "move",
            "relocation",
            "removenode",
            "validation",
            "replace");

    private RingChecks() {}

    private static Stream<Finding> sourceInRing(DatacenterMigration move, Topology topology) {
        if (!move.members(move.source()).isEmpty()) {
            return Stream.empty();
        }
        return Stream.of(PreflightCheck.blocker(
                "datacenter " + move.source(),
                "No node of the ring is in it. The ring has " + String.join(", ", move.presentDatacenters()) + ".",
                "Correct the datacenter's name in the inventory (names are case-sensitive), or remove the target if"
                        + " the move is done."));
    }

    private static Stream<Finding> nodesDown(DatacenterMigration move, Topology topology) {
        if (isJmxClosed(move, topology)) {
            return Stream.empty();
        }
        return move.members()
                .filter(member -> !member.up())
                .map(member -> PreflightCheck.blocker(
                        node(member),
                        "It is down.",
                        "Start it, or remove it from the ring with 'nodetool removenode " + member.hostId()
                                + "'. Convoy copies a range only when all of its replicas are up, so that no quorum"
                                + " write is lost."));
    }

    /**
     * Returns whether JMX failed on every node. Only JMX reports which nodes the failure detector considers up, so
     * without it no node may be reported as down.
     */
    private static boolean isJmxClosed(DatacenterMigration move, Topology topology) {
        return move.members()
                .allMatch(member -> topology.configuration().jmxFailures().containsKey(member.address()));
    }

    private static Stream<Finding> nodesMoving(DatacenterMigration move, Topology topology) {
        boolean jmxClosed = isJmxClosed(move, topology);
        return move.members()
                .filter(member -> member.up() || jmxClosed)
                .filter(member -> !AT_REST.contains(member.mode()))
                .map(member -> member.mode().equals(UNREACHABLE) ? noJmx(member, topology) : notNormal(member));
    }

    private static Finding noJmx(Member member, Topology topology) {
        ClusterConfiguration seen = topology.configuration();
        String state = member.up() || seen.settings().containsKey(member.address()) ? "It is up, but its" : "Its";
        return PreflightCheck.blocker(
                node(member),
                state + " JMX does not answer Convoy."
                        + Optional.ofNullable(seen.jmxFailures().get(member.address()))
                                .map(why -> " " + why + ".")
                                .orElse(""),
                "Open its JMX port to Convoy and check the credentials under 'access.jmx' in the inventory. Convoy"
                        + " needs JMX for rebuilds and guardrails.");
    }

    private static Finding notNormal(Member member) {
        return PreflightCheck.blocker(
                node(member),
                "Its mode is " + member.mode() + ", not NORMAL.",
                "Wait until it is NORMAL. If it is stuck, run 'nodetool netstats' on it. Ranges must not change owners"
                        + " during the move.");
    }

    private static Stream<Finding> schemaApart(DatacenterMigration move, Topology topology) {
        Map<String, List<String>> held = heldVersions(topology);
        if (held.size() <= 1) {
            return Stream.empty();
        }
        String versions = held.entrySet().stream()
                .map(entry -> entry.getKey() + " on "
                        + entry.getValue().stream()
                                .sorted(AddressOrder.BY_NUMBER)
                                .collect(Collectors.joining(", ")))
                .collect(Collectors.joining("; "));
        return Stream.of(PreflightCheck.blocker(
                "schema",
                "The nodes hold " + held.size() + " schema versions: " + versions + ".",
                "Plan again in a minute. If they still differ, run 'nodetool reloadlocalschema' or restart the"
                        + " differing nodes, one at a time. Replication can change only when all nodes have the same"
                        + " schema."));
    }

    /**
     * Returns the node addresses for each schema version. Unreachable nodes are omitted, because they get separate
     * findings.
     */
    public static Map<String, List<String>> heldVersions(Topology topology) {
        Map<String, List<String>> held = new TreeMap<>(topology.schemaVersions());
        held.remove(UNREACHABLE);
        return held;
    }

    private static Stream<Finding> busy(DatacenterMigration move, Topology topology) {
        return move.members().flatMap(member -> busyWith(move, member));
    }

    private static Stream<Finding> busyWith(DatacenterMigration move, Member member) {
        return member.activities().stream()
                .filter(RingChecks::isInTheWay)
                .distinct()
                .sorted()
                .map(activity -> reaperMayPause(move, activity)
                        ? PreflightCheck.warning(
                                node(member),
                                "It is busy: " + activity + ".",
                                "Nothing to do, if Reaper has begun it: the plan pauses Reaper first, and waits.")
                        : PreflightCheck.blocker(
                                node(member),
                                "It is busy: " + activity + ".",
                                "Wait until it ends, or stop it, and pause what starts it (such as Reaper's"
                                        + " schedules). A node can do only one rebuild at a time, and repairs and rebuilds"
                                        + " slow each other down."));
    }

    /**
     * Returns whether the activity is a repair and the cluster has a Reaper. The step that pauses Reaper waits until no
     * node is repairing, regardless of what started the repair.
     */
    private static boolean reaperMayPause(DatacenterMigration move, String activity) {
        return activity.startsWith("repair")
                && move.cluster().access().flatMap(Access::reaper).isPresent();
    }

    private static boolean isInTheWay(String activity) {
        String word = activity.toLowerCase(Locale.ROOT);
        return IN_THE_WAY.stream().anyMatch(word::contains);
    }

    private static Stream<Finding> unlikeInventory(DatacenterMigration move, Topology topology) {
        return move.presentDatacenters().stream()
                .flatMap(datacenter -> unlike(move, datacenter, known -> known.nodeCount()));
    }

    private static Stream<Finding> unlike(
            DatacenterMigration move,
            String datacenter,
            Function<io.convoy.inventory.model.Datacenter, Integer> count) {
        int seen = move.members(datacenter).size();
        int known = move.cluster().findDatacenter(datacenter).map(count).orElse(0);
        if (seen == known) {
            return Stream.empty();
        }
        return Stream.of(PreflightCheck.warning(
                "datacenter " + datacenter,
                "The ring has " + Plurals.format(seen, "node") + " in it, the inventory " + known + ".",
                "Correct the inventory ('convoy import --discover' reads the ring). The plan uses what the"
                        + " ring says."));
    }

    static String node(Member member) {
        return "node " + member.address();
    }
}
