package io.convoy.cassandra.streams;

import io.convoy.cassandra.model.OwnedRange;
import io.convoy.cassandra.model.TokenRange;

/**
 * A keyspace that is to be streamed to the new datacenter.
 *
 * @param defaultAssignment the source assignment that all keyspaces with the same replication share
 * @param bytesPerNode the keyspace's size on one source node
 */
public record KeyspaceCopy(String keyspace, UsualReads usual, long bytes) {

    /** Estimates the size of a range on each of its replicas from the range's width. */
    double bytes(int range) {
        return usual.share(range) * rows();
    }

    /** Estimates the size of a single copy of the keyspace's data. */
    double rows() {
        int nodes = usual.sides().sources().size();
        return (double) bytes * nodes / Math.max(1, Math.min(usual.ring().sourceFactor(), nodes));
    }

    /** Estimates the size of a range on each of its replicas, or returns 0 if the ring has no such range. */
    public double bytes(TokenRange range) {
        int place = usual.place(range);
        return place < 0 ? 0 : bytes(place);
    }

    OwnedRange range(int place) {
        return usual.ranges().get(place);
    }
}
