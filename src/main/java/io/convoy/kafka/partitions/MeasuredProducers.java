package io.convoy.kafka.partitions;

import io.convoy.execution.latency.Latencies;
import io.convoy.execution.latency.Latencies.Sample;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Cluster;
import io.convoy.kafka.model.KafkaView;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;

/** What Convoy's canary feels, and what the brokers' JMX says of all other producers, of which there is a sample each minute. */
@Singleton
final class MeasuredProducers implements ProducerLatency {

    private static final Duration STALE = Duration.ofMinutes(3);

    private final Canaries canaries;
    private final Latencies latencies;

    MeasuredProducers(Canaries canaries, Latencies latencies) {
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
                .latest(context.run())
                .flatMap(latest -> latencies.first(context.run()).map(first -> hasRisen(first, latest, context.now())))
                .orElse(false);
    }

    /** A cluster that was as slow before is not helped by a slower move. */
    static boolean hasRisen(Sample first, Sample latest, Instant now) {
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
