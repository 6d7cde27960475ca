package io.convoy.engine.kafka.connection;

import io.convoy.engine.kafka.model.BrokerId;
import java.time.Duration;
import java.util.List;

/** How long a cluster keeps the offsets of an idle group. */
public final class OffsetsRetention {
    public static final String KEY = "offsets.retention.minutes";
    public static final long DEFAULT_MINUTES = Duration.ofDays(7).toMinutes();

    private OffsetsRetention() {}

    /** Kafka's default is assumed if a managed service, or a lack of rights, hides the setting. */
    public static long readMinutes(TopicAndGroupAdmin cluster) {
        List<BrokerId> brokers = cluster.readLiveBrokers().ids().stream()
                .limit(1)
                .map(BrokerId::new)
                .toList();
        try {
            return cluster.readBrokerConfigs(brokers).values().stream()
                    .map(broker -> broker.runtime().effective().getOrDefault(KEY, ""))
                    .filter(value -> !value.isEmpty())
                    .mapToLong(Long::parseLong)
                    .min()
                    .orElse(DEFAULT_MINUTES);
        } catch (UnreachableKafkaException e) {
            if (e.isRefusalOfCall()) {
                return DEFAULT_MINUTES;
            }
            throw e;
        }
    }
}
