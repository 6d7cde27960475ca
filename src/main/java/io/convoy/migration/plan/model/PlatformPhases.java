package io.convoy.migration.plan.model;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The parts of a Cassandra migration plan that a platform such as Kubernetes contributes when it manages the nodes
 * instead of a provisioner.
 *
 * @param strategy the plan's strategy name
 * @param summary text that is appended to the plan's summary
 * @param findings the results of the checks on the platform
 * @param facts the platform's properties that the plan relies on
 * @param datacenters the Cassandra names of all datacenters that the platform believes to be in the ring
 * @param prepareSteps the steps after the preflight check and before any change to the cluster
 * @param startSteps the steps that start the new nodes; undoing them deletes the nodes, which may remain listed in the
 *     ring
 * @param needsRolesForJmx whether the new nodes may admit no JMX login until they have the data of {@code system_auth}
 * @param detachSteps the steps after the point of no return and before any keyspace drops the old datacenter
 * @param beforeDecommissionSteps the steps directly before the first node of an old datacenter leaves, by its name
 * @param retireSteps the steps that delete the old nodes and their data after they have left the ring
 * @param aftercareSteps the steps that run once only the new nodes remain
 * @param rebuildPlanner the platform's own way to rebuild new datacenters, or empty if Convoy rebuilds them
 */
public record PlatformPhases(
        String strategy,
        String summary,
        List<Finding> findings,
        List<Fact> facts,
        List<String> datacenters,
        List<StepDraft> prepareSteps,
        List<StepDraft> startSteps,
        boolean needsRolesForJmx,
        List<StepDraft> detachSteps,
        Map<String, List<StepDraft>> beforeDecommissionSteps,
        List<StepDraft> retireSteps,
        List<StepDraft> aftercareSteps,
        Optional<RebuildPlanner> rebuildPlanner) {

    public PlatformPhases {
        findings = List.copyOf(findings);
        facts = List.copyOf(facts);
        datacenters = List.copyOf(datacenters);
        prepareSteps = List.copyOf(prepareSteps);
        startSteps = List.copyOf(startSteps);
        detachSteps = List.copyOf(detachSteps);
        beforeDecommissionSteps = Map.copyOf(beforeDecommissionSteps);
        retireSteps = List.copyOf(retireSteps);
        aftercareSteps = List.copyOf(aftercareSteps);
    }

    /** Plans the steps with which a platform rebuilds a new datacenter by its own mechanism. */
    public interface RebuildPlanner {

        List<StepDraft> planRebuild(DatacenterRebuildInput input);
    }

    /**
     * Describes a new datacenter to rebuild. By then, keyspaces have been replicated to it and schema changes are
     * blocked.
     *
     * @param sibling another new datacenter that already has all of these keyspaces, if there is one
     * @param expected the expected duration if all nodes stream at once
     */
    public record DatacenterRebuildInput(String target, String source, Optional<String> sibling, Duration expected) {}
}
