package io.convoy.engine.kafka.planning;

import io.convoy.engine.kafka.acls.AclReader;
import io.convoy.engine.kafka.clients.ClientSurvey;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.OptionalCall;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.existing.DestinationReader;
import io.convoy.engine.kafka.model.ConsumptionSnapshot;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.model.Traffic;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration.SourceState;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.SourcePart;
import java.time.Clock;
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
record PlanningSnapshotReader(
        Function<Cluster, TopicAndGroupAdmin> adminProvider,
        KafkaConnections connections,
        BiFunction<TopicAndGroupAdmin, KafkaView, Traffic> trafficReader,
        List<OptionalCall> probedCalls) {

    private static final Logger LOG = Logger.getLogger(PlanningSnapshotReader.class);

    /**
     * Creates a reader for a migration in which new brokers join the existing cluster. It uses the old and the new
     * brokers' addresses, so that it still reaches the cluster once the old brokers are gone.
     */
    static PlanningSnapshotReader forSharedCluster(KafkaConnections connections) {
        // That planner reads the traffic itself.
        return new PlanningSnapshotReader(
                connections::getTopicAdmin, connections, (admin, view) -> Traffic.UNKNOWN, List.of());
    }

    /**
     * Creates a reader for a migration to a separate cluster. It uses only the source's addresses, because the new
     * cluster may already answer at the target's addresses.
     */
    static PlanningSnapshotReader forTwoClusters(KafkaConnections connections, Clock clock) {
        return new PlanningSnapshotReader(
                cluster -> connections.getTopicAdminForSide(
                        cluster, MigrationNodes.of(cluster).source().name()),
                connections,
                (admin, view) -> admin.readTraffic(view, clock.instant()),
                List.of(OptionalCall.values()));
    }

    KafkaPlanningSnapshot readSnapshot(Cluster cluster) {
        return readWithFallback(cluster, this::readFullState);
    }

    /** Describes the cluster's clients, one line each; empty if it cannot be reached. */
    Optional<List<String>> describeClients(Cluster cluster) {
        try {
            return Optional.of(ClientSurvey.describeClients(adminProvider.apply(cluster)));
        } catch (UnreachableKafkaException e) {
            LOG.infof("Convoy cannot list the clients of cluster %s: %s", cluster.name(), e.getMessage());
            return Optional.empty();
        }
    }

    /**
     * Reads a snapshot without topic settings and consumer groups. That is enough to check whether a plan is still
     * valid, because a change to topics or groups never makes a plan outdated.
     */
    KafkaPlanningSnapshot readBrokersOnly(Cluster cluster) {
        return readWithFallback(cluster, PlanningSnapshotReader::readBrokerState);
    }

    private KafkaPlanningSnapshot readWithFallback(
            Cluster cluster, BiFunction<MigrationNodes, TopicAndGroupAdmin, KafkaPlanningSnapshot> reader) {
        MigrationNodes nodes = MigrationNodes.of(cluster);
        try {
            KafkaPlanningSnapshot snapshot = reader.apply(nodes, adminProvider.apply(cluster));
            return snapshot.withDestinationState(readDestination(snapshot.migration()));
        } catch (UnreachableKafkaException e) {
            LOG.infof(
                    "Convoy cannot observe cluster %s and plans it from the inventory alone: %s",
                    cluster.name(), e.getMessage());
            TwoClusterMigration unobserved = new TwoClusterMigration(nodes, Optional.empty(), e.describeFailure());
            return new KafkaPlanningSnapshot(unobserved, Optional.empty(), List.of());
        }
    }

    private Optional<TwoClusterMigration.DestinationState> readDestination(TwoClusterMigration migration) {
        MigrationNodes nodes = migration.nodes();
        try {
            return nodes.existingTarget().map(target -> new DestinationReader(
                            nodes,
                            connections.getTopicAdminForSide(
                                    nodes.cluster(), nodes.destination().name()))
                    .readState(migration.topics()));
        } catch (UnreachableKafkaException e) {
            LOG.infof(
                    "Convoy cannot observe the target of cluster %s: %s",
                    nodes.cluster().name(), e.getMessage());
            return Optional.empty();
        }
    }

    private static KafkaPlanningSnapshot readBrokerState(MigrationNodes nodes, TopicAndGroupAdmin admin) {
        SourceState sourceState =
                new SourceState(admin.readState(), List.of(), new ConsumptionSnapshot(Map.of(), List.of()));
        return new KafkaPlanningSnapshot(
                new TwoClusterMigration(nodes, Optional.of(sourceState)), admin.readQuorum(), List.of());
    }

    private KafkaPlanningSnapshot readFullState(MigrationNodes nodes, TopicAndGroupAdmin admin) {
        TwoClusterMigration migration =
                TwoClusterMigration.observe(nodes, admin, view -> trafficReader.apply(admin, view), probedCalls);
        List<String> listeners =
                List.copyOf(migration.sourceBroker().listeners().keySet());
        return new KafkaPlanningSnapshot(
                migration,
                admin.readQuorum(),
                listeners,
                admin.listNonConsumerGroups(),
                Optional.of(admin.withAdmin(AclReader::new).readSourceRights(SourcePart.topicsOf(nodes.cluster()))));
    }
}
