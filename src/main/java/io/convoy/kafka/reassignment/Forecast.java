package io.convoy.kafka.reassignment;

import io.convoy.base.ByteSize;
import io.convoy.kafka.placement.PartitionDemand;
import java.util.List;

/**
 * The amount of data that the rest of a reassignment copies. It excludes what clients write in the meantime; while the
 * destination leads and source replicas still follow, those writes cross the link back once per source replica.
 *
 * @param data the size of one replica of every partition that needs a copy
 * @param replicas the number of replicas to copy
 * @param minBytes the minimum that any plan must copy: each replica that the destination lacks, once
 * @param crossSiteBytes the bytes that this plan copies from the source
 * @param localBytes the bytes that this plan copies between destination brokers
 */
record Forecast(ByteSize data, int replicas, ByteSize leastBytes, ByteSize acrossLink, ByteSize insideDestination) {

    static Forecast of(List<PartitionDemand> partitions, List<PartitionTransition> courses) {
        long least = partitions.stream().mapToLong(Forecast::leastBytes).sum();
        long data = 0;
        int replicas = 0;
        long across = 0;
        long inside = 0;
        for (PartitionTransition course : courses) {
            int missing = course.missing().size();
            int overLink = course.copiesAcross();
            long size = course.now().size().bytes();
            data += missing == 0 ? 0 : size;
            replicas += missing;
            across += size * overLink;
            inside += size * (missing - overLink);
        }
        return new Forecast(
                new ByteSize(data), replicas, new ByteSize(least), new ByteSize(across), new ByteSize(inside));
    }

    /** Returns the copied bytes as a multiple of the minimum; 1 is optimal. */
    double ratioToLeast() {
        long copied = acrossLink.bytes() + insideDestination.bytes();
        return copied == 0 ? 1 : (double) copied / Math.max(1, leastBytes.bytes());
    }

    private static long leastBytes(PartitionDemand wanted) {
        long there = wanted.state().replicas().present().stream()
                .filter(wanted.kept()::contains)
                .count();
        return wanted.state().size().bytes() * (wanted.replicationFactor() - there);
    }
}
