package io.convoy.engine.cassandra.preflight;

import io.convoy.common.base.Plurals;
import io.convoy.engine.cassandra.model.AddressOrder;
import io.convoy.engine.cassandra.model.RingMember;
import io.convoy.engine.cassandra.ring.ClusterConfiguration;
import io.convoy.engine.cassandra.ring.SchemaAgreement;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.inventory.model.Access;
import io.convoy.migration.plan.model.Finding;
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
 * inventory. These checks run when Convoy plans the replacement of a source datacenter with a new one. They report
 * blockers, which prevent the plan's approval, and warnings, which do not.
 */
public final class RingChecks {

    static final List<PreflightCheck> ALL = List.of(
            RingChecks::checkSourceInRing,
            RingChecks::checkNodesUp,
            RingChecks::checkNodesNormal,
            RingChecks::checkSchemaAgreement,
            RingChecks::checkNodesIdle,
            RingChecks::checkInventoryMatchesRing);

    /**
     * The operation mode that Convoy records for a node whose JMX does not answer. Where nodes are grouped by schema
     * version, this is also the key for such nodes.
     */
    private static final String UNREACHABLE = "UNREACHABLE";

    private static final Set<String> STABLE_MODES = Set.of("NORMAL");
    private static final Set<String> CONFLICTING_ACTIVITIES = Set.of(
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

    private static Stream<Finding> checkSourceInRing(DatacenterMigration migration, Topology topology) {
        if (!migration.membersIn(migration.source()).isEmpty() || migration.isSourceWithdrawn()) {
            return Stream.empty();
        }
        return Stream.of(PreflightCheck.blocker(
                "datacenter " + migration.source(),
                "No node of the ring is in it. The ring has " + String.join(", ", migration.existingDatacenters())
                        + ".",
                "Correct the datacenter's name in the inventory (names are case-sensitive), or remove the target if"
                        + " the move is done."));
    }

    private static Stream<Finding> checkNodesUp(DatacenterMigration migration, Topology topology) {
        if (isJmxUnreachableOnAllNodes(migration, topology)) {
            return Stream.empty();
        }
        return migration
                .members()
                .filter(member -> !member.isUp())
                .map(member -> PreflightCheck.blocker(
                        formatNodeSubject(member),
                        "It is down.",
                        "Start it. Only if it is gone for good, replace it or, if the other nodes can hold all replicas, run 'nodetool removenode "
                                + member.hostId()
                                + "'. Convoy copies a range only when all of its replicas are up, so that no quorum"
                                + " write is lost."));
    }

    /**
     * Returns whether JMX failed on every node. Only JMX shows which nodes the failure detector considers up, so
     * without JMX the checks must not report any node as down.
     */
    static boolean isJmxUnreachableOnAllNodes(DatacenterMigration migration, Topology topology) {
        return migration
                .members()
                .allMatch(member -> topology.configuration().jmxFailures().containsKey(member.address()));
    }

    private static Stream<Finding> checkNodesNormal(DatacenterMigration migration, Topology topology) {
        boolean jmxUnreachable = isJmxUnreachableOnAllNodes(migration, topology);
        return migration
                .members()
                .filter(member -> member.isUp() || jmxUnreachable)
                .filter(member -> !STABLE_MODES.contains(member.mode()))
                .map(member -> member.mode().equals(UNREACHABLE)
                        ? describeJmxFailure(member, topology)
                        : describeAbnormalMode(member));
    }

    private static Finding describeJmxFailure(RingMember member, Topology topology) {
        ClusterConfiguration configuration = topology.configuration();
        String messagePrefix =
                member.isUp() || configuration.settings().containsKey(member.address()) ? "It is up, but its" : "Its";
        return PreflightCheck.blocker(
                formatNodeSubject(member),
                messagePrefix + " JMX does not answer Convoy."
                        + Optional.ofNullable(configuration.jmxFailures().get(member.address()))
                                .map(reason -> " " + reason + ".")
                                .orElse(""),
                "Open its JMX port to Convoy and check the credentials under 'access.jmx' in the inventory. Convoy"
                        + " needs JMX for rebuilds and guardrails.");
    }

    private static Finding describeAbnormalMode(RingMember member) {
        return PreflightCheck.blocker(
                formatNodeSubject(member),
                "Its mode is " + member.mode() + ", not NORMAL.",
                "Wait until it is NORMAL. If it is stuck, run 'nodetool netstats' on it. Ranges must not change owners"
                        + " during the move.");
    }

    private static Stream<Finding> checkSchemaAgreement(DatacenterMigration migration, Topology topology) {
        Map<String, List<String>> nodesByVersion = groupNodesBySchemaVersion(topology);
        if (nodesByVersion.size() <= 1) {
            return Stream.empty();
        }
        String versions = nodesByVersion.entrySet().stream()
                .map(entry -> entry.getKey() + " on "
                        + entry.getValue().stream()
                                .sorted(AddressOrder.BY_NUMBER)
                                .collect(Collectors.joining(", ")))
                .collect(Collectors.joining("; "));
        return Stream.of(PreflightCheck.blocker(
                "schema",
                "The nodes hold " + nodesByVersion.size() + " schema versions: " + versions + ".",
                "Replication can change only when all nodes have the same schema. Plan again in a minute. "
                        + SchemaAgreement.REMEDY + "."));
    }

    /**
     * Returns the node addresses for each schema version. Unreachable nodes are omitted, because they get separate
     * findings.
     */
    public static Map<String, List<String>> groupNodesBySchemaVersion(Topology topology) {
        Map<String, List<String>> nodesByVersion = new TreeMap<>(topology.schemaVersions());
        nodesByVersion.remove(UNREACHABLE);
        return nodesByVersion;
    }

    private static Stream<Finding> checkNodesIdle(DatacenterMigration migration, Topology topology) {
        return migration.members().flatMap(member -> checkNodeIdle(migration, member));
    }

    private static Stream<Finding> checkNodeIdle(DatacenterMigration migration, RingMember member) {
        return member.activities().stream()
                .filter(RingChecks::isConflictingActivity)
                .distinct()
                .sorted()
                .map(activity -> canPauseThroughReaper(migration, activity)
                        ? PreflightCheck.warning(
                                formatNodeSubject(member),
                                "It is busy: " + activity + ".",
                                "Check that Reaper has begun it: the plan pauses Reaper first, and waits.")
                        : PreflightCheck.blocker(
                                formatNodeSubject(member),
                                "It is busy: " + activity + ".",
                                "Wait until it ends, or stop it, and pause what starts it (such as Reaper's"
                                        + " schedules). A node can do only one rebuild at a time, and repairs and rebuilds"
                                        + " slow each other down."));
    }

    /**
     * Returns whether a node's activity is a repair and the inventory names a Reaper for the cluster. Such a repair
     * need not block the plan, because the step that pauses Reaper waits until no node is repairing, regardless of what
     * started the repair.
     */
    private static boolean canPauseThroughReaper(DatacenterMigration migration, String activity) {
        return activity.startsWith("repair")
                && migration.cluster().access().flatMap(Access::reaper).isPresent();
    }

    private static boolean isConflictingActivity(String activity) {
        String lowerCaseActivity = activity.toLowerCase(Locale.ROOT);
        return CONFLICTING_ACTIVITIES.stream().anyMatch(lowerCaseActivity::contains);
    }

    private static Stream<Finding> checkInventoryMatchesRing(DatacenterMigration migration, Topology topology) {
        return migration.existingDatacenters().stream()
                .filter(datacenter -> !migration.isSourceWithdrawn())
                .flatMap(datacenter -> compareNodeCount(
                        migration, datacenter, inventoryDatacenter -> inventoryDatacenter.nodeCount()));
    }

    private static Stream<Finding> compareNodeCount(
            DatacenterMigration migration,
            String datacenter,
            Function<io.convoy.inventory.model.Datacenter, Integer> nodeCounter) {
        int ringNodeCount = migration.membersIn(datacenter).size();
        int inventoryNodeCount =
                migration.cluster().findDatacenter(datacenter).map(nodeCounter).orElse(0);
        if (ringNodeCount == inventoryNodeCount) {
            return Stream.empty();
        }
        return Stream.of(PreflightCheck.warning(
                "datacenter " + datacenter,
                "The ring has " + Plurals.format(ringNodeCount, "node") + " in it, the inventory " + inventoryNodeCount
                        + ".",
                "Correct the inventory ('convoy import --discover' reads the ring). The plan uses what the"
                        + " ring says."));
    }

    /** Returns the label that says which node a finding is about. */
    static String formatNodeSubject(RingMember member) {
        return "node " + member.address();
    }
}
