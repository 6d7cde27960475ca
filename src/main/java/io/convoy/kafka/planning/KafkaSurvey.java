package io.convoy.kafka.planning;

import io.convoy.inventory.model.Cluster;
import io.convoy.kafka.acls.AclReader;
import io.convoy.kafka.client.ClusterEndpointAdmin;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.client.UnreachableKafkaException;
import io.convoy.kafka.clients.ClientSurvey;
import io.convoy.kafka.model.MovingNodes;
import io.convoy.kafka.model.ReadingView;
import io.convoy.kafka.twoclusters.TwoClusterMigration;
import io.convoy.kafka.twoclusters.TwoClusterMigration.Seen;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jboss.logging.Logger;

/**
 * Reads a cluster's state once before its migration is planned. An unreachable cluster is planned from the inventory
 * alone.
 *
 * @param adminProvider returns the admin client for a cluster, and so determines which addresses are used
 */
record KafkaSurvey(Function<Cluster, ClusterEndpointAdmin> source) {

    private static final Logger LOG = Logger.getLogger(KafkaSurvey.class);

    /**
     * Creates a reader that uses the old and the new addresses, so that the new brokers answer once the old ones are
     * gone.
     */
    static KafkaSurvey ofOneCluster(KafkaConnections links) {
        return new KafkaSurvey(links::whole);
    }

    /**
     * Creates a reader that uses only the source's addresses, because a different cluster may answer at the new ones.
     */
    static KafkaSurvey ofTwoClusters(KafkaConnections links) {
        return new KafkaSurvey(
                cluster -> links.side(cluster, MovingNodes.of(cluster).source().name()));
    }

    KafkaSnapshot look(Cluster cluster) {
        return look(cluster, KafkaSurvey::whole);
    }

    /** Describes the cluster's clients, one line each; empty if it cannot be reached. */
    Optional<List<String>> describeClients(Cluster cluster) {
        try {
            return Optional.of(ClientSurvey.describeClients(source.apply(cluster)));
        } catch (UnreachableKafkaException e) {
            LOG.infof("Convoy cannot list the clients of cluster %s: %s", cluster.name(), e.getMessage());
            return Optional.empty();
        }
    }

    /** Reads a snapshot without topic settings and consumer groups. No fact of a plan depends on them. */
    KafkaSnapshot glance(Cluster cluster) {
        return look(cluster, KafkaSurvey::brokers);
    }

    private KafkaSnapshot look(Cluster cluster, BiFunction<MovingNodes, ClusterEndpointAdmin, KafkaSnapshot> eyes) {
        MovingNodes nodes = MovingNodes.of(cluster);
        try {
            return eyes.apply(nodes, source.apply(cluster));
        } catch (UnreachableKafkaException e) {
            LOG.infof(
                    "Convoy cannot observe cluster %s and plans it from the inventory alone: %s",
                    cluster.name(), e.getMessage());
            TwoClusterMigration unseen = new TwoClusterMigration(nodes, Optional.empty(), e.why());
            return new KafkaSnapshot(unseen, Optional.empty(), List.of());
        }
    }

    private static KafkaSnapshot brokers(MovingNodes nodes, ClusterEndpointAdmin source) {
        Seen seen = new Seen(source.look(), List.of(), new ReadingView(Map.of(), List.of()));
        return new KafkaSnapshot(new TwoClusterMigration(nodes, Optional.of(seen)), source.quorum(), List.of());
    }

    private static KafkaSnapshot whole(MovingNodes nodes, ClusterEndpointAdmin source) {
        TwoClusterMigration move = TwoClusterMigration.of(nodes, source);
        List<String> listeners = List.copyOf(move.sourceBroker().listeners().keySet());
        return new KafkaSnapshot(
                move,
                source.quorum(),
                listeners,
                source.otherGroups(),
                Optional.of(source.through(AclReader::new).readRights()));
    }
}
