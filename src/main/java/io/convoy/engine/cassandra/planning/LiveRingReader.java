package io.convoy.engine.cassandra.planning;

import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.engine.cassandra.connection.CredentialResolver;
import io.convoy.engine.cassandra.connection.UnreachableClusterException;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.model.Login;
import io.convoy.engine.cassandra.preflight.CassandraClusterMigration;
import io.convoy.engine.cassandra.preflight.DatacenterMigration;
import io.convoy.engine.cassandra.preflight.TargetSettings;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.ring.Roles;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.engine.cassandra.ring.TopologySource;
import io.convoy.engine.cassandra.settings.SettingKeys;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.plan.review.RingDescription;
import io.convoy.migration.plan.review.RingReader;
import io.convoy.migration.provision.CassandraSeeds;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jboss.logging.Logger;

/** Describes a running ring with the settings that the orders for new machines would have. */
@Singleton
final class LiveRingReader implements RingReader {

    private static final Logger LOG = Logger.getLogger(LiveRingReader.class);

    private final TopologySource topologySource;
    private final CassandraConnections connections;

    LiveRingReader(TopologySource topologySource, CassandraConnections connections) {
        this.topologySource = topologySource;
        this.connections = connections;
    }

    @Override
    public Optional<RingDescription> describeRing(Cluster cluster) {
        try {
            return cluster.access().flatMap(access -> describe(cluster, topologySource.observe(cluster)));
        } catch (UnreachableClusterException | CredentialResolver.UnreadableSecretException e) {
            LOG.infof("Convoy cannot read the ring of cluster %s: %s", cluster.name(), e.getMessage());
            return Optional.empty();
        }
    }

    private static Optional<RingDescription> describe(Cluster cluster, Topology topology) {
        CassandraClusterMigration clusterMigration = CassandraClusterMigration.of(cluster, Optional.of(topology));
        List<RingDescription.ReplacedDatacenter> replaced = new ArrayList<>();
        Set<String> seeds = new LinkedHashSet<>();
        for (DatacenterMigration migration : clusterMigration.replacingMigrations()) {
            if (!migration.sourceSettings().isKnown()) {
                return Optional.empty();
            }
            TargetSettings target = new TargetSettings(migration);
            Map<String, String> settings = new TreeMap<>(target.settingsToOrder());
            settings.put(SettingKeys.TOKENS, String.valueOf(target.tokensPerNode()));
            seeds.addAll(CassandraSeeds.parseHosts(settings.getOrDefault("seeds", "")));
            replaced.add(new RingDescription.ReplacedDatacenter(
                    migration.source(), migration.membersIn(migration.source()).size(), target.version(), settings));
        }
        DatacenterMigration first = clusterMigration.firstMigration();
        return Optional.of(new RingDescription(
                topology.clusterName(),
                first.existingDatacenters(),
                replaced,
                List.copyOf(seeds),
                first.sourceSettings().requiresLogin(),
                topology.configuration().tokens().contains(Long.MIN_VALUE),
                first.sourceSettings().values().entrySet().stream()
                        .anyMatch(setting -> setting.getKey().startsWith("seed_provider")
                                && setting.getValue().contains("K8SeedProvider"))));
    }

    @Override
    public Optional<String> findSuperuserProblem(Cluster cluster, String userAndPassword) {
        Login login = Login.parse(userAndPassword);
        try {
            CqlNode node = connections.forCluster(cluster).connectToAnyNode();
            if (Roles.read(node)
                    .find(login.user())
                    .filter(Roles.Role::superuser)
                    .isEmpty()) {
                return Optional.of("its user is not a superuser there");
            }
            node.openSessionAs(login).close();
            return Optional.empty();
        } catch (UnreachableException | UnreachableClusterException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public Optional<List<RingReader.Member>> readMembers(Cluster cluster) {
        try {
            List<RingReader.Member> members = Ring.of(connections.forCluster(cluster)).peers().stream()
                    .map(peer -> new RingReader.Member(peer.address(), peer.datacenter(), peer.hostId()))
                    .toList();
            // While no old node answers, a new one may, with a ring of its own.
            return Optional.of(members)
                    .filter(found -> cluster.replacedDatacenters().stream().anyMatch(old -> found.stream()
                            .anyMatch(member -> member.datacenter().equals(old.name()))));
        } catch (UnreachableException | UnreachableClusterException e) {
            LOG.debugf("Convoy cannot read the ring of cluster %s: %s", cluster.name(), e.getMessage());
            return Optional.empty();
        }
    }
}
