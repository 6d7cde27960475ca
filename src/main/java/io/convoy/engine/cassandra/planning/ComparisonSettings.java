package io.convoy.engine.cassandra.planning;

import io.convoy.engine.cassandra.preflight.PlanningPolicy;
import io.convoy.inventory.model.Environment;
import io.smallrye.config.ConfigMapping;
import java.util.Map;

/** The settings for how much of a migrated cluster's data is compared with its source. */
@ConfigMapping(prefix = "convoy.cassandra.comparison")
interface ComparisonSettings {

    /**
     * The percentage of each keyspace that is compared, by environment. Environments that are not listed get a bounded sample.
     */
    Map<Environment, Integer> percent();

    default PlanningPolicy applyTo(PlanningPolicy policy) {
        return new PlanningPolicy(policy.superuser(), policy.password(), policy.rates(), percent());
    }
}
