package io.convoy.cassandra.planning;

import io.convoy.base.SecretReference;
import io.convoy.cassandra.preflight.PlanningPolicy;
import io.convoy.cassandra.preflight.WorkRates;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;

/** The settings of the superuser that Convoy uses in all plans for Cassandra clusters. */
@ConfigMapping(prefix = "convoy.cassandra.superuser")
interface PlanningSettings {

    /** The name of the role that Convoy creates for itself on each cluster. */
    @WithDefault("convoy_admin")
    String role();

    /**
     * The secret reference to the role's password: {@code env:NAME}, {@code file:/path} or {@code
     * kubernetes:namespace/name}.
     */
    @WithDefault("env:CONVOY_CASSANDRA_PASSWORD")
    String password();

    default PlanningPolicy policy() {
        return new PlanningPolicy(role(), new SecretReference(password()), WorkRates.DEFAULT);
    }
}
