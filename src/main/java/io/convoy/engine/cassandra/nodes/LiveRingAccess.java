package io.convoy.engine.cassandra.nodes;

import io.convoy.common.base.Deletable;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.StorageService;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.ring.DatacenterDependencies;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepMemory;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Implements {@link RingAccess} with CQL and JMX. */
@Singleton
final class LiveRingAccess implements RingAccess {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration BLOCKED_POLL_INTERVAL = Duration.ofSeconds(10);

    private final CassandraConnections connections;
    private final NodeDeparture departure = new NodeDeparture();

    LiveRingAccess(CassandraConnections connections) {
        this.connections = connections;
    }

    @Override
    public String findRemainingNode(Cluster cluster, Set<String> leavingAddresses) {
        return Ring.read(connections.forCluster(cluster).connectToAnyNode()).addresses().stream()
                .filter(address -> !leavingAddresses.contains(address) && isReadable(cluster, address))
                .findFirst()
                .orElseThrow(() -> new UnreachableException("No remaining node answers, so Convoy cannot tell whether "
                        + String.join(", ", leavingAddresses) + " have left"));
    }

    private boolean isReadable(Cluster cluster, String address) {
        try {
            return !readPeers(cluster, address).isEmpty();
        } catch (UnreachableException e) {
            return false;
        }
    }

    @Override
    public List<Peer> readPeers(Cluster cluster, String address) {
        return Ring.read(connections.forCluster(cluster).cqlNode(address)).peers();
    }

    @Override
    public Set<String> readTokenOwners(Cluster cluster, String address) {
        return Set.copyOf(storageService(cluster, address).tokenToEndpoint().values());
    }

    @Override
    public List<String> readLiveNodes(Cluster cluster, String address) {
        return storageService(cluster, address).liveNodes();
    }

    @Override
    public String readClusterName(Cluster cluster, String address) {
        return Objects.toString(storageService(cluster, address).clusterName(), "");
    }

    @Override
    public String readDatacenter(Cluster cluster, String address) {
        return Objects.toString(storageService(cluster, address).datacenter(), "");
    }

    @Override
    public String readMode(Cluster cluster, String address) {
        return Objects.toString(storageService(cluster, address).operationMode(), "");
    }

    @Override
    public String readHostId(Cluster cluster, String address) {
        return Objects.toString(storageService(cluster, address).hostId(), "");
    }

    @Override
    public Outcome removeMember(StepContext context, Peer member, String remainingNode) {
        ClusterConnections clusterConnections = connections.forCluster(context.cluster());
        String dependentKeyspaces = DatacenterDependencies.describeDependentKeyspaces(
                context.cluster(), context.notes(), member.datacenter(), clusterConnections.cqlNode(remainingNode));
        if (!dependentKeyspaces.isEmpty()) {
            return new Outcome.Blocked(
                    RunCode.NODE_STILL_MEMBER,
                    "Node " + member.address() + " is still in the ring, as a member of " + member.datacenter()
                            + ", to which keyspaces are replicated: " + dependentKeyspaces
                            + ". Convoy removes and deletes it when no keyspace needs that datacenter",
                    BLOCKED_POLL_INTERVAL);
        }
        // Pass an attempt with failed=false, so that pollDeparture() reports a failed decommission instead of
        // restarting it forever.
        StepMemory<DepartureAttempt> memory =
                new StepMemory<>(Optional.of(new DepartureAttempt(member.address(), false)));
        NodeDeparture.DepartureState state = departure.pollDeparture(
                clusterConnections,
                new Deletable.RingMember(member.address(), member.datacenter()),
                true,
                memory,
                context.proof());
        return state.hasFailed()
                ? new Outcome.Blocked(
                        RunCode.NODE_STILL_MEMBER,
                        state.description() + ". Convoy deletes it after it has left the ring",
                        BLOCKED_POLL_INTERVAL)
                : Outcome.waiting("Before it is deleted, " + state.description(), POLL_INTERVAL);
    }

    private StorageService storageService(Cluster cluster, String address) {
        return connections.forCluster(cluster).storageService(address);
    }
}
