package io.convoy.kafka.clients;

import io.convoy.execution.run.ClientLatency;
import io.convoy.execution.run.LatencyProbe;
import io.convoy.inventory.model.Access.Jmx;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ClusterKind;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.client.UnreachableKafkaException;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Reads the produce latency from the brokers' JMX, if the inventory has JMX settings. Brokers that do not respond are
 * ignored.
 */
@Singleton
final class KafkaLatencyProbe implements LatencyProbe {

    private static final Logger LOG = Logger.getLogger(KafkaLatencyProbe.class);

    private final KafkaConnections links;
    private final BrokerBeans beans;

    KafkaLatencyProbe(KafkaConnections links, BrokerBeans beans) {
        this.links = links;
        this.beans = beans;
    }

    @Override
    public boolean supportsCluster(Cluster cluster) {
        return cluster.kind() == ClusterKind.KAFKA && jmx(cluster).isPresent();
    }

    private static Optional<Jmx> jmx(Cluster cluster) {
        return cluster.access().flatMap(RetiringBrokerUsage::jmx);
    }

    @Override
    public Optional<ClientLatency> readLatency(Cluster cluster) {
        LiveClients live = links.to(cluster).through(LiveClients::new);
        return jmx(cluster)
                .flatMap(jmx -> ClientLatency.aggregate(live.brokers().values().parallelStream()
                        .flatMap(address -> latency(address, jmx))
                        .toList()));
    }

    private Stream<ClientLatency> latency(String address, Jmx jmx) {
        try {
            return Stream.of(beans.latency(address, jmx));
        } catch (UnreachableKafkaException e) {
            LOG.debugf(e, "The produce latency of the broker at %s cannot be read", address);
            return Stream.empty();
        }
    }
}
