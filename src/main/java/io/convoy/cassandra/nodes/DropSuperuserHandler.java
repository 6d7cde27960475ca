package io.convoy.cassandra.nodes;

import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.CqlNode;
import io.convoy.cassandra.model.Cql;
import io.convoy.cassandra.model.Login;
import io.convoy.cassandra.ring.Roles;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.plan.model.CassandraStep.DropSuperuser;
import jakarta.inject.Singleton;
import java.util.Optional;

/** Drops Convoy's own superuser. It logs in with the customer's credentials, because a role cannot drop itself. */
@Singleton
final class DropSuperuserHandler implements StatelessHandler<DropSuperuser> {

    private final CassandraConnections links;

    DropSuperuserHandler(CassandraConnections links) {
        this.links = links;
    }

    @Override
    public Class<DropSuperuser> stepType() {
        return DropSuperuser.class;
    }

    @Override
    public Outcome advance(DropSuperuser step, StepContext context) {
        ClusterConnections link = links.to(context.cluster());
        CqlNode node = link.anyCql();
        if (Roles.read(node).find(step.role()).isEmpty()) {
            return Outcome.done("There is no role " + step.role());
        }
        Optional<Login> customers = links.logins().ofInventory(context.cluster());
        if (customers.isEmpty()) {
            return Outcome.giveUp("Only the role " + step.role() + " itself is known to Convoy for logins, and a role"
                    + " cannot drop itself. Set access.credentials in the inventory");
        }
        CqlNode asCustomer = node.as(customers.get());
        try {
            asCustomer.change("DROP ROLE IF EXISTS " + Cql.name(step.role()));
            boolean gone = Roles.read(asCustomer).find(step.role()).isEmpty();
            link.logInAgain();
            return gone
                    ? Outcome.done("The role " + step.role() + " was dropped")
                    : Outcome.retry("The role " + step.role() + " is still listed after it was dropped");
        } finally {
            asCustomer.close();
        }
    }
}
