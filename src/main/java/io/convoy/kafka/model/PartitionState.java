package io.convoy.kafka.model;

import io.convoy.base.ByteSize;
import java.util.Set;

/**
 * One partition as it was seen.
 *
 * @param size bytes of one replica
 * @param minInSync the topic's {@code min.insync.replicas}
 * @param listed its replicas as the cluster lists them: unlike {@code replicas}, with those on brokers that are gone for good
 */
public record PartitionState(PartitionId id, Replicas replicas, ByteSize size, int minInSync, Replicas listed) {

    public PartitionState(PartitionId id, Replicas replicas, ByteSize size, int minInSync) {
        this(id, replicas, size, minInSync, replicas);
    }

    /** The same when some brokers are gone for good. */
    public PartitionState without(Set<BrokerId> gone) {
        return gone.isEmpty() ? this : new PartitionState(id, replicas.without(gone), size, minInSync, listed);
    }

    /** Whether the cluster still counts on a broker that is gone for good: it does until it is told other replicas. */
    public boolean listsLostBroker() {
        return listed.assigned().size() > replicas.assigned().size();
    }

    /**
     * How many in-sync replicas it must keep, with so many replicas. Where {@code min.insync.replicas} is above them, no
     * producer with acks=all was ever answered, and all of them is what can be kept (as KIP-966 counts it).
     */
    public int minInSync(int replicationFactor) {
        return Math.min(minInSync, replicationFactor);
    }

    /** Whether a reassignment runs that never ends, because it copies to a broker that is gone for good. */
    public boolean waitsForLostBroker() {
        return listed.adding().size() > replicas.adding().size();
    }
}
