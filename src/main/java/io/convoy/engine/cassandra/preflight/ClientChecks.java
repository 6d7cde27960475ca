package io.convoy.engine.cassandra.preflight;

import io.convoy.engine.cassandra.model.ClientConsistencyUsage;
import io.convoy.engine.cassandra.model.CrossDatacenterLevel;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.migration.plan.model.Finding;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks whether clients use consistency levels or transactions that a second datacenter would break.
 *
 * <p>Request rates appear only in results that block the plan. A plan is approved by the digest of its content, so an
 * approvable plan must not contain values that change with the clients' traffic.
 *
 * <p>Each result is a finding: a note, a warning, or a blocker that prevents the plan's approval. A waiver is an
 * inventory entry that exempts a keyspace from the check for transactions.
 */
public final class ClientChecks {

    static final List<PreflightCheck> ALL = List.of(
            ClientChecks::noteUnknownConsistencyLevels,
            (migration, topology) -> checkCrossDatacenterLevels(topology.clientUsage(), migration.source()),
            ClientChecks::checkLevelsUsedEarlier,
            ClientChecks::checkTransactions,
            ClientDriverChecks::describeClients);

    private static final int MAX_NODES_LISTED = 5;

    private ClientChecks() {}

    private static Stream<Finding> noteUnknownConsistencyLevels(DatacenterMigration migration, Topology topology) {
        if (topology.clientUsage().isKnown()) {
            return Stream.empty();
        }
        return Stream.of(PreflightCheck.note(
                "clients",
                "Their consistency levels are not known yet: Convoy has counted their requests only once.",
                "To see them, plan again in a minute. The run itself counts twice before a keyspace gets a replica in "
                        + migration.targetName() + ", and stops if it finds a risk."));
    }

    /**
     * Returns a finding for each consistency level in use that counts replicas in all datacenters. Each finding lists
     * the nodes that see the level.
     *
     * @param localDatacenter the datacenter that the clients belong to
     */
    public static Stream<Finding> checkCrossDatacenterLevels(
            ClientConsistencyUsage clientUsage, String localDatacenter) {
        return Arrays.stream(CrossDatacenterLevel.values())
                .filter(level -> !clientUsage.requestsPerMinute(level).isEmpty())
                .map(level ->
                        describeCrossDatacenterLevel(level, clientUsage.requestsPerMinute(level), localDatacenter));
    }

    private static Finding describeCrossDatacenterLevel(
            CrossDatacenterLevel level, Map<String, Long> requestsPerMinuteByNode, String localDatacenter) {
        String message = "They use " + level + " ("
                + (isBlocker(level) ? listNodesWithRates(requestsPerMinuteByNode) : listNodes(requestsPerMinuteByNode))
                + "), " + describeRisk(level) + ".";
        String remedy = "Set these clients to " + suggestLocalLevel(level)
                + ", with " + localDatacenter
                + " as their local datacenter." + describeLostGuarantee(level)
                + " Plan again a minute after the last of them has changed.";
        return isBlocker(level)
                ? PreflightCheck.blocker("clients", message, remedy)
                : PreflightCheck.warning("clients", message, remedy);
    }

    /**
     * Warns of consistency levels that are unsafe with a second datacenter (QUORUM, SERIAL, ALL) and that were used
     * since a node started, but not between the last two readings of its counters. The client may be a periodic job.
     * This is only a warning, because the cumulative counters also include clients that have since been corrected.
     */
    private static Stream<Finding> checkLevelsUsedEarlier(DatacenterMigration migration, Topology topology) {
        ClientConsistencyUsage clientUsage = topology.clientUsage();
        return Arrays.stream(CrossDatacenterLevel.values())
                .filter(level -> isBlocker(level)
                        && clientUsage.wasUsed(level)
                        && clientUsage.requestsPerMinute(level).isEmpty())
                .map(level -> PreflightCheck.warning(
                        "earlier clients",
                        "Since a node was started, a client has used " + level + ", " + describeRisk(level)
                                + ". No recent sample shows it.",
                        "If it is a periodic job, set it to " + suggestLocalLevel(level) + " before the run."
                                + describeLostGuarantee(level)));
    }

    private static String describeLostGuarantee(CrossDatacenterLevel level) {
        return switch (level) {
            case ONE -> "";
            case SERIAL ->
                " Before that, move all transactions on the same rows to one datacenter, or conflicting ones can both succeed.";
            case QUORUM, ALL, EACH_QUORUM, TWO, THREE ->
                " Before that, make sure that clients that must see each other's writes use one datacenter, and at least a quorum.";
        };
    }

    private static boolean isBlocker(CrossDatacenterLevel level) {
        return switch (level) {
            case QUORUM, SERIAL, ALL -> true;
            case EACH_QUORUM, ONE, TWO, THREE -> false;
        };
    }

    private static String describeRisk(CrossDatacenterLevel level) {
        return switch (level) {
            case QUORUM ->
                "which counts the replicas of all datacenters: rows seem to be missing while new replicas are still"
                        + " empty, and writes are lost if most of the replicas that have them leave";
            case SERIAL ->
                "which counts the replicas of all datacenters: IF NOT EXISTS may miss existing rows while new replicas"
                        + " are still empty";
            case ALL -> "which waits for every replica in all datacenters: with one node down, requests fail";
            case EACH_QUORUM -> "which waits for a quorum in each datacenter, including the new one";
            case ONE, TWO, THREE -> "which new, still empty replicas may answer when nearby ones are down or slow";
        };
    }

    private static String suggestLocalLevel(CrossDatacenterLevel level) {
        return switch (level) {
            case ONE -> "LOCAL_ONE";
            case SERIAL -> "LOCAL_SERIAL";
            case QUORUM, ALL, EACH_QUORUM, TWO, THREE -> "LOCAL_QUORUM";
        };
    }

    private static Stream<Finding> checkTransactions(DatacenterMigration migration, Topology topology) {
        return topology.clientUsage().transactionKeyspaces().stream()
                .map(keyspace -> describeTransactionRisk(migration, keyspace));
    }

    private static Finding describeTransactionRisk(DatacenterMigration migration, String keyspace) {
        String waiver = "transactions:" + keyspace;
        String message = "Clients have used lightweight transactions in "
                + (keyspace.equals(ClientConsistencyUsage.UNKNOWN_KEYSPACE)
                        ? "a keyspace that no replica remembers"
                        : "the keyspace " + keyspace)
                + " since a node was started. At LOCAL_SERIAL each datacenter decides these on its own: with one IF NOT EXISTS in each,"
                + " both may succeed.";
        if (migration.isWaived(waiver)) {
            return PreflightCheck.note(
                    "clients",
                    message + " The inventory waives " + waiver + ", so they cause no downtime.",
                    "Make sure that they never run in both datacenters at the same time.");
        }
        String remedy = migration.replacesSource()
                ? "Prepare for a downtime: the plan moves all clients at once. They stop, Convoy checks that none is left on "
                        + migration.source() + ", and then they start on " + migration.targetName()
                        + ". If these transactions never run in both datacenters at the same time, like a schema tool's lock, add "
                        + waiver
                        + " to target.waivers instead."
                : "Keep all clients that use them in " + migration.source() + ".";
        return PreflightCheck.warning("clients", message, remedy);
    }

    private static String listNodesWithRates(Map<String, Long> requestsPerMinuteByNode) {
        return listNodes(
                requestsPerMinuteByNode,
                node -> node.getKey() + ": " + describeOrderOfMagnitude(node.getValue()) + " requests a minute");
    }

    private static String listNodes(Map<String, Long> requestsPerMinuteByNode) {
        return listNodes(requestsPerMinuteByNode, Map.Entry::getKey);
    }

    private static String listNodes(
            Map<String, Long> requestsPerMinuteByNode, Function<Map.Entry<String, Long>, String> formatter) {
        String listedNodes = requestsPerMinuteByNode.entrySet().stream()
                .limit(MAX_NODES_LISTED)
                .map(formatter)
                .collect(Collectors.joining(", "));
        return requestsPerMinuteByNode.size() <= MAX_NODES_LISTED
                ? listedNodes
                : listedNodes + ", and " + (requestsPerMinuteByNode.size() - MAX_NODES_LISTED) + " more nodes";
    }

    private static String describeOrderOfMagnitude(long count) {
        long powerOfTen = 1;
        while (powerOfTen <= count / 10) {
            powerOfTen *= 10;
        }
        return "at least " + powerOfTen;
    }
}
