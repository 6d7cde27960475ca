package io.convoy.engine.cassandra.verify;

import io.convoy.engine.cassandra.baseline.HintLossSnapshot;
import io.convoy.engine.cassandra.baseline.OpenLosses;
import io.convoy.engine.cassandra.baseline.WriteFlow;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Compares with a {@link DifferenceRepair}, which otherwise takes a crash in a cluster that is too large for the lab. */
public record ComparisonAfterCrash(VerifyDatacenterHandler handler)
        implements StepHandler<VerifyDatacenter, ComparisonMemory> {

    @Override
    public Outcome advance(VerifyDatacenter step, StepContext context, StepMemory<ComparisonMemory> memory) {
        if (memory.get().isEmpty()) {
            ComparisonScope scope = ComparisonScope.ofEverything(
                            HintLossSnapshot.of(context.now(), Map.of(), Map.of(), false))
                    .afterLosses(
                            new OpenLosses(WriteFlow.of(step, context.direction()), Set.of(), List.of()),
                            true,
                            Optional.empty(),
                            Set.copyOf(step.keyspaces()));
            memory.set(ComparisonMemory.startAt(context.now()).withScope(scope));
        }
        return handler.advance(step, context, memory);
    }
}
