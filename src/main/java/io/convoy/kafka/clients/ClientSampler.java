package io.convoy.kafka.clients;

import io.convoy.inventory.model.Cluster;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.plan.model.PlannedBroker;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads a cluster's clients for the cutover step and for the check before the retirement. */
public interface ClientSampler {

    ClientSample sample(Cluster cluster, List<PlannedBroker> oldBrokers, boolean withProducers);

    Set<Integer> listLiveBrokers(Cluster cluster);

    /** Finds the topics of producers without idempotence, whose restart leaves no trace. */
    NonIdempotentWrites findNonIdempotentWrites(Cluster cluster, Instant now);

    static ClientSampler of(KafkaConnections connections, BrokerBeans beans) {
        return new ClientSampler() {
            @Override
            public ClientSample sample(Cluster cluster, List<PlannedBroker> oldBrokers, boolean withProducers) {
                LiveClients live = connections.to(cluster).through(LiveClients::new);
                return new ClientSample(
                        live.listMembers(),
                        withProducers
                                ? Optional.of(connections
                                        .to(cluster)
                                        .through(ProducerReader::new)
                                        .sample())
                                : Optional.empty(),
                        new RetiringBrokerUsage(cluster, live, beans).sample(oldBrokers));
            }

            @Override
            public Set<Integer> listLiveBrokers(Cluster cluster) {
                return Set.copyOf(connections.to(cluster).brokers().ids());
            }

            @Override
            public NonIdempotentWrites findNonIdempotentWrites(Cluster cluster, Instant now) {
                return connections
                        .to(cluster)
                        .through(ProducerReader::new)
                        .findNonIdempotentWrites(now)
                        .withoutCanaryOf(cluster);
            }
        };
    }
}
