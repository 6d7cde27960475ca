package io.convoy.engine.cassandra.planning;

import io.convoy.engine.cassandra.preflight.DatacenterMigration;
import io.convoy.engine.cassandra.preflight.PlanningPolicy;
import io.convoy.engine.cassandra.preflight.WorkRates;
import io.convoy.migration.plan.model.CassandraStep.JoinDatacenter;
import io.convoy.migration.plan.model.CassandraStep.LeaveDatacenter;
import io.convoy.migration.plan.model.CassandraStep.Preflight;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.plan.model.StepDraft;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Creates the steps in which the nodes of the new datacenter join the ring, still without data or replicas. */
final class ProvisionPhase {

    static final String PHASE = "provision";

    private final DatacenterMigration migration;
    private final WorkRates rates;

    ProvisionPhase(DatacenterMigration migration, PlanningPolicy policy) {
        this.migration = migration;
        this.rates = policy.rates();
    }

    /**
     * Returns the steps that start the new datacenter's nodes, wait until they have joined, and check them.
     *
     * @param startSteps the steps that start the nodes, which depend on whether a provisioning tool or Kubernetes runs
     *     them
     */
    List<StepDraft> createSteps(List<StepDraft> startSteps) {
        List<StepDraft> steps = new ArrayList<>(startSteps);
        steps.add(migration.isOperatorManaged() ? withoutUndo(draftJoin()) : withDecommissionUndo(draftJoin()));
        steps.addAll(SettingsSteps.draftChecksAfterJoin(migration));
        steps.add(draftNewNodeCheck());
        return steps;
    }

    StepDraft draftJoin() {
        String target = migration.targetName();
        Map<String, Integer> nodesPerRack = migration.targetNodes().stream()
                .collect(Collectors.groupingBy(PlannedNode::rack, Collectors.summingInt(node -> 1)));
        return StepDraft.of(
                        PHASE,
                        "join-" + target,
                        "Wait until all nodes of " + target + " are in the ring",
                        new JoinDatacenter(target, nodesPerRack),
                        rates.nodeJoin().multipliedBy(migration.targetNodes().size()))
                .withReason(
                        "Replication may change only when every node of the new datacenter owns its ranges and agrees"
                                + " on the schema. A node that joins later would own ranges that count as copied but"
                                + " are not.");
    }

    private StepDraft withDecommissionUndo(StepDraft joinStep) {
        return joinStep.undoneBy(
                new LeaveDatacenter(migration.targetName()),
                "The new nodes leave the ring. Only system_auth still has a replica on them, so the last node"
                        + " leaves with --force.");
    }

    private static StepDraft withoutUndo(StepDraft joinStep) {
        return joinStep.notUndone("The rollback removes the nodes from the ring when they have stopped.");
    }

    private StepDraft draftNewNodeCheck() {
        return StepDraft.of(
                        PHASE,
                        "preflight-" + migration.targetName(),
                        "Check the new nodes before anything is written to them",
                        new Preflight(migration.source(), migration.targetName()),
                        SafetyPhase.CHECK_DURATION)
                .withReason(
                        "Leftovers of an earlier rebuild are visible only now, and free disk space only for nodes on Convoy's own machine. A node that lists ranges"
                                + " as copied skips them and still reports success.")
                .notUndone("This step changes nothing.");
    }
}
