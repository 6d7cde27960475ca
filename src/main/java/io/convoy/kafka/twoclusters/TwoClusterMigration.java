package io.convoy.kafka.twoclusters;

import io.convoy.inventory.model.MigrationTarget;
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
 * The inputs for planning a migration in which topics and clients move to a newly created cluster.
 *
 * @param sourceState the state of the running source; empty if it could not be read
 * @param accessFailure the reason why it could not be read, if an operator has to fix it
 */
public record TwoClusterMigration(MovingNodes nodes, Optional<Seen> seen, Optional<String> shutOut) {

    public TwoClusterMigration(MovingNodes nodes, Optional<Seen> seen) {
        this(nodes, seen, Optional.empty());
    }

    /**
     * A snapshot of the source cluster.
     *
     * @param brokerConfiguration the configuration of the broker with the lowest id
     */
    public record Seen(KafkaView view, List<TopicShape> topics, ReadingView reading, BrokerFile broker) {

        public Seen {
            topics = List.copyOf(topics);
        }

        /** Creates a snapshot without the broker configuration. */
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

    /** Returns the new brokers. Their ids start at 1, because they form a separate cluster. */
    public List<PlannedBroker> brokers() {
        return nodes.brokers(1);
    }

    /** Returns the new nodes with their ids, ready to be provisioned. */
    public List<PlannedNode> numbered() {
        return nodes.numbered(1);
    }

    /** Returns the number of MirrorMaker workers that the inventory requests; empty means one worker. */
    public Optional<Integer> mirrorWorkers() {
        return nodes.cluster().target().flatMap(MigrationTarget::mirrorWorkers);
    }

    public List<TopicShape> topics() {
        return seen.map(Seen::topics).orElse(List.of());
    }
}
