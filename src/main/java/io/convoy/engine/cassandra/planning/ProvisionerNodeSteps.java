package io.convoy.engine.cassandra.planning;

import io.convoy.common.base.Plurals;
import io.convoy.engine.cassandra.preflight.DatacenterMigration;
import io.convoy.engine.cassandra.preflight.PlanningPolicy;
import io.convoy.engine.cassandra.preflight.TargetSettings;
import io.convoy.engine.cassandra.preflight.WorkRates;
import io.convoy.inventory.model.Provisioning;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.plan.model.StepDraft;
import io.convoy.migration.provision.NodePorts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Supplies the steps that start the new nodes and delete (retire) the old ones through the provisioner. The provisioner
 * is the operator or tool that creates and deletes machines on Convoy's request. The other methods of {@code
 * NodeLifecycleSteps} are for platforms such as Kubernetes and return nothing here.
 */
final class ProvisionerNodeSteps implements NodeLifecycleSteps {

    private static final String SOFTWARE = "cassandra";

    private final WorkRates rates;

    /** The retirements of an abandoned run, which name the old machines that have left the ring already. */
    private final List<RetireNodes> earlierRetirements;

    ProvisionerNodeSteps(PlanningPolicy policy, List<RetireNodes> earlierRetirements) {
        this.earlierRetirements = earlierRetirements;
        this.rates = policy.rates();
    }

    @Override
    public List<StepDraft> preparationSteps() {
        return List.of();
    }

    @Override
    public List<StepDraft> startSteps(DatacenterMigration migration) {
        // Another order could duplicate a node that has been replaced since the abandoned run ordered it.
        return migration.isFollowUp() && migration.hasAllTargetNodes()
                ? List.of()
                : List.of(draftProvisioning(migration));
    }

    @Override
    public List<StepDraft> beforeFillSteps(DatacenterMigration migration) {
        return List.of();
    }

    @Override
    public List<StepDraft> detachSteps() {
        return List.of();
    }

    @Override
    public List<StepDraft> retirementSteps(DatacenterMigration migration) {
        return List.of(draftRetirement(migration));
    }

    @Override
    public Optional<List<StepDraft>> customFillSteps(DatacenterMigration migration) {
        return Optional.empty();
    }

    @Override
    public List<StepDraft> aftercareSteps() {
        return List.of();
    }

    private StepDraft draftProvisioning(DatacenterMigration migration) {
        String target = migration.targetName();
        TargetSettings settings = new TargetSettings(migration);
        String version = settings.version();
        Duration expected =
                rates.nodeStart().multipliedBy(migration.targetNodes().size());
        return StepDraft.of(
                        ProvisionPhase.PHASE,
                        "provision-" + target,
                        "Start " + Plurals.format(migration.targetNodes().size(), "node") + " of " + target,
                        new ProvisionNodes(
                                target,
                                SOFTWARE,
                                version,
                                migration.targetNodes(),
                                settings.settingsToOrder(),
                                Optional.of(settings.settingsByNode())),
                        expected)
                .withReason(
                        "The new nodes get the old ones' settings, except for those of one machine, and target.settings on top."
                                + " auto_bootstrap is off, because the data is copied later, range by range, from replicas that Convoy"
                                + " chooses. Each node has its own initial_token, so the ring is balanced in any order of starts.")
                .undoneBy(
                        new RetireNodes(
                                target, SOFTWARE, version, migration.targetNodes(), toPortMap(settings.targetPort())),
                        "The data must be deleted too: a later attempt would skip the ranges that a node has listed as"
                                + " copied, and deleted rows could come back.");
    }

    private static Optional<Map<String, Integer>> toPortMap(Optional<Integer> cqlPort) {
        return cqlPort.map(port -> Map.of(NodePorts.CQL, port));
    }

    private static boolean hasLeftRing(PlannedNode node, DatacenterMigration migration) {
        return migration.members().noneMatch(member -> node.address().equals(Optional.of(member.address())))
                && migration.sourceNodes().stream()
                        .noneMatch(member -> member.name().equals(node.name()));
    }

    private StepDraft draftRetirement(DatacenterMigration migration) {
        Optional<RetireNodes> earlier = earlierRetirements.stream()
                .filter(step ->
                        migration.isSourceWithdrawn() && step.datacenter().equals(migration.source()))
                .findFirst();
        List<PlannedNode> nodes = Stream.concat(
                        migration.sourceNodes().stream(),
                        earlier.stream()
                                .flatMap(step -> step.nodes().stream())
                                .filter(node -> hasLeftRing(node, migration)))
                .toList();
        Optional<Duration> keepData = Provisioning.of(migration.cluster()).keepOldData();
        TargetSettings settings = new TargetSettings(migration);
        return StepDraft.of(
                        RetirementPhase.PHASE,
                        "retire-" + migration.source(),
                        (keepData.isPresent() ? "Stop the " : "Stop and delete the ")
                                + Plurals.format(nodes.size(), "node") + " of " + migration.source(),
                        new RetireNodes(
                                migration.source(),
                                SOFTWARE,
                                settings.sourceVersion(),
                                nodes,
                                toPortMap(settings.sourcePort()).or(() -> earlier.flatMap(RetireNodes::ports)),
                                keepData),
                        rates.nodeStart())
                .withReason("A decommissioned node's process keeps running and must be stopped. If it were ever started"
                        + " again with its data, it would come back with outdated rows.")
                .notUndone(RetirementPhase.NO_UNDO_NOTE);
    }
}
