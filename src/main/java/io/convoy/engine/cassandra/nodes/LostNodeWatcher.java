package io.convoy.engine.cassandra.nodes;

import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.ring.LostMember;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.notes.LostNode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Tells the operator what to do about a lost node that Convoy does not remove from the ring. */
@Singleton
public final class LostNodeWatcher implements RunWatcher {

    private final CassandraConnections connections;

    LostNodeWatcher(CassandraConnections connections) {
        this.connections = connections;
    }

    @Override
    public Optional<Outcome> watch(Position position, StepContext context) {
        if (!LostNodeRemoval.hasLostMachines(position, context)) {
            return Optional.empty();
        }
        ClusterConnections cluster = connections.forCluster(context.cluster());
        return Ring.of(cluster, cluster.connectToAnyNode()).addresses().stream()
                .filter(address -> LostNode.isLostAddress(
                        context.notes(), cluster.directory().toInventoryAddress(address)))
                .filter(address -> LostMember.listIn(context.notes()).stream()
                        .noneMatch(member -> member.address().equals(address)))
                .findFirst()
                .map(address -> Outcome.NeedsOperator.of(
                        CassandraCode.LOST_NODE_IN_RING,
                        "The lost node " + cluster.directory().describeNode(address) + " is still in the ring",
                        List.of(
                                "Convoy removes a lost node only while it is down, its datacenter is to go, and a quorum of every keyspace remains. Otherwise replace it (replace_address_first_boot) and repair the replacement. Convoy then proposes an amendment (convoy amend)."),
                        Duration.ofSeconds(10)));
    }
}
