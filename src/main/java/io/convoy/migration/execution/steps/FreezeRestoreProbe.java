package io.convoy.migration.execution.steps;

import io.convoy.migration.execution.guard.RestoreProbe;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.StepTrait.Flag;
import io.convoy.migration.schema.freeze.SchemaFreezes;
import jakarta.inject.Singleton;
import java.util.List;

/** Detects a freeze that began after the backup. The run would otherwise store the frozen guardrails as the original ones. */
@Singleton
final class FreezeRestoreProbe implements RestoreProbe {

    private final SchemaFreezes freezes;

    FreezeRestoreProbe(SchemaFreezes freezes) {
        this.freezes = freezes;
    }

    @Override
    public List<Difference> findLaterProgress(Position position, StepContext context) {
        if (!position.plan().outline().has(Flag.FREEZES_SCHEMA)) {
            return List.of();
        }
        return freezes.listNodesFrozenWithoutOriginals(context.cluster()).stream()
                .map(node -> new Difference(
                        "node " + node,
                        "refusing DROP, TRUNCATE and ALTER TABLE",
                        "its own guardrails, which a restart restores"))
                .toList();
    }
}
