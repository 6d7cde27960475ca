package io.convoy.engine.kafka.amendment;

import io.convoy.common.base.Refusal;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.engine.kafka.twoclusters.MirrorSettings;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ExistingTarget;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.migration.execution.replan.EntryEditor;
import io.convoy.migration.execution.replan.PlanEditor;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.provision.AddressConflicts;
import java.util.List;
import java.util.Optional;

/** Adds MirrorMaker workers to a run. Once the others run, {@code MirrorMakerReconciler} starts them and raises the number of tasks. */
record WorkerAmender(PlanEditor plan, EntryEditor entry, AddressConflicts conflicts) {

    void amend() {
        if (!plan.position().plan().strategy().equals(MirrorMakerPlanBuilder.STRATEGY)
                || listRequested(entry.stored()).equals(listRequested(entry.amended()))) {
            return;
        }
        List<PlannedNode> before = listWorkers(entry.stored());
        List<PlannedNode> after = listWorkers(entry.amended());
        if (!after.containsAll(before)) {
            throw Refusal.conflict(
                    "MirrorMaker workers can be added during a run, but not changed or removed. To slow them down, use convoy tune");
        }
        after.stream().filter(worker -> !before.contains(worker)).forEach(this::describeAddition);
        plan.edit(
                ProvisionNodes.class,
                step -> step.software().equals(MirrorSettings.SOFTWARE)
                        ? new ProvisionNodes(step.datacenter(), step.software(), step.version(), after, step.settings())
                        : step);
        plan.edit(
                RetireNodes.class,
                step -> step.software().equals(MirrorSettings.SOFTWARE) ? step.withNodes(after) : step);
    }

    private void describeAddition(PlannedNode worker) {
        worker.address()
                .flatMap(address ->
                        conflicts.findBeforeStart(entry.amended(), MirrorSettings.SOFTWARE, worker.name(), address))
                .ifPresent(conflict -> {
                    throw Refusal.conflict(conflict);
                });
        plan.describe("MirrorMaker gets the worker " + worker.name()
                + ", with the others' settings and its own address in listeners. It must reach both clusters, and the other workers on port "
                + MirrorSettings.PORT + ". Client gates stay closed until it runs.");
    }

    private static List<Optional<?>> listRequested(Cluster cluster) {
        return List.of(
                cluster.target().flatMap(MigrationTarget::mirrorWorkers),
                ExistingTarget.of(cluster).map(ExistingTarget::workers));
    }

    private static List<PlannedNode> listWorkers(Cluster cluster) {
        return new MirrorSettings(new TwoClusterMigration(MigrationNodes.of(cluster), Optional.empty())).workers();
    }
}
