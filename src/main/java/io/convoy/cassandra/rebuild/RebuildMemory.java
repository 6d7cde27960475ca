package io.convoy.cassandra.rebuild;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.convoy.cassandra.link.NodeBackoff;
import io.convoy.cassandra.streams.StoredStreamedRanges;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The step memory of a datacenter rebuild. It is written at every poll, so it is compact: tens of KiB for the largest
 * clusters.
 *
 * @param streamed the streamed ranges in the format of older Convoy versions; only read
 * @param backoffByNode the recent call failures of each new node, by address
 * @param ranges the ranges that the new nodes have streamed
 * @param calls the calls that have started and not yet ended
 */
record RebuildMemory(
        List<LegacyStreamedRanges> streamed,
        @JsonProperty("troubles") Map<String, NodeBackoff> backoffByNode,
        Optional<StoredStreamedRanges> ranges,
        Optional<List<StoredCall>> calls) {

    static final RebuildMemory EMPTY = new RebuildMemory(List.of(), Map.of(), Optional.empty(), Optional.empty());

    /**
     * The ranges that one new node has streamed from one source node, in the format of older Convoy versions.
     *
     * @param keyspace one keyspace name, or several separated by commas
     * @param ring identifies the ranges that the keyspace had at the time
     * @param ranges the streamed ranges, encoded as a bit set
     */
    record LegacyStreamedRanges(
            String target, String hostId, String keyspace, String source, String ring, String ranges) {

        Stream<String> keyspaces() {
            return Stream.of(keyspace.split(",", -1));
        }
    }

    /**
     * The stored form of an {@link OpenRebuildCall}.
     *
     * @param reads the ranges that the call streams, encoded as numbers that the memory's {@code ranges} resolves
     * @param historyClearedAt the time, by the node's clock, at which its rebuild history was confirmed empty
     * @param received the bytes received as of the last poll
     * @param lastProgressAt the time, by Convoy's clock, at which the call last made progress
     */
    record StoredCall(
            String target,
            String keyspace,
            Map<String, String> reads,
            @JsonProperty("cleared") Instant historyClearedAt,
            long received,
            @JsonProperty("moved") Instant lastProgressAt) {}

    RebuildMemory {
        streamed = List.copyOf(streamed);
        backoffByNode = Map.copyOf(backoffByNode);
        calls = calls.map(List::copyOf);
    }

    /** Returns this memory without the recorded failures, so that a retry of the step tries every node again. */
    RebuildMemory withoutFailures() {
        return new RebuildMemory(streamed, Map.of(), ranges, calls);
    }
}
