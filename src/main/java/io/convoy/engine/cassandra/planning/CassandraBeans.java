package io.convoy.engine.cassandra.planning;

import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.CassandraLogins;
import io.convoy.engine.cassandra.connection.CassandraSettings;
import io.convoy.engine.cassandra.connection.CredentialResolver;
import io.convoy.engine.cassandra.connection.PlatformDirectories;
import io.convoy.engine.cassandra.preflight.PlanningPolicy;
import io.convoy.engine.cassandra.preflight.PreflightChecks;
import io.convoy.migration.execution.store.StoredMembers;
import io.convoy.migration.plan.review.PlanService;
import io.convoy.migration.provision.PlatformNodeDirectory;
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
    CassandraConnections createConnections(
            PlanningSettings planningSettings,
            CassandraSettings settings,
            PlanService plans,
            StoredMembers members,
            @All List<PlatformNodeDirectory> directories) {
        PlanningPolicy policy = planningSettings.policy();
        CassandraLogins.OwnRole ownRole = new CassandraLogins.OwnRole(policy.superuser(), policy.password());
        CredentialResolver credentials = new CredentialResolver(System::getenv, Set.of(policy.password()));
        CassandraLogins logins = new CassandraLogins(
                credentials,
                ownRole,
                cluster -> !plans.listApprovals(cluster).isEmpty(),
                new PlatformDirectories(directories));
        return new CassandraConnections(logins, settings.timeouts(), settings.jumpCommands(), members::list);
    }

    void closeConnections(@Disposes CassandraConnections connections) {
        connections.close();
    }

    @Produces
    @Singleton
    PlanningPolicy createPolicy(PlanningSettings planningSettings, ComparisonSettings comparisonSettings) {
        return comparisonSettings.applyTo(planningSettings.policy());
    }

    @Produces
    @Singleton
    PreflightChecks createPreflightChecks(PlanningSettings planningSettings) {
        return new PreflightChecks(planningSettings.policy());
    }
}
