package io.convoy.engine.cassandra.planning;

import io.convoy.engine.cassandra.connection.CredentialResolver;
import io.convoy.engine.cassandra.connection.UnreachableClusterException;
import io.convoy.engine.cassandra.model.ClientConnection;
import io.convoy.engine.cassandra.model.NodeFeature;
import io.convoy.engine.cassandra.preflight.CassandraClusterMigration;
import io.convoy.engine.cassandra.preflight.DatacenterMigration;
import io.convoy.engine.cassandra.ring.TopologySource;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.store.AbandonedMove;
import io.convoy.migration.execution.store.AbandonedMoves;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Fact;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.FollowUpPlans;
import io.convoy.migration.plan.model.PlatformPhases;
import io.convoy.migration.plan.review.DatacenterPlanner;
import io.convoy.migration.plan.review.Planner;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Observes a Cassandra cluster once and plans the addition of its new datacenters from that snapshot.
 *
 * <p>A plan's facts are the cluster properties that it relies on; {@code readFacts} reads them again to detect a stale
 * plan. {@code PlatformPhases} supplies the steps for nodes that a platform such as Kubernetes starts and stops.
 */
@Singleton
final class AddDatacenterPlanner implements Planner, DatacenterPlanner {

    private static final Logger LOG = Logger.getLogger(AddDatacenterPlanner.class);

    private final TopologySource topologySource;
    private final AbandonedMoves abandonedMoves;
    private final AddDatacenterPlanBuilder planBuilder;

    AddDatacenterPlanner(
            TopologySource topologySource,
            AbandonedMoves abandonedMoves,
            PlanningSettings settings,
            ComparisonSettings comparisonSettings) {
        this.topologySource = topologySource;
        this.abandonedMoves = abandonedMoves;
        this.planBuilder = new AddDatacenterPlanBuilder(comparisonSettings.applyTo(settings.policy()));
    }

    @Override
    public String strategy() {
        return DatacenterMigration.STRATEGY;
    }

    @Override
    public ChangePlan createPlan(String fleet, Cluster cluster) {
        CassandraClusterMigration migration = observeCluster(cluster);
        return findAbandonedMove(migration)
                .map(move -> planBuilder.buildFollowUpPlan(fleet, migration, move))
                .orElseGet(() ->
                        planBuilder.buildPlan(fleet, migration).withFindings(warnOfLeftMachines(cluster, migration)));
    }

    /** The ring does not show the machines of a rollback that was abandoned after its decommissions. */
    private List<Finding> warnOfLeftMachines(Cluster cluster, CassandraClusterMigration migration) {
        return migration
                .firstMigration()
                .observedTopology()
                .flatMap(observed -> abandonedMoves.find(cluster.name()))
                .stream()
                .map(
                        move -> new Finding(
                                Finding.Severity.WARNING,
                                "abandoned run",
                                "Run " + move.runs().get(0) + " may have left machines that are not in the ring.",
                                "First delete the new machines that a rollback has decommissioned, because they cannot join again."))
                .toList();
    }

    @Override
    public List<Fact> readFacts(Cluster cluster) {
        CassandraClusterMigration migration = observeCluster(cluster);
        return Stream.concat(
                        planBuilder.collectFacts(migration).stream(),
                        findAbandonedMove(migration).map(move -> FollowUpPlans.toFact(move.runs())).stream())
                .toList();
    }

    @Override
    public ChangePlan createPlan(String fleet, Cluster cluster, PlatformPhases platform) {
        return planBuilder.buildPlan(fleet, observeCluster(cluster), platform);
    }

    @Override
    public List<Fact> readFacts(Cluster cluster, PlatformPhases platform) {
        return planBuilder.collectFacts(observeCluster(cluster), platform);
    }

    @Override
    public List<Fact> readFactsFor(ChangePlan plan, Cluster cluster, PlatformPhases platform) {
        CassandraClusterMigration migration = observeCluster(cluster);
        return PlanFacts.withPlannedAddresses(
                planBuilder.collectFacts(migration, platform),
                migration.firstMigration().members().toList(),
                plan);
    }

    @Override
    public Optional<List<String>> describeClients(Cluster cluster) {
        DatacenterMigration migration = observeCluster(cluster).firstMigration();
        return migration
                .observedTopology()
                .map(topology -> migration.sourceHas(NodeFeature.CLIENT_LIST)
                        ? describeClients(topology.clients())
                        : List.of("unknown, because Cassandra 3.11 does not list its clients"));
    }

    /** Returns one line for each combination of role and driver, with the addresses from which it connects. */
    static List<String> describeClients(List<ClientConnection> clients) {
        Map<String, TreeSet<String>> addressesByClient = new TreeMap<>();
        clients.forEach(client -> addressesByClient
                .computeIfAbsent(client.username() + ", " + client.driver(), clientKey -> new TreeSet<>())
                .add(client.client()));
        return addressesByClient.entrySet().stream()
                .map(clientKey -> clientKey.getKey() + ", from " + String.join(", ", clientKey.getValue()))
                .toList();
    }

    private Optional<AbandonedMove> findAbandonedMove(CassandraClusterMigration migration) {
        return migration.hasNewNodes()
                ? abandonedMoves.find(migration.firstMigration().cluster().name())
                : Optional.empty();
    }

    private CassandraClusterMigration observeCluster(Cluster cluster) {
        if (cluster.access().isEmpty()) {
            return CassandraClusterMigration.of(cluster, Optional.empty());
        }
        try {
            return CassandraClusterMigration.of(cluster, Optional.of(topologySource.observe(cluster)));
        } catch (UnreachableClusterException | CredentialResolver.UnreadableSecretException e) {
            LOG.infof(
                    "Convoy cannot observe cluster %s and plans it from the inventory alone: %s",
                    cluster.name(), e.getMessage());
            return CassandraClusterMigration.ofUnobserved(cluster, Optional.ofNullable(e.getMessage()));
        }
    }
}
