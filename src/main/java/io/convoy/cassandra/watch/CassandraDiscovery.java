package io.convoy.cassandra.watch;

import io.convoy.base.ByteSize;
import io.convoy.base.Refusal;
import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.CqlNode;
import io.convoy.cassandra.link.Credentials;
import io.convoy.cassandra.link.NodeRefusedException;
import io.convoy.cassandra.link.UnreachableClusterException;
import io.convoy.cassandra.link.UnreachableException;
import io.convoy.cassandra.ring.GossipView;
import io.convoy.cassandra.ring.Ring;
import io.convoy.cassandra.ring.SoftwareLook;
import io.convoy.inventory.discovery.ClusterDiscovery;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.CassandraCluster;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;

/**
 * Builds the inventory entry of a running Cassandra cluster from one CQL address. The data size is read over JMX, if
 * that is reachable.
 */
@Singleton
final class CassandraDiscovery implements ClusterDiscovery {

    private final CassandraConnections links;

    public CassandraDiscovery(CassandraConnections links) {
        this.links = links;
    }

    @Override
    public String scheme() {
        return "cassandra";
    }

    @Override
    public Cluster discover(Access access) {
        Endpoint address = access.contactPoints().get(0);
        CassandraCluster unknown = DiscoveredCluster.unknown(access);
        try (ClusterConnections link = links.once(unknown)) {
            CqlNode node = link.anyCql();
            SoftwareLook.expectCassandra(node);
            Ring ring = Ring.of(link, node);
            return DiscoveredCluster.of(ring, dataSize(link, ring), access);
        } catch (Credentials.UnreadableSecret e) {
            // The caller may be probing for secrets, so the message reveals neither the name nor its content.
            throw Refusal.invalidAt(
                    "/credentials",
                    "The server finds no usable user:password there: check convoy.secrets in its configuration");
        } catch (UnreachableClusterException | UnreachableException e) {
            throw refusal(address, String.valueOf(e.getMessage()));
        } catch (IllegalArgumentException e) {
            // Cassandra allows names that are invalid in an inventory.
            throw refusal(address, "its names are not valid in an inventory: " + e.getMessage());
        }
    }

    /**
     * Warns if JMX is unreachable. A known data size shows that a node answered; otherwise one node is contacted again
     * to find the layer that fails.
     */
    @Override
    public List<String> warnings(Cluster discovered) {
        Optional<String> address = discovered.datacenters().stream()
                .flatMap(datacenter -> datacenter.nodes(discovered.name()).stream())
                .flatMap(node -> node.address().stream())
                .findFirst();
        if (discovered.profile().dataSize().isPresent() || address.isEmpty()) {
            return List.of();
        }
        try (ClusterConnections link = links.once(discovered)) {
            link.jmx(address.get()).operationMode();
            return List.of();
        } catch (UnreachableException | NodeRefusedException e) {
            return List.of("Convoy needs JMX on every node to move this cluster. " + e.getMessage()
                    + ". Discovery takes these keys too, as in --access jmx.credentials=env:NAME.");
        }
    }

    private static Optional<ByteSize> dataSize(ClusterConnections link, Ring ring) {
        GossipView gossip = GossipView.ofAny(ring.addresses(), link);
        long bytes = ring.addresses().stream()
                .mapToLong(address -> gossip.load(address).bytes())
                .sum();
        return bytes == 0 ? Optional.empty() : Optional.of(new ByteSize(bytes));
    }

    private static Refusal refusal(Endpoint address, String why) {
        return Refusal.invalidAt("/address", "The cluster at " + address + " could not be read: " + why);
    }
}
