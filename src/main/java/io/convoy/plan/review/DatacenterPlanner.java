package io.convoy.plan.review;

import io.convoy.inventory.model.Cluster;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.Fact;
import io.convoy.plan.model.PlatformPhases;
import java.util.List;
import java.util.Optional;

/**
 * Plans the replacement of a Cassandra cluster's datacenters, on behalf of a planner whose platform manages the nodes.
 */
public interface DatacenterPlanner {

    /** Plans like {@link Planner#createPlan}, but uses the platform's steps to start and stop nodes. */
    ChangePlan createPlan(String fleet, Cluster cluster, PlatformPhases platform);

    /** Returns the current facts like {@link Planner#readFacts}, including the platform's. */
    List<Fact> readFacts(Cluster cluster, PlatformPhases platform);

    /** Describes the cluster's current clients like {@link Planner#describeClients}. */
    Optional<List<String>> describeClients(Cluster cluster);
}
