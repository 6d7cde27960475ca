package io.convoy.cassandra.nodes;

import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.CqlNode;
import io.convoy.cassandra.link.UnreachableException;
import io.convoy.cassandra.model.Cql;
import io.convoy.cassandra.model.Login;
import io.convoy.cassandra.ring.Roles;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepHandler;
import io.convoy.execution.run.StepMemory;
import io.convoy.plan.model.CassandraStep.EnsureSuperuser;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Creates Convoy's own superuser and verifies that it can log in. */
@Singleton
final class EnsureSuperuserHandler implements StepHandler<EnsureSuperuser, EnsureSuperuserHandler.Made> {

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

    /** The step memory that records when the role's password was set. */
    record Made(Instant at) {}

    private final CassandraConnections links;

    EnsureSuperuserHandler(CassandraConnections links) {
        this.links = links;
    }

    @Override
    public Class<EnsureSuperuser> stepType() {
        return EnsureSuperuser.class;
    }

    @Override
    public Class<Made> memoryType() {
        return Made.class;
    }

    @Override
    public Outcome advance(EnsureSuperuser step, StepContext context, StepMemory<Made> memory) {
        Optional<String> password = links.logins().credentials().find(step.password());
        if (password.isEmpty()) {
            return Outcome.giveUp("The password of the role " + step.role() + " is missing: set " + step.password());
        }
        Login login = new Login(step.role(), password.get());
        ClusterConnections link = links.to(context.cluster());
        CqlNode node = link.anyCql();
        Optional<Roles.Role> role = Roles.read(node).find(step.role());
        boolean ready = role.filter(found -> found.superuser() && found.login()).isPresent();
        if (ready && canLogIn(login, node)) {
            link.logInAgain();
            return Outcome.done("The role " + step.role() + " is a superuser and has logged in to " + node.endpoint());
        }
        // The ALTER is not repeated at once: a role may not change its own SUPERUSER flag, and 5.0 allows only one
        // password change every five seconds.
        if (ready && memory.get().isPresent()) {
            memory.clear();
            return Outcome.retry("The role " + step.role() + " is there, but " + node.endpoint()
                    + " refuses its login. Convoy will set its" + " password again");
        }
        String verb = role.isPresent() ? "ALTER" : "CREATE";
        node.change(verb + " ROLE " + Cql.name(login.user()) + " WITH PASSWORD = " + Cql.text(login.password())
                + " AND SUPERUSER = true AND LOGIN = true");
        memory.set(new Made(context.now()));
        return Outcome.waiting(
                "The role " + step.role() + " was created. Next, Convoy checks that it can log in", LOOK_AGAIN);
    }

    private static boolean canLogIn(Login login, CqlNode node) {
        try {
            node.as(login).close();
            return true;
        } catch (UnreachableException e) {
            return false;
        }
    }
}
