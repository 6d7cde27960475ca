package io.convoy.cassandra.planning;

import io.convoy.cassandra.preflight.DatacenterMigration;
import io.convoy.cassandra.preflight.PlanningPolicy;
import io.convoy.cassandra.preflight.WorkRates;
import io.convoy.plan.model.CassandraStep.JoinDatacenter;
import io.convoy.plan.model.CassandraStep.LeaveDatacenter;
import io.convoy.plan.model.CassandraStep.Preflight;
import io.convoy.plan.model.PlannedNode;
import io.convoy.plan.model.StepDraft;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Creates the steps in which the nodes of the new datacenter join the ring, still without data or replicas. */
final class ProvisionPhase {

    static final String PHASE = "provision";

    private final DatacenterMigration move;
    private final WorkRates pace;

    ProvisionPhase(DatacenterMigration move, PlanningPolicy policy) {
        this.move = move;
        this.pace = policy.pace();
    }

    /**
     * Returns the steps of this phase.
     *
     * @param startSteps the steps with which the provisioner or platform starts the nodes
     */
    List<StepDraft> steps(List<StepDraft> start) {
        List<StepDraft> steps = new ArrayList<>(start);
        steps.add(move.isOperated() ? stays(join()) : leaves(join()));
        steps.addAll(SettingsSteps.afterJoin(move));
        steps.add(preflight());
        return steps;
    }

    private StepDraft join() {
        String target = move.targetName();
        Map<String, Integer> perRack = move.targetNodes().stream()
                .collect(Collectors.groupingBy(PlannedNode::rack, Collectors.summingInt(node -> 1)));
        return StepDraft.of(
                        PHASE,
                        "join-" + target,
                        "Wait until all nodes of " + target + " are in the ring",
                        new JoinDatacenter(target, perRack),
                        pace.nodeJoin().multipliedBy(move.targetNodes().size()))
                .withReason("Replication may change only when every node of the new datacenter owns its ranges and agrees"
                        + " on the schema. A node that joins later would own ranges that count as copied but"
                        + " are not.");
    }

    private StepDraft leaves(StepDraft join) {
        return join.undoneBy(
                new LeaveDatacenter(move.targetName()),
                "The new nodes leave the ring. Only system_auth still has a replica on them, so the last node"
                        + " leaves with --force.");
    }

    private static StepDraft stays(StepDraft join) {
        return join.notUndone("The rollback removes the nodes from the ring when they have stopped.");
    }

    private StepDraft preflight() {
        return StepDraft.of(
                        PHASE,
                        "preflight-" + move.targetName(),
                        "Check the new nodes before anything is written to them",
                        new Preflight(move.source(), move.targetName()),
                        SafetyPhase.LOOK)
                .withReason(
                        "Leftovers of an earlier rebuild are visible only now, and free disk space only for nodes on Convoy's own machine. A node that lists ranges"
                                + " as copied skips them and still reports success.")
                .notUndone("This step changes nothing.");
    }
}
