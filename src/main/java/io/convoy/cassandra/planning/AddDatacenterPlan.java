package io.convoy.cassandra.planning;

import static java.util.Comparator.naturalOrder;

import io.convoy.base.ByteSize;
import io.convoy.cassandra.preflight.ClusterMigration;
import io.convoy.cassandra.preflight.DatacenterMigration;
import io.convoy.cassandra.preflight.PlanningPolicy;
import io.convoy.cassandra.preflight.PreflightChecks;
import io.convoy.cassandra.preflight.RingAhead;
import io.convoy.cassandra.ring.Topology;
import io.convoy.inventory.model.Cluster;
import io.convoy.plan.model.CassandraStep.ForgetRebuild;
import io.convoy.plan.model.CassandraStep.PauseRepairs;
import io.convoy.plan.model.CassandraStep.ResumeRepairs;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.Fact;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.Overview;
import io.convoy.plan.model.PlannedStep;
import io.convoy.plan.model.PlatformPhases;
import io.convoy.plan.model.StepDraft;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Builds the plan that adds datacenters to a cluster and removes the old ones that they replace.
 *
 * <p>Several new datacenters join together and are filled one after the other. Then the clients of each move, and the
 * old datacenters leave after a single point of no return.
 *
 * <p>The plan is a pure function of the cluster's target, the policy and the observed ring: the same input gives the
 * same bytes, regardless of the order in which nodes and keyspaces were read. The phases and their guarantees are:
 *
 * <ol>
 * <li>Preflight and safety: no node joins before every keyspace is replicated per datacenter.
 * <li>Provision: the new nodes are in the ring and empty.
 * <li>Replication: system_auth comes first; afterwards every write reaches both datacenters.
 * <li>Freeze, rebuild and release: existing data is copied while no table can be dropped.
 * <li>Verification, cutover and point of no return: until here every write also goes to the source, so the run can be
 * rolled back.
 * <li>Retirement: system_auth keeps one replica in the old datacenter until its last node has left.
 * <li>Aftercare.
 * </ol>
 */
public final class AddDatacenterPlan {

    private final PlanningPolicy policy;

    public AddDatacenterPlan(PlanningPolicy policy) {
        this.policy = policy;
    }

    /**
     * Builds the plan for nodes that the provisioner manages. Without an observed ring, the result is a blocked draft.
     */
    public ChangePlan of(String fleet, Cluster cluster, Optional<Topology> observed) {
        return of(fleet, ClusterMigration.of(cluster, observed));
    }

    ChangePlan of(String fleet, ClusterMigration all) {
        ChangePlan plan = new ChangePlan(
                fleet,
                all.first().cluster().name(),
                DatacenterMigration.STRATEGY,
                PlanSummary.of(all),
                new PreflightChecks(policy).judge(all),
                facts(all),
                steps(all, new ProvisionedNodes(policy)));
        return plan.withOverview(overview(all.first()));
    }

    /** Builds the plan for nodes that a platform such as Kubernetes starts and stops. */
    public ChangePlan of(String fleet, Cluster cluster, Optional<Topology> observed, PlatformPhases platform) {
        return of(fleet, ClusterMigration.of(cluster, observed), platform);
    }

    ChangePlan of(String fleet, ClusterMigration all, PlatformPhases platform) {
        PlatformNodes nodes = new PlatformNodes(all, policy, platform);
        List<Finding> findings = new ArrayList<>(nodes.findings());
        findings.addAll(new PreflightChecks(policy).judge(all));
        findings.sort(Comparator.comparing(Finding::severity).reversed());
        ChangePlan plan = new ChangePlan(
                fleet,
                all.first().cluster().name(),
                platform.strategy(),
                PlanSummary.of(all) + " " + platform.summary(),
                findings,
                facts(all, platform),
                steps(all, nodes));
        return plan.withOverview(overview(all.first()));
    }

    List<Fact> facts(ClusterMigration all, PlatformPhases platform) {
        return Stream.concat(platform.facts().stream(), facts(all).stream()).toList();
    }

    private static Overview overview(DatacenterMigration move) {
        Map<String, ByteSize> free = new HashMap<>();
        move.members().forEach(member -> member.diskFree()
                .ifPresent(size -> free.merge(member.datacenter(), size, BinaryOperator.minBy(naturalOrder()))));
        return Overview.of(
                move.cluster(), free, move.observed().map(Topology::data).orElse(Map.of()));
    }

    List<Fact> facts(ClusterMigration all) {
        return PlanFacts.of(all, policy);
    }

    private List<PlannedStep> steps(ClusterMigration all, NodeSteps nodes) {
        List<StepDraft> drafts = new ArrayList<>(new SafetyPhase(all.first(), policy).steps(nodes.prepare()));
        all.moves().forEach(move -> drafts.addAll(new ProvisionPhase(move, policy).steps(nodes.start(move))));
        Optional<Topology> ring = all.first().observed();
        for (DatacenterMigration planned : all.moves()) {
            DatacenterMigration move = planned.in(ring);
            drafts.addAll(nodes.open(move));
            List<DatacenterMigration> batches = move.batches();
            for (int i = 0; i < batches.size(); i++) {
                DatacenterMigration batch = batches.get(i);
                drafts.addAll(new ReplicationPhase(batch, policy).steps(i == 0));
                drafts.addAll(new RebuildPhase(batch, policy).steps(nodes));
            }
            ring = RingAhead.filled(move);
        }
        drafts.addAll(departure(all.replacing(), ring, nodes));
        all.moves().stream().map(this::aftercare).forEach(drafts::add);
        drafts.addAll(nodes.aftercare());
        if (SafetyPhase.hasReaper(all.first())) {
            drafts.add(resumeRepairs(all.first()));
        }
        // A Kubernetes operator maintains the seeds of its pods itself.
        if (!all.first().isOperated()) {
            drafts.add(SettingsSteps.checkSeeds());
        }
        return StepDraft.assignIds(drafts);
    }

    /**
     * Creates the steps from the cutover to the retirement of the old datacenters.
     *
     * @param fullTopology the expected ring after all new datacenters have been filled
     */
    private List<StepDraft> departure(List<DatacenterMigration> moves, Optional<Topology> whole, NodeSteps nodes) {
        if (moves.isEmpty()) {
            return List.of();
        }
        List<StepDraft> drafts = new ArrayList<>();
        moves.forEach(move -> drafts.addAll(new CutoverPhase(move, policy).steps()));
        drafts.add(CutoverPhase.pointOfNoReturn(
                moves.stream().map(DatacenterMigration::source).toList()));
        drafts.addAll(nodes.detach());
        Optional<Topology> ring = whole;
        for (DatacenterMigration planned : moves) {
            DatacenterMigration move = planned.in(ring);
            drafts.addAll(new RetirementPhase(move, policy).steps(nodes.retire(move)));
            ring = RingAhead.left(move);
        }
        return drafts;
    }

    private StepDraft resumeRepairs(DatacenterMigration move) {
        String stays = move.replaces() ? move.targetName() : move.source();
        StepDraft draft = StepDraft.of(
                        "aftercare",
                        "resume-repairs",
                        "Have Reaper repair again, by way of " + stays,
                        new ResumeRepairs(stays),
                        policy.pace().schemaChange())
                .withReason("Reaper keeps the contact points that it was once given. If they leave, it repairs no more and"
                        + " tells nobody.");
        return move.replaces()
                ? draft.notUndone("This step comes after the point of no return.")
                : draft.undoneBy(new PauseRepairs(), "Repairs would get in the way of nodes that leave.");
    }

    private StepDraft aftercare(DatacenterMigration move) {
        return StepDraft.of(
                        "aftercare",
                        "forget-rebuild-" + move.targetName(),
                        "Clear the rebuild history of the new nodes",
                        new ForgetRebuild(move.targetName()),
                        policy.pace().schemaChange())
                .withReason("Cassandra keeps the list of copied ranges forever. A later rebuild would abort, or silently"
                        + " skip these ranges.")
                .notUndone("The list is not needed once the rebuild is done.");
    }
}
