package io.convoy.plan.model;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a platform does for the nodes of a Cassandra cluster that moves, where no provisioner starts and stops them. Woven into the plan
 * of the move.
 *
 * @param strategy the plan's own
 * @param summary added to the plan's
 * @param findings what was seen of the platform
 * @param facts what the plan relies on there
 * @param datacenters all that the platform believes to be in the ring, as Cassandra calls them
 * @param prepare taken after the first look at the cluster, before anything of it changes
 * @param start the new nodes come up and join the ring; taken back, they are gone but may still be listed in it
 * @param detach taken after the point of no return, before the first keyspace gives up the old datacenter
 * @param retire the old nodes, which have left the ring, go with their data
 * @param aftercare when only the new nodes are left
 * @param filler empty where Convoy fills the new datacenters itself
 */
public record PlatformPhases(
        String strategy,
        String summary,
        List<Finding> findings,
        List<Fact> facts,
        List<String> datacenters,
        List<StepDraft> prepare,
        List<StepDraft> start,
        List<StepDraft> detach,
        List<StepDraft> retire,
        List<StepDraft> aftercare,
        Optional<Filler> filler) {

    public PlatformPhases {
        findings = List.copyOf(findings);
        facts = List.copyOf(facts);
        datacenters = List.copyOf(datacenters);
        prepare = List.copyOf(prepare);
        start = List.copyOf(start);
        detach = List.copyOf(detach);
        retire = List.copyOf(retire);
        aftercare = List.copyOf(aftercare);
    }

    /** How a platform fills new datacenters in its own way. */
    public interface Filler {

        List<StepDraft> steps(Filling filling);
    }

    /**
     * A new datacenter that keyspaces are replicated to, while tables cannot be dropped.
     *
     * @param sibling another new datacenter that has all of these keyspaces already
     * @param replicas of every keyspace of users in the target; 0 where it has none there
     * @param expected if all nodes copy at once
     */
    public record Filling(
            String target, String source, Optional<String> sibling, Map<String, Integer> replicas, Duration expected) {}
}
