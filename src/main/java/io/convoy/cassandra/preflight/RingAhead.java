package io.convoy.cassandra.preflight;

import io.convoy.cassandra.model.Keyspace;
import io.convoy.cassandra.model.Member;
import io.convoy.cassandra.ring.Topology;
import io.convoy.plan.model.Replication;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Predicts the topology that one datacenter migration leaves for the next one in the same plan. The results are empty
 * if the current topology could not be read.
 */
public final class RingAhead {

    private RingAhead() {}

    /** Returns the topology in which the new datacenter has replicas of every migrated keyspace. */
    public static Optional<Topology> filled(DatacenterMigration move) {
        return move.observed().map(ring -> ring.changed(ring.members(), replicated(ring, move, KeyspaceMove::spread)));
    }

    /**
     * Returns the topology in which the source datacenter has been removed from the ring and from every keyspace's
     * replication.
     */
    public static Optional<Topology> left(DatacenterMigration move) {
        List<Member> staying = move.members()
                .filter(member -> !member.datacenter().equals(move.source()))
                .toList();
        return move.observed().map(ring -> ring.changed(staying, replicated(ring, move, KeyspaceMove::moved)));
    }

    private static List<Keyspace> replicated(
            Topology ring, DatacenterMigration move, Function<KeyspaceMove, Replication> then) {
        Map<String, Replication> changed =
                move.keyspaces().stream().collect(Collectors.toMap(KeyspaceMove::name, then));
        return ring.keyspaces().stream()
                .map(keyspace -> new Keyspace(
                        keyspace.name(),
                        changed.getOrDefault(keyspace.name(), keyspace.replication()),
                        keyspace.tables()))
                .toList();
    }
}
