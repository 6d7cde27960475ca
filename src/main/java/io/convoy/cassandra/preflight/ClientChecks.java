package io.convoy.cassandra.preflight;

import io.convoy.cassandra.model.ClientHabits;
import io.convoy.cassandra.model.CrossingLevel;
import io.convoy.cassandra.ring.Topology;
import io.convoy.plan.model.Finding;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks whether clients use consistency levels or transactions that a second datacenter would break.
 *
 * <p>Request rates appear only in blockers, so that a plan that can be approved does not change while the clients keep
 * working.
 */
public final class ClientChecks {

    static final List<PreflightCheck> ALL = List.of(
            ClientChecks::notKnown,
            (move, topology) -> crossing(topology.habits(), move.source()),
            ClientChecks::earlierLevels,
            ClientChecks::transactions,
            ClientList::describe);

    private static final int NODES_NAMED = 5;

    private ClientChecks() {}

    private static Stream<Finding> notKnown(DatacenterMigration move, Topology topology) {
        if (topology.habits().isKnown()) {
            return Stream.empty();
        }
        return Stream.of(PreflightCheck.note(
                "clients",
                "Their consistency levels are not known yet: Convoy has counted their requests only once.",
                "To see them, plan again in a minute. The run itself counts twice before a keyspace gets a replica in "
                        + move.targetName() + ", and stops if it finds a risk."));
    }

    /**
     * Returns a finding for each consistency level in use that counts replicas in all datacenters. Each finding lists
     * the nodes that see the level.
     *
     * @param localDatacenter the datacenter that the clients belong to
     */
    public static Stream<Finding> crossing(ClientHabits habits, String local) {
        return Arrays.stream(CrossingLevel.values())
                .filter(level -> !habits.perMinute(level).isEmpty())
                .map(level -> crossing(level, habits.perMinute(level), local));
    }

    private static Finding crossing(CrossingLevel level, Map<String, Long> nodes, String local) {
        String message = "They use " + level + " (" + (isBlocker(level) ? counted(nodes) : named(nodes)) + "), "
                + harm(level) + ".";
        String remedy = "Set these clients to " + instead(level)
                + ", with " + local
                + " as their local datacenter. Plan again a minute after the last of them has changed.";
        return isBlocker(level)
                ? PreflightCheck.blocker("clients", message, remedy)
                : PreflightCheck.warning("clients", message, remedy);
    }

    /**
     * Warns of blocking levels that were used since a node started but appear in no recent sample. Two samples can miss
     * a periodic job. The cumulative counters catch it, but they also include clients that have since been corrected.
     */
    private static Stream<Finding> earlierLevels(DatacenterMigration move, Topology topology) {
        ClientHabits habits = topology.habits();
        return Arrays.stream(CrossingLevel.values())
                .filter(level -> isBlocker(level)
                        && habits.wasUsed(level)
                        && habits.perMinute(level).isEmpty())
                .map(level -> PreflightCheck.warning(
                        "earlier clients",
                        "Since a node was started, a client has used " + level + ", " + harm(level)
                                + ". No recent sample shows it.",
                        "If it is a periodic job, set it to " + instead(level) + " before the run."));
    }

    private static boolean isBlocker(CrossingLevel level) {
        return switch (level) {
            case QUORUM, SERIAL, ALL -> true;
            case EACH_QUORUM, ONE, TWO, THREE -> false;
        };
    }

    private static String harm(CrossingLevel level) {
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

    private static String instead(CrossingLevel level) {
        return switch (level) {
            case ONE -> "LOCAL_ONE";
            case SERIAL -> "LOCAL_SERIAL";
            case QUORUM, ALL, EACH_QUORUM, TWO, THREE -> "LOCAL_QUORUM";
        };
    }

    private static Stream<Finding> transactions(DatacenterMigration move, Topology topology) {
        return topology.habits().transactionKeyspaces().stream().map(keyspace -> transactions(move, keyspace));
    }

    private static Finding transactions(DatacenterMigration move, String keyspace) {
        String waiver = "transactions:" + keyspace;
        String message = "Clients have used lightweight transactions in "
                + (keyspace.equals(ClientHabits.UNKNOWN_KEYSPACE)
                        ? "a keyspace that no replica remembers"
                        : "the keyspace " + keyspace)
                + " since a node was started. At LOCAL_SERIAL each datacenter decides these on its own: with one IF NOT EXISTS in each,"
                + " both may succeed.";
        if (move.isWaived(waiver)) {
            return PreflightCheck.note(
                    "clients",
                    message + " The inventory waives " + waiver + ", so they cause no downtime.",
                    "Make sure that they never run in both datacenters at the same time.");
        }
        String remedy = move.replaces()
                ? "Prepare for a downtime: the plan moves all clients at once. They stop, Convoy checks that none is left on "
                        + move.source() + ", and then they start on " + move.targetName()
                        + ". If these transactions never run in both datacenters at the same time, like a schema tool's lock, add "
                        + waiver
                        + " to target.waivers instead."
                : "Keep all clients that use them in " + move.source() + ".";
        return PreflightCheck.warning("clients", message, remedy);
    }

    private static String counted(Map<String, Long> nodes) {
        return named(nodes, node -> node.getKey() + ": " + rounded(node.getValue()) + " requests a minute");
    }

    private static String named(Map<String, Long> nodes) {
        return named(nodes, Map.Entry::getKey);
    }

    private static String named(Map<String, Long> nodes, Function<Map.Entry<String, Long>, String> words) {
        String named = nodes.entrySet().stream().limit(NODES_NAMED).map(words).collect(Collectors.joining(", "));
        return nodes.size() <= NODES_NAMED ? named : named + ", and " + (nodes.size() - NODES_NAMED) + " more nodes";
    }

    private static String rounded(long count) {
        long power = 1;
        while (power <= count / 10) {
            power *= 10;
        }
        return "at least " + power;
    }
}
