package io.convoy.cassandra.planning;

import io.convoy.cassandra.preflight.DatacenterMigration;
import io.convoy.cassandra.preflight.PlanningPolicy;
import io.convoy.cassandra.preflight.TargetSettings;
import io.convoy.cassandra.preflight.WorkRates;
import io.convoy.inventory.model.Plurals;
import io.convoy.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.plan.model.GeneralStep.RetireNodes;
import io.convoy.plan.model.PlannedNode;
import io.convoy.plan.model.StepDraft;
import io.convoy.provision.NodePorts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Supplies the steps for nodes that the provisioner starts and deletes. */
final class ProvisionedNodes implements NodeSteps {

    private static final String SOFTWARE = "cassandra";

    private final WorkRates pace;

    ProvisionedNodes(PlanningPolicy policy) {
        this.pace = policy.pace();
    }

    @Override
    public List<StepDraft> prepare() {
        return List.of();
    }

    @Override
    public List<StepDraft> start(DatacenterMigration move) {
        return List.of(provision(move));
    }

    @Override
    public List<StepDraft> open(DatacenterMigration move) {
        return List.of();
    }

    @Override
    public List<StepDraft> detach() {
        return List.of();
    }

    @Override
    public List<StepDraft> retire(DatacenterMigration move) {
        return List.of(discard(move));
    }

    @Override
    public Optional<List<StepDraft>> fill(DatacenterMigration move) {
        return Optional.empty();
    }

    @Override
    public List<StepDraft> aftercare() {
        return List.of();
    }

    private StepDraft provision(DatacenterMigration move) {
        String target = move.targetName();
        TargetSettings settings = new TargetSettings(move);
        String version = settings.version();
        Duration expected = pace.nodeStart().multipliedBy(move.targetNodes().size());
        return StepDraft.of(
                        ProvisionPhase.PHASE,
                        "provision-" + target,
                        "Start " + Plurals.format(move.targetNodes().size(), "node") + " of " + target,
                        new ProvisionNodes(
                                target,
                                SOFTWARE,
                                version,
                                move.targetNodes(),
                                settings.ordered(),
                                Optional.of(settings.nodeSettings())),
                        expected)
                .withReason(
                        "The new nodes get the old ones' settings, except for those of one machine, and target.settings on top."
                                + " auto_bootstrap is off, because the data is copied later, range by range, from replicas that Convoy"
                                + " chooses. Each node has its own initial_token, so the ring is balanced in any order of starts.")
                .undoneBy(
                        new RetireNodes(target, SOFTWARE, version, move.targetNodes(), ports(settings.port())),
                        "The data must be deleted too: a later attempt would skip the ranges that a node has listed as"
                                + " copied, and deleted rows could come back.");
    }

    private static Optional<Map<String, Integer>> ports(Optional<Integer> cql) {
        return cql.map(port -> Map.of(NodePorts.CQL, port));
    }

    private StepDraft discard(DatacenterMigration move) {
        List<PlannedNode> nodes = move.sourceNodes();
        TargetSettings settings = new TargetSettings(move);
        return StepDraft.of(
                        RetirementPhase.PHASE,
                        "retire-" + move.source(),
                        "Stop and delete the " + Plurals.format(nodes.size(), "node") + " of " + move.source(),
                        new RetireNodes(
                                move.source(), SOFTWARE, settings.sourceVersion(), nodes, ports(settings.sourcePort())),
                        pace.nodeStart())
                .withReason("A decommissioned node's process keeps running and must be stopped. If it were ever started"
                        + " again with its data, it would come back with outdated rows.")
                .notUndone(RetirementPhase.GONE);
    }
}
