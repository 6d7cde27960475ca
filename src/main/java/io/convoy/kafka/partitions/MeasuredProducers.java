package io.convoy.kafka.partitions;

import io.convoy.execution.latency.LatencyStore;
import io.convoy.execution.latency.LatencyStore.LatencySample;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Cluster;
import io.convoy.kafka.model.KafkaView;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;

/**
 * Reports producer latency from two sources: Convoy's canary, and the brokers' JMX metrics for all other producers,
 * which are sampled once a minute.
 */
@Singleton
final class MeasuredProducers implements ProducerLatency {

    private static final Duration STALE = Duration.ofMinutes(3);

    private final Canaries canaries;
    private final LatencyStore latencies;

    MeasuredProducers(Canaries canaries, LatencyStore latencies) {
        this.canaries = canaries;
        this.latencies = latencies;
    }

    @Override
    public Felt felt(Cluster cluster, KafkaView view) {
        return canaries.felt(cluster, view);
    }

    @Override
    public boolean hasRisen(StepContext context) {
        return latencies
                .findLatest(context.run())
                .flatMap(latest -> latencies.findFirst(context.run()).map(first -> hasRisen(first, latest, context.now())))
                .orElse(false);
    }

    /**
     * Returns whether a recent p99 latency exceeds the tolerated wait and is more than twice the first sample's.
     * Slowing the migration does not help a cluster that was already this slow.
     */
    static boolean hasRisen(LatencySample first, LatencySample latest, Instant now) {
        Duration p99 = latest.latency().p99();
        return latest.at().plus(STALE).isAfter(now)
                && p99.compareTo(MovePace.BEARABLE) > 0
                && p99.compareTo(first.latency().p99().multipliedBy(2)) > 0;
    }

    @Override
    public void rest(Cluster cluster) {
        canaries.rest(cluster);
    }
}
