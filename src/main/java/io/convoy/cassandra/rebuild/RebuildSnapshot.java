package io.convoy.cassandra.rebuild;

import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.StorageService;
import io.convoy.cassandra.link.UnreachableException;
import io.convoy.cassandra.model.OwnedRange;
import io.convoy.cassandra.ring.Peer;
import io.convoy.cassandra.ring.Ring;
import io.convoy.cassandra.ring.Schema;
import io.convoy.cassandra.streams.KeyspaceCopy;
import io.convoy.cassandra.streams.Sides;
import io.convoy.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.plan.model.Replication;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The state of the cluster as one poll of a rebuild reads it.
 *
 * @param nodes the source nodes, the new nodes and their racks
 * @param keyspaces the step's keyspaces that still exist
 * @param liveNodes the addresses of all nodes that are up
 * @param hostIds the host ids of the new nodes, by address; data streamed to a node is lost if the node has since been
 *     replaced
 * @param obstacle the reason why a rebuild is impossible in this state, if there is one
 */
record RebuildSnapshot(
        Sides sides,
        List<KeyspaceCopy> keyspaces,
        Set<String> live,
        Map<String, String> hostIds,
        Optional<String> obstacle) {

    private static final int ENOUGH = 24;

    static RebuildSnapshot look(ClusterConnections link, RebuildDatacenter step, KnownRing known) {
        Ring ring = known.latest(link);
        Sides sides = new Sides(addresses(ring, step.source()), addresses(ring, step.datacenter()), racks(ring));
        StorageService jmx = anyJmx(link, sides);
        Map<String, Replication> replications = Schema.allReplications(link.anyCql());
        // A keyspace that was dropped before the schema freeze has nothing to rebuild.
        List<String> names =
                step.keyspaces().stream().filter(replications::containsKey).toList();
        Map<Replication, List<OwnedRange>> ranges = new HashMap<>();
        List<KeyspaceCopy> copies = new ArrayList<>();
        for (String name : names) {
            Replication replication = replicationOf(name, replications);
            // Listing the ranges of a large ring is expensive for a node, and keyspaces with the same replication have
            // the same ranges.
            List<OwnedRange> alike = ranges.computeIfAbsent(replication, ignored -> link.ranges()
                    .of(name, replication, ring.fingerprint(), jmx)
                    .ranges());
            copies.add(new KeyspaceCopy(
                    name, known.usual(step, replication, alike, sides), known.bytes(name, link, jmx.address())));
        }
        return new RebuildSnapshot(
                sides,
                copies,
                Set.copyOf(jmx.liveNodes()),
                hostIds(ring, step.datacenter()),
                Stream.concat(
                                missing(sides, step),
                                names.stream().flatMap(name -> missing(name, replicationOf(name, replications), step)))
                        .findFirst());
    }

    /** Returns the source nodes that are up. */
    Set<String> available() {
        return sides.sources().stream().filter(live::contains).collect(Collectors.toSet());
    }

    /** Returns a sample of the nodes that currently serve clients, large enough to measure the clients' latency. */
    List<String> coordinators() {
        List<String> all = new ArrayList<>(new TreeSet<>(available()));
        int apart = 1 + all.size() / ENOUGH;
        return IntStream.range(0, all.size())
                .filter(place -> place % apart == 0)
                .mapToObj(all::get)
                .toList();
    }

    private static Stream<String> missing(Sides sides, RebuildDatacenter step) {
        return Stream.of(
                        sides.sources().isEmpty() ? step.source() : "",
                        sides.targets().isEmpty() ? step.datacenter() : "")
                .filter(empty -> !empty.isEmpty())
                .map(empty -> "datacenter " + empty + " has no node");
    }

    private static Replication replicationOf(String keyspace, Map<String, Replication> all) {
        return all.getOrDefault(keyspace, Replication.perDatacenter(Map.of()));
    }

    private static Stream<String> missing(String keyspace, Replication replication, RebuildDatacenter step) {
        return Stream.of(step.source(), step.datacenter())
                .filter(datacenter -> replication.replicasIn(datacenter) == 0)
                .map(datacenter -> "keyspace " + keyspace + " has no replica in " + datacenter + " (" + replication
                        + "): Cassandra would stream nothing and report success");
    }

    private static StorageService anyJmx(ClusterConnections link, Sides sides) {
        List<String> silent = new ArrayList<>();
        for (String address : Stream.of(sides.sources(), sides.targets())
                .flatMap(side -> new TreeSet<>(side).stream())
                .toList()) {
            try {
                StorageService jmx = link.jmx(address);
                jmx.operationMode();
                return jmx;
            } catch (UnreachableException e) {
                silent.add(String.valueOf(e.getMessage()));
            }
        }
        throw new UnreachableException("No node answers JMX: " + String.join("; ", silent));
    }

    private static Set<String> addresses(Ring ring, String datacenter) {
        return ring.in(datacenter).stream().map(Peer::address).collect(Collectors.toSet());
    }

    private static Map<String, String> hostIds(Ring ring, String datacenter) {
        return ring.in(datacenter).stream()
                .collect(Collectors.toMap(Peer::address, Peer::hostId, (one, other) -> other, TreeMap::new));
    }

    private static Map<String, String> racks(Ring ring) {
        return ring.peers().stream().collect(Collectors.toMap(Peer::address, Peer::rack));
    }
}
