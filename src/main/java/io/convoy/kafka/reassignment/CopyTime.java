package io.convoy.kafka.reassignment;

import io.convoy.kafka.model.BrokerId;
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
public record CopyTime(long across, long inside, long leaders) {

    public static CopyTime of(ReassignmentPlan plan) {
        Map<BrokerId, Long> sent = new HashMap<>();
        Map<BrokerId, Long> received = new HashMap<>();
        Map<BrokerId, Long> sentInside = new HashMap<>();
        Map<BrokerId, Long> receivedInside = new HashMap<>();
        Map<BrokerId, Long> led = new HashMap<>();
        for (PartitionTransition move : plan.open()) {
            long size = move.now().size().bytes();
            led.merge(move.leader(), 1L, Long::sum);
            List<BrokerId> first = move.receivers(ReassignmentOperation.Phase.ADD);
            first.forEach(broker -> {
                sent.merge(move.sender(), size, Long::sum);
                received.merge(broker, size, Long::sum);
            });
            move.missing().stream().filter(broker -> !first.contains(broker)).forEach(broker -> {
                sentInside.merge(move.leader(), size, Long::sum);
                receivedInside.merge(broker, size, Long::sum);
            });
        }
        return new CopyTime(
                Math.max(most(sent.values()), most(received.values())),
                Math.max(most(sentInside.values()), most(receivedInside.values())),
                most(led.values()));
    }

    private static long most(Collection<Long> bytes) {
        return bytes.stream().mapToLong(Long::longValue).max().orElse(0);
    }

    public Duration at(CopyRates rates) {
        return Duration.ofSeconds(Math.max(leaders, Math.max(across / rates.link(), inside / rates.inside())));
    }
}
