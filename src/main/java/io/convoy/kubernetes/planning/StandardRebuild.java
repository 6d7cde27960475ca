package io.convoy.kubernetes.planning;

import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import io.convoy.plan.model.CassandraStep.DeliverHints;
import io.convoy.plan.model.KubernetesStep.ClearRebuildTask;
import io.convoy.plan.model.KubernetesStep.RebuildByOperator;
import io.convoy.plan.model.KubernetesStep.RebuildPods;
import io.convoy.plan.model.PlatformPhases;
import io.convoy.plan.model.PlatformPhases.DatacenterRebuildInput;
import io.convoy.plan.model.Step;
import io.convoy.plan.model.StepDraft;
import java.time.Duration;
import java.util.List;

/**
 * Plans the rebuild of new datacenters with K8ssandra's own mechanisms, without I/O. The first datacenter is rebuilt
 * through the Management API of its pods, because its operator does not accept an external datacenter as a source. The
 * operator rebuilds every further datacenter from the first.
 */
record StandardRebuild(KubernetesMove move) implements PlatformPhases.RebuildPlanner {

    private static final String PHASE = "rebuild";
    private static final Duration MOMENT = Duration.ofSeconds(10);

    @Override
    public List<StepDraft> planRebuild(DatacenterRebuildInput filling) {
        return filling.sibling()
                .map(sibling -> List.of(clear(filling.target()), byOperator(filling, sibling)))
                .orElseGet(() -> List.of(byPods(filling)));
    }

    private StepDraft byPods(DatacenterRebuildInput filling) {
        int racks = planned(filling).racks().size();
        return rebuild(
                        filling,
                        "through the Management API",
                        new RebuildPods(filling.target(), filling.source()),
                        racks)
                .withReason(
                        "The inventory asks for a standard rebuild. One rack after the other, each pod copies its ranges"
                                + " from the nearest replica, and may miss rows that only a quorum had.");
    }

    private static StepDraft clear(String target) {
        ClearRebuildTask clear = new ClearRebuildTask(target);
        return StepDraft.of(
                        PHASE, "clear-task-" + target, "Remove the earlier rebuild task of " + target, clear, MOMENT)
                .withReason("k8ssandra-operator would take a finished task of the same name for the new one, and copy"
                        + " nothing.")
                .undoneBy(clear, "With its order the operator would give the keyspaces their new replicas back.");
    }

    private StepDraft byOperator(DatacenterRebuildInput filling, String sibling) {
        Step step = new RebuildByOperator(filling.target(), sibling, filling.replicas());
        return rebuild(
                        filling,
                        "from " + sibling + " by its operator",
                        step,
                        planned(filling).nodeCount())
                .withReason("The operator rebuilds one pod after the other, and calls the rebuild finished even if each of"
                        + " them has failed. Convoy reads the result of every pod from the task.");
    }

    private static StepDraft rebuild(DatacenterRebuildInput filling, String how, Step step, int turns) {
        String target = filling.target();
        return StepDraft.of(
                        PHASE,
                        "rebuild-" + target,
                        "Rebuild " + target + " " + how,
                        step,
                        filling.expected().multipliedBy(turns))
                .undoneBy(
                        new DeliverHints(target),
                        "The new nodes deliver their hints before the rollback deletes their copies.");
    }

    private Datacenter planned(DatacenterRebuildInput filling) {
        return move.planned().stream()
                .map(TargetDatacenter::datacenter)
                .filter(datacenter -> datacenter.name().equals(filling.target()))
                .findFirst()
                .orElseThrow();
    }
}
