package io.convoy.cassandra.planning;

import io.convoy.cassandra.link.Credentials;
import io.convoy.cassandra.link.UnreachableClusterException;
import io.convoy.cassandra.model.ClientConnection;
import io.convoy.cassandra.preflight.ClusterMigration;
import io.convoy.cassandra.preflight.DatacenterMigration;
import io.convoy.cassandra.ring.Topology;
import io.convoy.cassandra.ring.TopologySource;
import io.convoy.inventory.model.Cluster;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.Fact;
import io.convoy.plan.model.PlatformPhases;
import io.convoy.plan.review.DatacenterPlanner;
import io.convoy.plan.review.Planner;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jboss.logging.Logger;

/** Observes a Cassandra cluster once and plans the addition of its new datacenters from that snapshot. */
@Singleton
final class AddDatacenterPlanner implements Planner, DatacenterPlanner {

    private static final Logger LOG = Logger.getLogger(AddDatacenterPlanner.class);

    private final TopologySource source;
    private final AddDatacenterPlan plan;

    AddDatacenterPlanner(TopologySource source, PlanningSettings settings, ComparisonSettings comparison) {
        this.source = source;
        this.plan = new AddDatacenterPlan(comparison.added(settings.policy()));
    }

    @Override
    public String strategy() {
        return DatacenterMigration.STRATEGY;
    }

    @Override
    public ChangePlan plan(String fleet, Cluster cluster) {
        return plan.of(fleet, look(cluster));
    }

    @Override
    public List<Fact> facts(Cluster cluster) {
        return plan.facts(look(cluster));
    }

    @Override
    public ChangePlan plan(String fleet, Cluster cluster, PlatformPhases platform) {
        return plan.of(fleet, look(cluster), platform);
    }

    @Override
    public List<Fact> facts(Cluster cluster, PlatformPhases platform) {
        return plan.facts(look(cluster), platform);
    }

    @Override
    public Optional<List<String>> clients(Cluster cluster) {
        return look(cluster).first().observed().map(Topology::clients).map(AddDatacenterPlanner::told);
    }

    /** Returns one line for each combination of role and driver, with the addresses from which it connects. */
    private static List<String> told(List<ClientConnection> clients) {
        Map<String, TreeSet<String>> addresses = new TreeMap<>();
        clients.forEach(client -> addresses
                .computeIfAbsent(client.username() + ", " + client.driver(), who -> new TreeSet<>())
                .add(client.client()));
        return addresses.entrySet().stream()
                .map(who -> who.getKey() + ", from " + String.join(", ", who.getValue()))
                .toList();
    }

    private ClusterMigration look(Cluster cluster) {
        if (cluster.access().isEmpty()) {
            return ClusterMigration.of(cluster, Optional.empty());
        }
        try {
            return ClusterMigration.of(cluster, Optional.of(source.observe(cluster)));
        } catch (UnreachableClusterException | Credentials.UnreadableSecret e) {
            LOG.infof(
                    "Convoy cannot observe cluster %s and plans it from the inventory alone: %s",
                    cluster.name(), e.getMessage());
            return ClusterMigration.unobserved(cluster, Optional.ofNullable(e.getMessage()));
        }
    }
}
