package io.convoy.kafka.clients;

import io.convoy.execution.run.ClientLatency;
import io.convoy.inventory.model.Cluster;
import io.convoy.kafka.client.KafkaConnections;
import java.util.Optional;

/** Reads the producer latency that brokers report, for tests with running brokers. */
public final class BrokerLatencyReadings {

    private BrokerLatencyReadings() {}

    public static Optional<ClientLatency> readLatency(
            Cluster cluster, KafkaConnections connections, BrokerMetricsReader metricsReader) {
        KafkaLatencyProbe probe = new KafkaLatencyProbe(connections, metricsReader);
        return probe.supportsCluster(cluster) ? probe.readLatency(cluster) : Optional.empty();
    }
}
