package io.convoy.engine.cassandra.nodes;

import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.model.Cql;
import io.convoy.engine.cassandra.model.Login;
import io.convoy.engine.cassandra.ring.Roles;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.CassandraStep.EnsureSuperuser;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Creates Convoy's own superuser and verifies that it can log in. */
@Singleton
final class EnsureSuperuserHandler implements StepHandler<EnsureSuperuser, EnsureSuperuserHandler.PasswordSet> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** Records, between polls, when this step set the password of Convoy's superuser role. */
    record PasswordSet(Instant at) {}

    private final CassandraConnections connections;

    EnsureSuperuserHandler(CassandraConnections connections) {
        this.connections = connections;
    }

    @Override
    @NeedsNoProof("It changes only the role that the plan names.")
    public Outcome advance(EnsureSuperuser step, StepContext context, StepMemory<PasswordSet> memory) {
        Optional<String> password = connections.logins().credentials().findSecret(step.password());
        if (password.isEmpty()) {
            return Outcome.giveUp("The password of the role " + step.role() + " is missing: set " + step.password());
        }
        Login login = new Login(step.role(), password.get());
        ClusterConnections clusterConnections = connections.forCluster(context.cluster());
        CqlNode node = clusterConnections.connectToAnyNode();
        Optional<Roles.Role> role = Roles.read(node).find(step.role());
        boolean isSuperuserWithLogin = role.filter(existingRole -> existingRole.superuser() && existingRole.canLogin())
                .isPresent();
        if (isSuperuserWithLogin && canLogIn(login, node)) {
            clusterConnections.resetSessions();
            return Outcome.done("The role " + step.role() + " is a superuser and has logged in to " + node.endpoint());
        }
        // The previous poll set the password of Convoy's role, but logging in with it fails. Wait for a retry of the
        // step before setting it again: Cassandra 5.0 allows only one password change every five seconds, and refuses
        // this ALTER ROLE from the role itself because it sets the SUPERUSER flag.
        if (isSuperuserWithLogin && memory.get().isPresent()) {
            memory.clear();
            return Outcome.retry("The role " + step.role() + " is there, but " + node.endpoint()
                    + " refuses its login. Convoy will set its" + " password again");
        }
        String verb = role.isPresent() ? "ALTER" : "CREATE";
        node.executeSchemaChange(verb + " ROLE " + Cql.quoteIdentifier(login.user()) + " WITH PASSWORD = "
                + Cql.quoteString(login.password()) + " AND SUPERUSER = true AND LOGIN = true");
        memory.set(new PasswordSet(context.now()));
        return Outcome.waiting(
                "The role " + step.role() + " was created. Next, Convoy checks that it can log in", POLL_INTERVAL);
    }

    private static boolean canLogIn(Login login, CqlNode node) {
        try {
            node.openSessionAs(login).close();
            return true;
        } catch (UnreachableException e) {
            return false;
        }
    }
}
