package io.convoy.migration.plan.review;

import io.convoy.inventory.model.Cluster;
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
                        "Checks do not stop the run for " + waiver.getKey() + ". The stated reason: "
                                + waiver.getValue(),
                        "If it must be checked, remove it from target.waivers and plan again."))
                .toList();
    }
}
