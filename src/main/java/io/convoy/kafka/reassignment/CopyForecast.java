package io.convoy.kafka.reassignment;

import io.convoy.base.ByteSize;
import io.convoy.kafka.placement.PartitionDemand;
import java.util.List;

/**
 * The amount of data that the rest of a reassignment copies.
 *
 * <p>It excludes the replication of records that clients write in the meantime, including that from a new leader back
 * to the replicas that remain on source brokers.
 *
 * @param data the total size of the partitions that need a copy, counting one replica each
 * @param replicas the number of replicas to copy
 * @param minBytes the minimum that any plan must copy, which is one copy of each replica that the destination lacks
 * @param crossSiteBytes the bytes that this plan copies from the source
 * @param localBytes the bytes that this plan copies between destination brokers
 */
record CopyForecast(ByteSize data, int replicas, ByteSize minBytes, ByteSize crossSiteBytes, ByteSize localBytes) {

    static CopyForecast of(List<PartitionDemand> partitions, List<PartitionTransition> transitions) {
        long minimum =
                partitions.stream().mapToLong(CopyForecast::minBytesToCopy).sum();
        long data = 0;
        int replicas = 0;
        long crossSite = 0;
        long local = 0;
        for (PartitionTransition transition : transitions) {
            int missingReplicas = transition.missingReplicas().size();
            int crossSiteCopies = transition.crossSiteCopyCount();
            long size = transition.current().size().bytes();
            data += missingReplicas == 0 ? 0 : size;
            replicas += missingReplicas;
            crossSite += size * crossSiteCopies;
            local += size * (missingReplicas - crossSiteCopies);
        }
        return new CopyForecast(
                new ByteSize(data), replicas, new ByteSize(minimum), new ByteSize(crossSite), new ByteSize(local));
    }

    /**
     * Returns the bytes that this plan copies as a multiple of {@code minBytes}, the least that any plan must copy; 1
     * is optimal.
     */
    double ratioToMinimum() {
        long copied = crossSiteBytes.bytes() + localBytes.bytes();
        return copied == 0 ? 1 : (double) copied / Math.max(1, minBytes.bytes());
    }

    private static long minBytesToCopy(PartitionDemand demand) {
        long existingReplicas = demand.state().replicas().existing().stream()
                .filter(demand.keptBrokers()::contains)
                .count();
        return demand.state().size().bytes() * (demand.replicationFactor() - existingReplicas);
    }
}
