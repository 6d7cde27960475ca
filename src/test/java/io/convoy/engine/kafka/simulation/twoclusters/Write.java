package io.convoy.engine.kafka.simulation.twoclusters;

import io.convoy.simulation.VirtualTime;
import org.apache.kafka.common.TopicPartition;

/** One acknowledged record of an application. Its copies in both clusters refer to it. */
final class Write {

    final int id;
    final TopicPartition partition;
    final String key;
    final boolean isTombstone;

    /** The producer, as the invariants name it. */
    final String writer;

    final RecordCluster cluster;

    /** Whether compaction, the owner's retention or the owner has removed it, so that no client may expect it. */
    boolean isExpired;

    boolean wasCopied;

    /** The size without compression. With it, every record fits the source. */
    int bytes;

    Write(int id, TopicPartition partition, String key, boolean isTombstone, String writer, RecordCluster cluster) {
        this.id = id;
        this.partition = partition;
        this.key = key;
        this.isTombstone = isTombstone;
        this.writer = writer;
        this.cluster = cluster;
    }

    Payload toPayload() {
        return new Payload(
                key, isTombstone ? null : "record-" + id, VirtualTime.currentTimeMillis(), Payload.UNCOMPRESSED, this);
    }

    @Override
    public String toString() {
        return "record " + id + " of " + partition + ", which " + writer + " wrote to " + cluster;
    }
}
