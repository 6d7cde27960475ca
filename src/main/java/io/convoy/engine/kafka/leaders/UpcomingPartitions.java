package io.convoy.engine.kafka.leaders;

import io.convoy.engine.kafka.model.BrokerConfiguration;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.reassignment.ReassignmentScheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * The partitions whose clients are sampled before their copies start. Kafka's leader rebalancing may elect a new replica as soon as it is
 * in sync, and a trial without a baseline would miss the clients that this cuts off.
 *
 * @param isNeeded whether the cluster rebalances its leaders
 */
record UpcomingPartitions(boolean isNeeded, List<PartitionId> partitions, Instant listedAt) {

    private static final int MAX_LISTED = 500;

    /** Partitions change places in their queues as they grow, and should keep their samples meanwhile. */
    private static final int MAX_KEPT = 750;

    /** A blocked reassignment stops listing partitions, and their sampling ends after this time. */
    private static final Duration LIFETIME = Duration.ofMinutes(1);

    static UpcomingPartitions begin(BrokerConfiguration broker) {
        return new UpcomingPartitions(
                broker.find("auto.leader.rebalance.enable")
                        .map(Boolean::parseBoolean)
                        .orElse(true),
                List.of(),
                Instant.EPOCH);
    }

    UpcomingPartitions update(ReassignmentScheduler scheduler, Instant now) {
        return isNeeded
                ? new UpcomingPartitions(
                        true,
                        Stream.concat(
                                        scheduler.listUpcoming(MAX_LISTED).stream(),
                                        partitions.stream().filter(scheduler::isAwaitingCopy))
                                .distinct()
                                .limit(MAX_KEPT)
                                .toList(),
                        now)
                : this;
    }

    List<PartitionId> listCurrent(Instant now) {
        return now.isBefore(listedAt.plus(LIFETIME)) ? partitions : List.of();
    }
}
