package io.convoy.engine.cassandra.nodes;

import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.engine.cassandra.model.Cql;
import io.convoy.engine.cassandra.model.Login;
import io.convoy.engine.cassandra.ring.Roles;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.DropSuperuser;
import jakarta.inject.Singleton;
import java.util.Optional;

/** Drops Convoy's own superuser. It logs in with the customer's credentials, because a role cannot drop itself. */
@Singleton
final class DropSuperuserHandler implements StatelessHandler<DropSuperuser> {

    private final CassandraConnections connections;

    DropSuperuserHandler(CassandraConnections connections) {
        this.connections = connections;
    }

    @Override
    public Outcome advance(DropSuperuser step, StepContext context) {
        return dropRole(step, context.cluster());
    }

    @NeedsNoProof("It changes only the role that the plan names.")
    Outcome dropRole(DropSuperuser step, Cluster cluster) {
        ClusterConnections clusterConnections = connections.forCluster(cluster);
        CqlNode node = clusterConnections.connectToAnyNode();
        if (Roles.read(node).find(step.role()).isEmpty()) {
            return Outcome.done("There is no role " + step.role());
        }
        Optional<Login> customerLogin = connections.logins().findCustomerLogin(cluster);
        if (customerLogin.isEmpty()) {
            return Outcome.giveUp("Only the role " + step.role() + " itself is known to Convoy for logins, and a role"
                    + " cannot drop itself. Set access.credentials in the inventory");
        }
        CqlNode customerSession = node.openSessionAs(customerLogin.get());
        try {
            customerSession.executeSchemaChange("DROP ROLE IF EXISTS " + Cql.quoteIdentifier(step.role()));
            boolean isDropped = Roles.read(customerSession).find(step.role()).isEmpty();
            clusterConnections.resetSessions();
            return isDropped
                    ? Outcome.done("The role " + step.role() + " was dropped")
                    : Outcome.retry("The role " + step.role() + " is still listed after it was dropped");
        } finally {
            customerSession.close();
        }
    }
}
