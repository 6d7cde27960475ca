package io.convoy.engine.k8ssandra.planning;

import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import io.convoy.migration.plan.model.CassandraStep.DeliverHints;
import io.convoy.migration.plan.model.KubernetesStep.RebuildPods;
import io.convoy.migration.plan.model.PlatformPhases;
import io.convoy.migration.plan.model.PlatformPhases.DatacenterRebuildInput;
import io.convoy.migration.plan.model.StepDraft;
import java.util.List;

/**
 * Plans the rebuild of new datacenters through the Management API of their pods, without I/O. k8ssandra-operator's own
 * task is not used: it starts the next pod at any time, so the schema freeze could have no gaps.
 */
record StandardRebuild(KubernetesMigration migration) implements PlatformPhases.RebuildPlanner {

    private static final String PHASE = "rebuild";

    /** Another new datacenter that already has the data is preferred as the source, which spares the old site. */
    @Override
    public List<StepDraft> planRebuild(DatacenterRebuildInput input) {
        String target = input.target();
        return List.of(StepDraft.of(
                        PHASE,
                        "rebuild-" + target,
                        "Rebuild " + target + " through the Management API",
                        new RebuildPods(target, input.sibling().orElse(input.source())),
                        input.expected()
                                .multipliedBy(
                                        findTargetDatacenter(input).racks().size()))
                .withReason(
                        "The inventory asks for a standard rebuild. One rack after the other, each pod copies its ranges"
                                + " from the nearest replica, and may miss rows that only a quorum had.")
                .undoneBy(
                        new DeliverHints(target),
                        "The new nodes deliver their hints before the rollback deletes their copies."));
    }

    private Datacenter findTargetDatacenter(DatacenterRebuildInput input) {
        return migration.targetDatacenters().stream()
                .map(TargetDatacenter::datacenter)
                .filter(datacenter -> datacenter.name().equals(input.target()))
                .findFirst()
                .orElseThrow();
    }
}
