package io.convoy.program.aftercare;

import io.convoy.common.base.Plurals;
import io.convoy.migration.aftercare.CheckResult;
import io.convoy.migration.aftercare.ItemContext;
import io.convoy.migration.aftercare.MovedCluster;
import io.convoy.migration.aftercare.OldDataDeleter;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.Provisioner;
import io.convoy.migration.provision.ProvisionerSelector;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Asks the provisioner whether a moved cluster's old nodes are gone. */
record OldMachines(ProvisionerSelector provisioners, MovedCluster cluster) {

    private static final Optional<Duration> INTERVAL = Optional.of(Duration.ofHours(6));
    private static final Optional<Duration> KEPT_INTERVAL = Optional.of(Duration.ofMinutes(10));

    /** Closed ports do not show that a machine is released, and no provisioner knows pods. */
    boolean areObservable() {
        if (cluster.isSimulated()
                || cluster.before().equals(cluster.after())
                || cluster.listSteps(GeneralStep.RetireNodes.class).findAny().isEmpty()) {
            return false;
        }
        try {
            return !provisioners.provisionerFor(cluster.before()).probesOnlyPorts();
        } catch (IllegalStateException e) {
            // The server no longer has the target's provisioner.
            return false;
        }
    }

    CheckResult check(ItemContext context) {
        if (!areObservable()) {
            return new CheckResult.Open(
                    "Convoy can no longer ask a provisioner about the old nodes. Check them yourself, and confirm this item",
                    List.of(),
                    Optional.empty());
        }
        if (context.isUnsettled(OldDataDeleter.ITEM)) {
            return new CheckResult.Open("The old nodes keep their data", List.of(), KEPT_INTERVAL);
        }
        Provisioner provisioner = provisioners.provisionerFor(cluster.before());
        List<String> remaining = cluster.listSteps(GeneralStep.RetireNodes.class)
                .flatMap(step -> step.nodes().stream().map(node -> NodeOrder.of(cluster.before(), step, node)))
                .filter(order -> !(provisioner.readState(order) instanceof ProvisionState.Absent))
                .map(order -> order.node() + " is not reported as absent")
                .toList();
        return remaining.isEmpty()
                ? new CheckResult.Done(
                        "The provisioner reports every old node as absent",
                        List.of("Not checked: snapshots, and machines that the provisioner only wipes"))
                : new CheckResult.Open(
                        Plurals.format(remaining.size(), "old node") + " may still exist", remaining, INTERVAL);
    }
}
