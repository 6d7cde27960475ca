package io.convoy.cassandra.planning;

import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.CassandraSettings;
import io.convoy.cassandra.link.Credentials;
import io.convoy.cassandra.link.Logins;
import io.convoy.cassandra.link.Platforms;
import io.convoy.cassandra.preflight.PlanningPolicy;
import io.convoy.cassandra.preflight.PreflightChecks;
import io.convoy.plan.review.PlanService;
import io.convoy.provision.PlatformNodeDirectory;
import io.quarkus.arc.All;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Set;

/** Produces the beans that all Cassandra packages share. */
@Singleton
final class CassandraBeans {

    @Produces
    @Singleton
    CassandraConnections links(
            PlanningSettings planning, CassandraSettings settings, PlanService plans, @All List<PlatformNodeDirectory> directories) {
        PlanningPolicy policy = planning.policy();
        Logins.OwnRole ownRole = new Logins.OwnRole(policy.superuser(), policy.password());
        Credentials credentials = new Credentials(System::getenv, Set.of(policy.password()));
        Logins logins = new Logins(
                credentials, ownRole, cluster -> !plans.listApprovals(cluster).isEmpty(), new Platforms(directories));
        return new CassandraConnections(logins, settings.patience(), settings.jumpCommands());
    }

    void close(@Disposes CassandraConnections links) {
        links.close();
    }

    @Produces
    @Singleton
    PreflightChecks preflightChecks(PlanningSettings planning) {
        return new PreflightChecks(planning.policy());
    }
}
