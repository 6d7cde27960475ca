package io.convoy.cassandra.preflight;

import io.convoy.cassandra.model.ClientConnection;
import io.convoy.cassandra.model.ClientDriver;
import io.convoy.cassandra.model.KnownTools;
import io.convoy.cassandra.model.Member;
import io.convoy.cassandra.ring.Topology;
import io.convoy.plan.model.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports each client of a cluster with its driver and its risks, so that the client's owner can prepare.
 *
 * <p>The findings omit addresses and connection counts, which change even when the set of clients does not.
 */
final class ClientList {

    private static final int MOST_LISTED = 30;

    private ClientList() {}

    static Stream<Finding> describe(DatacenterMigration move, Topology topology) {
        Set<String> sourceNodes =
                move.members(move.source()).stream().map(Member::address).collect(Collectors.toSet());
        Map<String, List<ClientConnection>> byName = topology.clients().stream()
                .filter(connection -> sourceNodes.contains(connection.node()))
                .collect(Collectors.groupingBy(ClientConnection::name, TreeMap::new, Collectors.toList()));
        List<Finding> clients = byName.values().stream()
                .map(connections ->
                        describe(move, connections, topology.habits().tools()))
                .sorted(Comparator.comparing(Finding::severity).reversed())
                .toList();
        List<Finding> findings =
                new ArrayList<>(clients.stream().limit(MOST_LISTED).toList());
        if (clients.size() > MOST_LISTED) {
            findings.add(PreflightCheck.note(
                    "clients",
                    "More than " + MOST_LISTED + " clients are connected to " + move.source()
                            + "; those with a known risk are listed first.",
                    "./convoy review " + move.cluster().name() + " lists all of them."));
        }
        return findings.stream();
    }

    private static Finding describe(DatacenterMigration move, List<ClientConnection> connections, KnownTools tools) {
        ClientConnection client = connections.get(0);
        String subject = "client " + client.name();
        Set<String> drivers =
                connections.stream().map(ClientConnection::driver).collect(Collectors.toCollection(TreeSet::new));
        String driver = "Driver: " + String.join(", ", drivers) + ".";
        if (tools.include(client.username(), client.application())) {
            return PreflightCheck.note(
                    subject,
                    driver + " It is a tool (convoy.cassandra.tools), so no check waits for it.",
                    move.replaces()
                            ? "Give it contact points in " + move.targetName() + " before the old nodes leave."
                            : "Nothing to do.");
        }
        String harm =
                " it also sends requests to the new nodes, where its reads miss rows without an error until the rebuild has ended.";
        String before = "Before the run, ";
        String gocqlRemedy =
                "DCAwareRoundRobinPolicy(\"" + move.source() + "\") and a HostFilter (DataCentreHostFilter)";
        ClientDriver family = drivers.stream()
                .map(ClientDriver::of)
                .min(Comparator.naturalOrder())
                .orElseThrow();
        return switch (family) {
            case GOCQL ->
                PreflightCheck.warning(
                        subject,
                        driver + " With gocql's default policy" + harm + " Convoy cannot see the policy until then.",
                        before + "have its owner set " + gocqlRemedy + ".");
            case RUST ->
                PreflightCheck.warning(
                        subject,
                        driver + " Without a preferred datacenter" + harm,
                        before + "have its owner set " + move.source()
                                + " as the preferred datacenter, without failover.");
            case UNNAMED ->
                PreflightCheck.warning(
                        subject,
                        "Its driver sends no name, like older versions of gocql. Without a local datacenter" + harm,
                        before + "have its owner set " + move.source() + " as the local datacenter; for gocql, "
                                + gocqlRemedy + ".");
            case OTHER ->
                PreflightCheck.note(
                        subject,
                        driver + " Convoy cannot see its local datacenter or its contact points.",
                        before + "have its owner check that it names " + move.source() + " as its local datacenter."
                                + (move.replaces() ? " At the cutover both change to " + move.targetName() + "." : ""));
        };
    }
}
