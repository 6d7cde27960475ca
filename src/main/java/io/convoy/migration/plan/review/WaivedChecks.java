package io.convoy.migration.plan.review;

import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ClusterKind;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import jakarta.inject.Singleton;
import java.util.List;

/** Shows the reviewer each check that {@code target.waivers} switches off. */
@Singleton
final class WaivedChecks implements PlanCheck {

    @Override
    public List<Finding> checkPlan(Cluster cluster, ChangePlan plan) {
        return cluster.target().stream()
                .flatMap(target -> target.waivers().entrySet().stream())
                .map(waiver -> new Finding(
                        Finding.Severity.WARNING,
                        "waiver " + waiver.getKey(),
                        describeEffect(waiver.getKey(), cluster) + ". The stated reason: " + waiver.getValue(),
                        "If it must be checked, remove it from target.waivers and plan again."))
                .toList();
    }

    private static String describeEffect(String name, Cluster cluster) {
        return name.equals(MigrationTarget.POINT_OF_NO_RETURN_WAIVER)
                ? "Your approval confirms the point of no return: after the quiet time, the run gives up its rollback without asking, unless a condition is open or a client is unproven. A cutover that Convoy observes needs no answer either. Aftercare starts the configured backup and log checks"
                        + (cluster.kind() == ClusterKind.CASSANDRA
                                ? " and the full repair, has the provisioner remove the old seeds, and then drops Convoy's superuser"
                                : "")
                : "Checks do not stop the run for " + name;
    }
}
