package io.convoy.kafka.clients;

import io.convoy.execution.run.ClientLatency;
import io.convoy.inventory.model.Cluster;
import io.convoy.kafka.client.KafkaConnections;
import java.util.Optional;

/** Reads the producer latency that brokers report, for tests with running brokers. */
public final class ProducerWaits {

    private ProducerWaits() {}

    public static Optional<ClientLatency> of(Cluster cluster, KafkaConnections links, BrokerMetricsReader beans) {
        KafkaLatencyProbe probe = new KafkaLatencyProbe(links, beans);
        return probe.supportsCluster(cluster) ? probe.readLatency(cluster) : Optional.empty();
    }
}
