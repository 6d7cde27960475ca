package io.convoy.cassandra.verify;

import io.convoy.base.Digest;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.CqlNode;
import io.convoy.cassandra.link.KnownRanges;
import io.convoy.cassandra.link.UnreachableException;
import io.convoy.cassandra.model.Keyspace;
import io.convoy.cassandra.model.OwnedRange;
import io.convoy.cassandra.model.TokenRange;
import io.convoy.cassandra.ring.GossipView;
import io.convoy.cassandra.ring.Peer;
import io.convoy.cassandra.ring.Ring;
import io.convoy.cassandra.ring.Schema;
import io.convoy.plan.model.Replication;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of a cluster as one poll of a repair or comparison step reads it: the ring, the live nodes and the
 * keyspaces.
 */
record ClusterLook(
        ClusterConnections link,
        CqlNode node,
        Ring ring,
        Set<String> live,
        Map<String, Keyspace> keyspaces,
        KnownCovers covers) {

    static ClusterLook at(ClusterConnections link, KnownCovers covers) {
        CqlNode node = link.anyCql();
        Ring ring = Ring.of(link, node);
        Set<String> live = GossipView.ofAny(ring.addresses(), link).live();
        Map<String, Keyspace> keyspaces =
                Schema.keyspaces(node).stream().collect(Collectors.toMap(Keyspace::name, Function.identity()));
        return new ClusterLook(link, node, ring, live, keyspaces, covers);
    }

    Optional<Keyspace> keyspace(String name) {
        return Optional.ofNullable(keyspaces.get(name));
    }

    /**
     * Returns whether all live nodes have the same schema version. Only then does a keyspace or table that is missing
     * from this snapshot count as dropped.
     */
    boolean knowsAll() {
        return isOneSchema(ring, live);
    }

    static boolean isOneSchema(Ring ring, Set<String> live) {
        return ring.peers().stream()
                        .filter(peer -> live.contains(peer.address()))
                        .map(Peer::schemaVersion)
                        .distinct()
                        .count()
                <= 1;
    }

    Set<String> nodes(Collection<String> datacenters) {
        return ring.peers().stream()
                .filter(peer -> datacenters.contains(peer.datacenter()))
                .map(Peer::address)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns a digest that changes whenever the keyspace's ranges or their replicas change. */
    String place(Keyspace keyspace) {
        return place(ring, keyspace.replication());
    }

    static String place(Ring ring, Replication replication) {
        return Digest.of(addressed(ring) + replication).brief();
    }

    /**
     * Describes the ring including node addresses. Repair commands refer to addresses, and a node may restart with a
     * different one.
     */
    private static String addressed(Ring ring) {
        return ring.fingerprint()
                + ring.peers().stream()
                        .map(peer -> peer.hostId() + " " + peer.address())
                        .toList();
    }

    /**
     * Creates the ledger of the commands that repair or compare a keyspace between these datacenters.
     *
     * @param coordinators the nodes that may coordinate the commands, from one or all of the datacenters
     */
    RepairLedger ledger(
            Keyspace keyspace, List<String> datacenters, Set<String> coordinators, Optional<KeyspaceRepair> before) {
        return ledger(keyspace, datacenters, coordinators, before, PartChoice.ALL);
    }

    /** Creates the ledger of the commands that repair or compare the selected parts of a keyspace. */
    RepairLedger ledger(
            Keyspace keyspace,
            List<String> datacenters,
            Set<String> coordinators,
            Optional<KeyspaceRepair> before,
            PartChoice choice) {
        String asked = coordinators.stream()
                .filter(live::contains)
                .findFirst()
                .orElseThrow(() -> new UnreachableException("No node of " + datacenters + " is up"));
        KnownRanges.Known known = known(keyspace, asked);
        Set<String> strangers = strangers(known.ranges(), ring.addresses());
        if (!strangers.isEmpty()) {
            throw new UnreachableException("Nodes do not agree yet who is in the ring: " + asked + " still counts "
                    + String.join(", ", strangers));
        }
        String place = choice.named(place(keyspace));
        RepairSize size = before.filter(repair -> repair.ring().equals(place))
                .map(KeyspaceRepair::size)
                .orElseGet(() -> size(keyspace, known, asked));
        List<RepairCommand> commands = covers.of(
                new KnownCovers.Key(keyspace.name(), place, coordinators, size),
                () -> choice.of(
                        RepairCover.of(keyspace.name(), ranges(known, nodes(datacenters)), coordinators, size), place));
        return new RepairLedger(place, size, commands, before);
    }

    private KnownRanges.Known known(Keyspace keyspace, String asked) {
        return link.ranges().of(keyspace.name(), keyspace.replication(), addressed(ring), link.jmx(asked));
    }

    /**
     * Returns the replicas that the ring does not list. If they were ignored, a comparison would omit the nodes that
     * have replaced them.
     */
    static Set<String> strangers(List<OwnedRange> ranges, Collection<String> ring) {
        Set<String> strangers = ranges.stream()
                .flatMap(range -> range.replicas().stream())
                .collect(Collectors.toCollection(TreeSet::new));
        strangers.removeAll(Set.copyOf(ring));
        return strangers;
    }

    private static RepairSize size(Keyspace keyspace, KnownRanges.Known known, String asked) {
        List<TokenRange> its = known.ranges().stream()
                .filter(range -> range.replicas().contains(asked))
                .map(OwnedRange::range)
                .toList();
        return RepairSize.of(known.bytes(), its, keyspace.tables().size());
    }

    /** Returns the ranges with only those replicas that are among the given nodes. */
    private static List<OwnedRange> ranges(KnownRanges.Known known, Set<String> nodes) {
        return known.ranges().stream()
                .map(range -> new OwnedRange(
                        range.range(),
                        range.replicas().stream().filter(nodes::contains).toList()))
                .toList();
    }

    /** Returns the replicas of a keyspace's ranges, keyed by the last token of each range. */
    NavigableMap<Long, List<String>> owners(Keyspace keyspace, String asked) {
        NavigableMap<Long, List<String>> owners = new TreeMap<>();
        known(keyspace, asked)
                .ranges()
                .forEach(range -> owners.put(Long.valueOf(range.range().right()), range.replicas()));
        return owners;
    }

    /** Returns the names of the keyspace's tables and materialised views. */
    static Stream<String> tables(Keyspace keyspace) {
        return keyspace.tables().stream().map(Keyspace.Table::name);
    }
}
