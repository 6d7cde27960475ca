package io.convoy.kafka.partitions;

import io.convoy.base.ClusterName;
import io.convoy.inventory.model.Cluster;
import io.convoy.kafka.client.KafkaConnection;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.model.KafkaView;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.inject.Typed;
import jakarta.inject.Singleton;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Manages Convoy's canary producers: one for each migrating cluster that names a canary topic. A canary starts when its
 * latency is first read.
 */
@Singleton
@Typed(Canaries.class)
public final class Canaries implements ProducerLatency {

    private final KafkaConnections links;
    private final Map<ClusterName, Canary> living = new ConcurrentHashMap<>();

    public Canaries(KafkaConnections links) {
        this.links = links;
    }

    @Override
    public Felt felt(Cluster cluster, KafkaView view) {
        living.values().removeIf(Canary::isOver);
        Optional<String> topic = cluster.target().flatMap(target -> target.canaryTopic());
        if (topic.isPresent() && !view.hasTopic(topic.get())) {
            // Stop the canary, because its metadata requests would create the topic on brokers that create topics
            // automatically.
            rest(cluster);
            return Felt.silent("there is no topic " + topic.get());
        }
        return topic.map(name -> canary(cluster, new Canary.Perch(KafkaConnection.to(cluster), name))
                        .felt())
                .orElse(Felt.NOTHING);
    }

    private Canary canary(Cluster cluster, Canary.Perch perch) {
        return living.compute(cluster.name(), (name, known) -> {
            if (known != null && !known.isOver() && known.perch().equals(perch)) {
                return known;
            }
            if (known != null) {
                known.close();
            }
            return new Canary(perch, links.producer(perch.way()));
        });
    }

    @Override
    public void rest(Cluster cluster) {
        Optional.ofNullable(living.remove(cluster.name())).ifPresent(Canary::close);
    }

    @PreDestroy
    public void close() {
        living.values().forEach(Canary::close);
    }
}
