package io.convoy.engine.kafka.reassignment;

import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.migration.plan.model.DataWork;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The work of the busiest brokers in a reassignment, which gives a lower bound for its duration. Copies from the
 * source, copies within the destination and leader elections run concurrently.
 *
 * @param crossSiteBytes the most bytes that any broker sends or receives between source and destination
 * @param localBytes the most bytes that any broker sends or receives within the destination
 * @param leaderChanges the most leaders that any broker takes over; one per second is assumed
 */
public record CopyWorkload(long crossSiteBytes, long localBytes, long leaderChanges) {

    public static CopyWorkload of(ReassignmentPlan plan) {
        Map<BrokerId, Long> sent = new HashMap<>();
        Map<BrokerId, Long> received = new HashMap<>();
        Map<BrokerId, Long> sentLocally = new HashMap<>();
        Map<BrokerId, Long> receivedLocally = new HashMap<>();
        Map<BrokerId, Long> leadersByBroker = new HashMap<>();
        for (PartitionTransition transition : plan.pending()) {
            long size = transition.current().size().bytes();
            leadersByBroker.merge(transition.targetLeader(), 1L, Long::sum);
            List<BrokerId> crossSiteReceivers = transition.receiversIn(ReassignmentOperation.Phase.ADD);
            crossSiteReceivers.forEach(broker -> {
                sent.merge(transition.sender(), size, Long::sum);
                received.merge(broker, size, Long::sum);
            });
            transition.missingReplicas().stream()
                    .filter(broker -> !crossSiteReceivers.contains(broker))
                    .forEach(broker -> {
                        sentLocally.merge(transition.targetLeader(), size, Long::sum);
                        receivedLocally.merge(broker, size, Long::sum);
                    });
        }
        return new CopyWorkload(
                Math.max(maxOf(sent.values()), maxOf(received.values())),
                Math.max(maxOf(sentLocally.values()), maxOf(receivedLocally.values())),
                maxOf(leadersByBroker.values()));
    }

    private static long maxOf(Collection<Long> values) {
        return values.stream().mapToLong(Long::longValue).max().orElse(0);
    }

    public Duration durationAt(CopyRates rates) {
        return Duration.ofSeconds(Math.max(leaderChanges, computeCopySeconds(rates)));
    }

    /**
     * Estimates the real duration. Copying takes a quarter longer than its lower bound, because brokers wait for free
     * peers, for the next poll and for restarts. The elections come on top, because small partitions move last.
     */
    public Duration estimateAt(CopyRates rates) {
        return Duration.ofSeconds(DataWork.REASSIGNMENT.addOverhead(computeCopySeconds(rates)) + leaderChanges);
    }

    private long computeCopySeconds(CopyRates rates) {
        return Math.max(crossSiteBytes / rates.crossSiteRate(), localBytes / rates.localRate());
    }
}
