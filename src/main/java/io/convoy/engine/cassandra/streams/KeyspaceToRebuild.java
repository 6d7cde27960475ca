package io.convoy.engine.cassandra.streams;

import io.convoy.engine.cassandra.model.OwnedRange;
import io.convoy.engine.cassandra.model.TokenRange;

/**
 * A keyspace that is to be streamed to the new datacenter.
 *
 * @param defaultAssignment the source nodes from which each new node streams each range while all sources are up;
 *     shared by all keyspaces with the same replication
 * @param bytesPerNode the keyspace's size on an average source node
 */
public record KeyspaceToRebuild(String keyspace, DefaultSourceAssignment defaultAssignment, long bytesPerNode) {

    /** Estimates the size of a range on each of its replicas from the range's width. */
    double estimateRangeBytes(int rangeIndex) {
        return defaultAssignment.shareOf(rangeIndex) * unreplicatedBytes();
    }

    /** Estimates the size of a single copy of the keyspace's data. */
    double unreplicatedBytes() {
        int sourceCount = defaultAssignment.rebuildNodes().sources().size();
        return (double) bytesPerNode
                * sourceCount
                / Math.max(1, Math.min(defaultAssignment.ring().sourceFactor(), sourceCount));
    }

    /** Estimates the size of a range on each of its replicas, or returns 0 if the ring has no such range. */
    public double estimateRangeBytes(TokenRange range) {
        int rangeIndex = defaultAssignment.indexOf(range);
        return rangeIndex < 0 ? 0 : estimateRangeBytes(rangeIndex);
    }

    OwnedRange rangeAt(int rangeIndex) {
        return defaultAssignment.ranges().get(rangeIndex);
    }
}
