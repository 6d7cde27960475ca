package io.convoy.engine.kafka.simulation;

import io.convoy.simulation.VirtualTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Copies new replicas on virtual time. The copies that a broker sends share its bandwidth equally, and so do those that
 * it receives. Throttled copies share the throttle instead. A copy must also fetch what clients write meanwhile.
 */
final class VirtualReplication {

    /** The rate of unthrottled copies. It is the one that plans assume. */
    private static final double BYTES_PER_SECOND = 50 << 20;

    private static final long STEP_MILLIS = 1_000;

    final Set<VirtualPartition> reassigned = new LinkedHashSet<>();

    /** All bytes that new replicas have fetched until they were in sync. */
    double copiedBytes;

    private final VirtualKafka kafka;
    private long advancedToMillis = VirtualTime.currentTimeMillis();

    private record Channel(int broker, String role, boolean isThrottled, double bytesPerSecond) {}

    private record Copy(VirtualPartition partition, Channel sender, Channel receiver) {

        long countSecondsAt(double rate) {
            double gain = rate - partition.bytesPerSecond;
            return gain > 0
                    ? Math.max(1, (long) Math.ceil(partition.missingBytes.getOrDefault(receiver.broker(), 0.0) / gain))
                    : Long.MAX_VALUE;
        }
    }

    VirtualReplication(VirtualKafka kafka) {
        this.kafka = kafka;
    }

    /** Brings the copies up to the present. It must be called before anything reads or changes them. */
    void advance() {
        long now = VirtualTime.currentTimeMillis();
        while (now - advancedToMillis >= STEP_MILLIS) {
            reassigned.removeIf(partition -> !partition.isBeingReassigned() && partition.missingBytes.isEmpty());
            Map<Copy, Double> rates = computeRates();
            // The rates stay the same until a copy ends.
            long seconds = Math.min((now - advancedToMillis) / STEP_MILLIS, countSecondsToFirstEnd(rates));
            rates.forEach(
                    (copy, rate) -> fetch(copy.partition(), copy.receiver().broker(), rate, seconds));
            advancedToMillis = rates.isEmpty() ? now : advancedToMillis + seconds * STEP_MILLIS;
        }
    }

    Optional<Instant> findNextCompletion() {
        long seconds = countSecondsToFirstEnd(computeRates());
        return seconds == Long.MAX_VALUE
                ? Optional.empty()
                : Optional.of(Instant.ofEpochMilli(advancedToMillis).plusSeconds(seconds));
    }

    private static long countSecondsToFirstEnd(Map<Copy, Double> rates) {
        return rates.entrySet().stream()
                .mapToLong(rate -> rate.getKey().countSecondsAt(rate.getValue()))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns the bytes a second of each copy that can advance. */
    private Map<Copy, Double> computeRates() {
        List<Copy> copies = new ArrayList<>();
        Map<Channel, Integer> users = new HashMap<>();
        for (VirtualPartition partition : reassigned) {
            partition.missingBytes.keySet().stream()
                    .filter(partition::canFetch)
                    .forEach(follower -> copies.add(new Copy(
                            partition,
                            findChannel(partition, partition.leader, "leader"),
                            findChannel(partition, follower, "follower"))));
        }
        for (Copy copy : copies) {
            users.merge(copy.sender(), 1, Integer::sum);
            users.merge(copy.receiver(), 1, Integer::sum);
        }
        Map<Copy, Double> rates = new LinkedHashMap<>();
        for (Copy copy : copies) {
            rates.put(
                    copy,
                    Math.min(
                            copy.sender().bytesPerSecond() / users.getOrDefault(copy.sender(), 1),
                            copy.receiver().bytesPerSecond() / users.getOrDefault(copy.receiver(), 1)));
        }
        return rates;
    }

    private void fetch(VirtualPartition partition, int follower, double rate, long seconds) {
        double bytes = rate * seconds;
        double missing =
                partition.missingBytes.getOrDefault(follower, 0.0) + (double) partition.bytesPerSecond * seconds;
        copiedBytes += Math.min(missing, bytes);
        if (missing > bytes) {
            partition.missingBytes.replace(follower, missing - bytes);
        } else {
            partition.missingBytes.remove(follower);
            partition.joinInSync(follower);
        }
    }

    private Channel findChannel(VirtualPartition partition, int broker, String role) {
        String replicas = kafka.getSettings(ConfigResource.Type.TOPIC, partition.id.topic())
                .getOrDefault(role + ".replication.throttled.replicas", "");
        String rate = kafka.getSettings(ConfigResource.Type.BROKER, broker).get(role + ".replication.throttled.rate");
        return rate != null && ("," + replicas + ",").contains("," + partition.id.partition() + ":" + broker + ",")
                ? new Channel(broker, role, true, Long.parseLong(rate))
                : new Channel(broker, role, false, BYTES_PER_SECOND);
    }
}
