package io.convoy.migration.network;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.Texts;
import io.convoy.migration.execution.notes.NetworkFault;
import io.convoy.migration.execution.notes.NetworkFault.Kind;
import io.convoy.migration.network.Connectivity.BrokenLink;
import io.convoy.migration.network.Connectivity.Host;
import io.convoy.migration.network.Connectivity.Server;
import io.convoy.migration.provision.PortProbe.PortState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells a dead node, a closed port, a cut between the sites and a cut-off Convoy apart, by comparing Convoy's view with
 * the servers' views. It performs no I/O.
 */
record NetworkDiagnosis(ClusterName cluster, Connectivity connectivity) {

    private static final int MAX_LISTED = 5;

    List<NetworkFault> findFaults() {
        List<NetworkFault> faults = new ArrayList<>();
        connectivity.servers().stream()
                .filter(server -> server.access() != PortState.OPEN)
                .collect(Collectors.groupingBy(this::classify, TreeMap::new, Collectors.toList()))
                .forEach((kind, servers) -> faults.add(describeSilence(kind, servers)));
        List<BrokenLink> crossing = connectivity.brokenLinks().stream()
                .filter(link -> !link.from().datacenter().equals(link.to().datacenter()))
                .toList();
        if (isSiteIsolated(crossing)) {
            faults.add(new NetworkFault(
                    Kind.SITES_CUT_OFF,
                    describeLinks("The sites are cut off from each other, but their nodes run: ", crossing),
                    adviseOpening("the link between the sites"),
                    joinProgress(crossing)));
        } else {
            connectivity.brokenLinks().stream()
                    .collect(Collectors.groupingBy(BrokenLink::to, LinkedHashMap::new, Collectors.toList()))
                    .values()
                    .stream()
                    .limit(MAX_LISTED)
                    .forEach(links -> faults.add(new NetworkFault(
                            Kind.PORT_CLOSED,
                            describeLinks("A port is closed between running nodes: ", links),
                            adviseOpening("that port"),
                            joinProgress(links))));
        }
        faults.addAll(connectivity.symptoms());
        return faults;
    }

    private Kind classify(Server server) {
        if (server.isUpForPeers().orElse(true)) {
            return Kind.CONVOY_CUT_OFF;
        }
        List<Server> site = listServersIn(server.host().datacenter());
        return site.size() > 1
                        && site.stream()
                                .allMatch(other -> other.access() == PortState.NO_ANSWER
                                        && !other.isUpForPeers().orElse(false))
                ? Kind.SITES_CUT_OFF
                : Kind.NODE_DOWN;
    }

    private NetworkFault describeSilence(Kind kind, List<Server> servers) {
        Server first = servers.get(0);
        String hosts = listHosts(servers.stream().map(Server::host)) + " on port " + first.port();
        return switch (kind) {
            case CONVOY_CUT_OFF ->
                new NetworkFault(
                        kind,
                        first.isUpForPeers().isPresent()
                                ? "Convoy is cut off: it cannot reach " + hosts + ", but the other nodes can"
                                : "Convoy cannot reach " + hosts
                                        + ", or any node that could report on them, so it cannot tell whether they run",
                        "Check that these nodes run, and the route, firewalls and tunnel from Convoy's machine to them. Do not stop or remove them",
                        "");
            case SITES_CUT_OFF ->
                new NetworkFault(
                        kind,
                        "The sites are cut off from each other, or all of "
                                + first.host().datacenter() + " is down: Convoy cannot reach " + hosts
                                + ", and the other site sees them down",
                        adviseOpening("the link between the sites"),
                        "");
            default ->
                new NetworkFault(
                        kind,
                        (servers.size() == 1 ? "A node is down: " : "Nodes are down: ")
                                + (first.access() == PortState.REFUSED ? "nothing listens at " : "Convoy cannot reach ")
                                + hosts + ", and no peer reports a sign of life",
                        "Start the machine and its server",
                        "",
                        Optional.of(servers.stream()
                                .map(server -> server.host().address())
                                .sorted()
                                .collect(Collectors.joining(", "))),
                        Optional.of("Only if the machine is gone for good: convoy node lost " + cluster + " "
                                + first.host().name() + " --reason REASON"));
        };
    }

    /** Returns whether every server of one site lacks all of its links to another site, or to a group such as the controllers. */
    private boolean isSiteIsolated(List<BrokenLink> crossing) {
        return crossing.stream()
                .collect(Collectors.groupingBy(
                        link -> List.of(link.from().datacenter(), link.to().datacenter())))
                .entrySet()
                .stream()
                .anyMatch(sites -> sites.getValue().size()
                        >= Math.max(1, listServersIn(sites.getKey().get(0)).size())
                                * Math.max(
                                        1, listServersIn(sites.getKey().get(1)).size()));
    }

    private List<Server> listServersIn(String datacenter) {
        return connectivity.servers().stream()
                .filter(server -> server.host().datacenter().equals(datacenter))
                .toList();
    }

    /** A copy can stop for other reasons than the network, so it is described as what was seen, without the diagnosis. */
    private static String describeLinks(String diagnosis, List<BrokenLink> links) {
        boolean isInferred = links.stream().noneMatch(link -> link.progress().isEmpty());
        return (isInferred ? "Replicas are behind and do not grow: " : diagnosis)
                + links.stream()
                        .collect(Collectors.groupingBy(
                                link -> link.to().datacenter(), TreeMap::new, Collectors.toList()))
                        .values()
                        .stream()
                        .map(group -> listHosts(group.stream().map(BrokenLink::from))
                                + (isInferred ? " copied nothing from " : " cannot reach ")
                                + listHosts(group.stream().map(BrokenLink::to)) + " on port "
                                + group.get(0).port())
                        .collect(Collectors.joining("; "));
    }

    private static String listHosts(Stream<Host> hosts) {
        return Texts.abbreviateList(
                hosts.map(Host::toString).distinct().sorted().toList(), MAX_LISTED);
    }

    private static String joinProgress(List<BrokenLink> links) {
        String joined = links.stream().map(BrokenLink::progress).distinct().collect(Collectors.joining(" "));
        return joined.isEmpty() ? "" : Digest.of(joined).brief();
    }

    private String adviseOpening(String subject) {
        return "Check the firewalls, routes and MTU for " + subject + "; convoy network " + cluster
                + " lists the connections that the move needs";
    }
}
