package io.convoy.kafka.twoclusters;

import io.convoy.inventory.model.Target;
import io.convoy.kafka.client.ClusterEndpointAdmin;
import io.convoy.kafka.model.BrokerFile;
import io.convoy.kafka.model.KafkaView;
import io.convoy.kafka.model.MovingNodes;
import io.convoy.kafka.model.ReadingView;
import io.convoy.kafka.model.TopicShape;
import io.convoy.plan.model.PlannedBroker;
import io.convoy.plan.model.PlannedNode;
import java.util.List;
import java.util.Optional;

/**
 * What a plan is made for: clients and topics go from one cluster to another one, which is founded for it.
 *
 * @param seen the running source; empty where nobody could look at it
 * @param shutOut why nobody could, where that takes a person to change
 */
public record TwoClusterMigration(MovingNodes nodes, Optional<Seen> seen, Optional<String> shutOut) {

    public TwoClusterMigration(MovingNodes nodes, Optional<Seen> seen) {
        this(nodes, seen, Optional.empty());
    }

    /**
     * The source at one moment.
     *
     * @param broker the configuration of its broker with the lowest id
     */
    public record Seen(KafkaView view, List<TopicShape> topics, ReadingView reading, BrokerFile broker) {

        public Seen {
            topics = List.copyOf(topics);
        }

        /** A source whose brokers' configuration was not read. */
        public Seen(KafkaView view, List<TopicShape> topics, ReadingView reading) {
            this(view, topics, reading, BrokerFile.UNSEEN);
        }
    }

    public static TwoClusterMigration of(MovingNodes nodes, ClusterEndpointAdmin source) {
        KafkaView view = source.look();
        BrokerFile broker = BrokerFile.ofFirst(source.brokerFiles(
                view.brokers().stream().map(KafkaView.LiveBroker::id).toList()));
        return new TwoClusterMigration(nodes, Optional.of(new Seen(view, source.topics(), source.reading(), broker)));
    }

    /** Returns the configuration of an old broker. */
    public BrokerFile sourceBroker() {
        return seen.map(Seen::broker).orElse(BrokerFile.UNSEEN);
    }

    public String source() {
        return nodes.source().name();
    }

    public String destination() {
        return nodes.destination().name();
    }

    /** The new brokers, numbered from 1: it is a cluster of its own. */
    public List<PlannedBroker> brokers() {
        return nodes.brokers(1);
    }

    /** The new nodes with their numbers, as they are to be provisioned. */
    public List<PlannedNode> numbered() {
        return nodes.numbered(1);
    }

    /** What the inventory asks for; empty where it leaves MirrorMaker at one process. */
    public Optional<Integer> mirrorWorkers() {
        return nodes.cluster().target().flatMap(Target::mirrorWorkers);
    }

    public List<TopicShape> topics() {
        return seen.map(Seen::topics).orElse(List.of());
    }
}
