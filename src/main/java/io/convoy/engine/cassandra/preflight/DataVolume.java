package io.convoy.engine.cassandra.preflight;

import io.convoy.common.base.ByteSize;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.migration.plan.model.Replication;
import java.util.Map;

/** Estimates how much data a new datacenter must receive, from the ring or else from the inventory. */
public record DataVolume(DatacenterMigration migration) {

    /**
     * Estimates the size of the source datacenter's data, rounded up to a power of two. The result is zero if neither
     * the ring nor the inventory gives a size.
     */
    public ByteSize estimateDataSize() {
        return new ByteSize(
                        migration.observedTopology().isPresent()
                                ? (long) (observedBytes() * includedDataFraction())
                                : inventoryBytes())
                .roundUpToPowerOfTwo();
    }

    /** Estimates the data of an average new node, allowing for keyspaces whose replication factor changes. */
    long estimateBytesPerTargetNode() {
        Map<String, ByteSize> sizes =
                migration.observedTopology().map(Topology::sizeByKeyspace).orElse(Map.of());
        double before = 0;
        double after = 0;
        for (KeyspaceMigration keyspace : migration.keyspaces()) {
            Replication replication = keyspace.preparedReplication();
            int allReplicas = replication.factors().values().stream()
                    .mapToInt(Integer::intValue)
                    .sum();
            double replicaBytes = (double)
                            sizes.getOrDefault(keyspace.name(), new ByteSize(0)).bytes()
                    / allReplicas;
            before += replicaBytes * replication.replicasIn(migration.source());
            after += replicaBytes * keyspace.expandedReplication().replicasIn(migration.targetName());
        }
        long bytes = migration.observedTopology().isPresent() ? observedBytes() : inventoryBytes();
        return Math.round(
                bytes * (before == 0 ? 1 : after / before) / migration.target().nodeCount());
    }

    /** Returns how much of the migration's data the fullest source node holds, or their average if none was observed. */
    long measureFullestNode() {
        return migration.observedTopology().isPresent()
                ? (long) (includedDataFraction()
                        * migration.membersIn(migration.source()).stream()
                                .mapToLong(member -> member.load().bytes())
                                .max()
                                .orElse(0))
                : inventoryBytes() / Math.max(1, migration.sourceNodes().size());
    }

    /**
     * Returns the fraction of the source's data that lies in the keyspaces of the migration. It is based on keyspace
     * sizes, which may be known for only some nodes.
     */
    private double includedDataFraction() {
        Map<String, ByteSize> sizeByKeyspace =
                migration.observedTopology().map(Topology::sizeByKeyspace).orElse(Map.of());
        double totalBytes =
                sizeByKeyspace.values().stream().mapToLong(ByteSize::bytes).sum();
        double includedBytes = sizeByKeyspace.entrySet().stream()
                .filter(keyspace -> migration.keyspaceFilter().isEmpty()
                        || migration.keyspaceFilter().get().contains(keyspace.getKey()))
                .mapToLong(keyspace -> keyspace.getValue().bytes())
                .sum();
        return totalBytes == 0 ? 1 : includedBytes / totalBytes;
    }

    private long observedBytes() {
        return migration.membersIn(migration.source()).stream()
                .mapToLong(member -> member.load().bytes())
                .sum();
    }

    /** Estimates the source datacenter's data as its nodes' share of the cluster size that the inventory states. */
    private long inventoryBytes() {
        long totalBytes = migration.cluster().dataSize().map(ByteSize::bytes).orElse(0L);
        return totalBytes
                / migration.cluster().nodeCount()
                * migration.sourceNodes().size();
    }
}
