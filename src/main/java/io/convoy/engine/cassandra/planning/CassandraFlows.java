package io.convoy.engine.cassandra.planning;

import io.convoy.engine.cassandra.connection.ContactPoints;
import io.convoy.engine.cassandra.model.AddressOrder;
import io.convoy.engine.cassandra.model.NodeFeature;
import io.convoy.engine.cassandra.preflight.CassandraClusterMigration;
import io.convoy.engine.cassandra.preflight.DatacenterMigration;
import io.convoy.engine.cassandra.preflight.TargetSettings;
import io.convoy.engine.cassandra.settings.EffectiveSettings;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Endpoint;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.NetworkFlow;
import io.convoy.migration.plan.model.NetworkFlow.Group;
import io.convoy.migration.plan.model.NetworkFlow.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Derives the network connections that the move of a Cassandra cluster needs. */
final class CassandraFlows {

    private static final int DEFAULT_STORAGE_PORT = 7000;
    private static final int DEFAULT_TLS_STORAGE_PORT = 7001;

    private CassandraFlows() {}

    static ChangePlan addTo(ChangePlan plan, CassandraClusterMigration clusterMigration) {
        DatacenterMigration migration = clusterMigration.firstMigration();
        Cluster cluster = migration.cluster();
        List<Group> added = listGroups(cluster, cluster.newDatacenters()).stream()
                // Kubernetes chooses the addresses of new pods, whatever the inventory says.
                .map(group -> migration.isOperatorManaged() ? new Group(group.name(), List.of()) : group)
                .toList();
        List<Group> all = Stream.concat(listGroups(cluster, cluster.datacenters()).stream(), added.stream())
                .toList();
        List<NetworkFlow> flows = new ArrayList<>();
        for (Group from : all) {
            for (Group to : all) {
                if (added.contains(from) || added.contains(to)) {
                    listStoragePorts(migration)
                            .forEach(port -> flows.add(
                                    from.connectTo(to, port, Kind.REPLICATION, "gossip, writes and streaming")));
                }
            }
        }
        TargetSettings settings = new TargetSettings(migration);
        int oldPort = cluster.access()
                .flatMap(access -> access.contactPoints().stream().findFirst())
                .map(Endpoint::port)
                .or(settings::sourcePort)
                .orElse(ContactPoints.NATIVE_PORT);
        int newPort = settings.targetPort().orElse(oldPort);
        added.forEach(group -> flows.add(Group.CLIENTS.connectTo(group, newPort, Kind.CLIENT, "CQL")));
        for (Group group : all) {
            Optional<Access.Jmx> jmx = cluster.findJmx(added.contains(group));
            String jmxPurpose = jmx.flatMap(Access.Jmx::command)
                    .map(command -> "JMX inside the tunnel " + command + "; open the tunnel's own port instead")
                    .orElse("JMX");
            flows.add(Group.CONVOY.connectTo(
                    group, jmx.map(Access.Jmx::port).orElse(Access.Jmx.DEFAULT_PORT), Kind.MANAGEMENT, jmxPurpose));
            flows.add(Group.CONVOY.connectTo(group, added.contains(group) ? newPort : oldPort, Kind.MANAGEMENT, "CQL"));
        }
        long bytes = clusterMigration.datacenterMigrations().stream()
                .mapToLong(each -> each.volume().estimateDataSize().bytes())
                .sum();
        return new GeneralStep.JoinNetworks(flows, bytes)
                .insertInto(plan, step -> step.phase().equals(ProvisionPhase.PHASE));
    }

    /** Before Cassandra 4.0, encrypted connections have a port of their own. It is listed unless encryption is known to be off. */
    private static List<Integer> listStoragePorts(DatacenterMigration migration) {
        EffectiveSettings settings = migration.sourceSettings();
        int port = settings.find("storage_port").map(Integer::valueOf).orElse(DEFAULT_STORAGE_PORT);
        return migration.sourceHas(NodeFeature.PEER_PORTS)
                        || settings.hasValue("server_encryption_options.internode_encryption", "none")
                ? List.of(port)
                : List.of(
                        port,
                        settings.find("ssl_storage_port").map(Integer::valueOf).orElse(DEFAULT_TLS_STORAGE_PORT));
    }

    private static List<Group> listGroups(Cluster cluster, List<Datacenter> datacenters) {
        return datacenters.stream()
                .sorted(Comparator.comparing(Datacenter::name))
                .map(datacenter -> new Group(
                        datacenter.name(),
                        datacenter.nodes(cluster.name()).stream()
                                .flatMap(node -> node.address().stream())
                                .sorted(AddressOrder.BY_NUMBER)
                                .toList()))
                .toList();
    }
}
