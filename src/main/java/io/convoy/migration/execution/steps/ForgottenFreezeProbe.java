package io.convoy.migration.execution.steps;

import io.convoy.common.base.Texts;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.guard.ForgottenLeaseProbe;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepTrait.Flag;
import io.convoy.migration.schema.freeze.SchemaFreezes;
import jakarta.inject.Singleton;
import java.util.List;

/** Detects a freeze that began after the backup. */
@Singleton
final class ForgottenFreezeProbe implements ForgottenLeaseProbe {

    private final SchemaFreezes freezes;

    ForgottenFreezeProbe(SchemaFreezes freezes) {
        this.freezes = freezes;
    }

    @Override
    public List<String> describeForgottenLeases(Cluster cluster, Position position) {
        if (!position.plan().outline().has(Flag.FREEZES_SCHEMA)) {
            return List.of();
        }
        List<String> nodes = freezes.listNodesFrozenWithoutOriginals(cluster);
        return nodes.isEmpty()
                ? List.of()
                : List.of(
                        "Reset the guardrails of " + Texts.abbreviateList(nodes, 20)
                                + " to those of cassandra.yaml, through the Guardrails MBean or a rolling restart, because they refuse schema changes");
    }

    @Override
    public List<String> listUnreadNodes(Cluster cluster, Position position) {
        return position.remainingSteps(Step.class)
                        .anyMatch(step -> step.traits().has(Flag.RELEASES_SCHEMA))
                ? freezes.listUnreachableNodesWithoutOriginals(cluster)
                : List.of();
    }
}
