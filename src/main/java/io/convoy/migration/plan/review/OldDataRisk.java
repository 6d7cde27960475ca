package io.convoy.migration.plan.review;

import io.convoy.inventory.model.Cluster;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.StepTrait;
import jakarta.inject.Singleton;
import java.util.List;

/** Names the risk of a plan without {@code target.keepOldData}. {@link TargetKeys} reports the key where it has no effect. */
@Singleton
final class OldDataRisk implements PlanCheck {

    private static final String SUBJECT = "old data";

    @Override
    public List<Finding> checkPlan(Cluster cluster, ChangePlan plan) {
        if (plan.strategy().equals(TargetKeys.SHARED)) {
            return List.of(new Finding(
                    Finding.Severity.NOTE,
                    SUBJECT,
                    "A shared cluster keeps no old copy: a broker deletes each replica that has moved.",
                    "If you need a copy of the old data, take a backup before the move. With target.keepOldData, the emptied brokers can be started again for a forgotten client."
                            + (TargetKeys.KEEP_OLD_DATA.isSetIn(cluster)
                                    ? " If the provisioner does not support the mark, disable their start at boot yourself."
                                    : "")));
        }
        if (TargetKeys.KEEP_OLD_DATA.isSetIn(cluster)
                || plan.steps().stream().anyMatch(step -> step.apply().traits().has(StepTrait.Flag.KEEPS_SOURCE))) {
            return List.of();
        }
        if (TargetKeys.KEEP_OLD_DATA.isUsed(cluster, plan.strategy())) {
            return List.of(new Finding(
                    Finding.Severity.WARNING,
                    SUBJECT,
                    "The run deletes the old nodes with their data after the point of no return. If a check has missed a loss, that loss is final.",
                    "Set target.keepOldData, for example to 7d, and plan again."));
        }
        return List.of();
    }
}
