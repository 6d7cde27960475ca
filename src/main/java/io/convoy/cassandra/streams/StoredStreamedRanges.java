package io.convoy.cassandra.streams;

import java.util.Map;

/**
 * The stored form of {@link StreamedRanges}, which is compact enough to be written at every poll.
 *
 * @param keyspaces for each keyspace, the fingerprint of the source assignment to which the stored indexes refer
 * @param nodes the ranges of each new node, by address
 */
public record StoredStreamedRanges(Map<String, String> keyspaces, Map<String, StoredNodeRanges> nodes) {

    /**
     * The ranges that one new node has streamed.
     *
     * @param complete the encoded indexes, in name order, of the keyspaces for which the node has made exactly its
     *     default reads
     * @param reads the reads of the other keyspaces, by keyspace, as {@link RangeReadSet} encodes them
     */
    public record StoredNodeRanges(String hostId, String complete, Map<String, Map<String, String>> reads) {}
}
