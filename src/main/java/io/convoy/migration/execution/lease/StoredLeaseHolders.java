package io.convoy.migration.execution.lease;

import io.convoy.common.base.RunId;
import io.convoy.migration.execution.condition.Effect;
import io.convoy.migration.execution.condition.RunConditions;
import io.convoy.migration.execution.lease.LeaseHolders.Holder;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.execution.store.RunPlanSource;
import io.convoy.migration.execution.store.RunStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.Optional;

/**
 * Reads the state of a lease's run from the database. A lease records a cluster setting that a run has changed
 * temporarily.
 */
@ApplicationScoped
class StoredLeaseHolders implements LeaseHolders {

    private final RunStore store;
    private final RunPlanSource plans;
    private final NoteStore notes;

    StoredLeaseHolders(RunStore store, RunPlanSource plans, NoteStore notes) {
        this.notes = notes;
        this.store = store;
        this.plans = plans;
    }

    @Override
    @Transactional
    public Optional<Holder> find(RunId id) {
        return store.findRun(id)
                .map(run -> new Holder(
                        run.state(),
                        run.state().isFinal()
                                ? Optional.empty()
                                : plans.findReadablePlan(run).map(plan -> Position.of(run, plan)),
                        isHeldUp(run),
                        RestoredRecord.awaitsComparison(notes.open(id))));
    }

    private static boolean isHeldUp(Run run) {
        return !run.state().isDriven()
                || !run.conditions().listFrom(RunConditions.Source.ADMISSION).isEmpty()
                || run.conditions().list().stream().anyMatch(condition -> condition.effect() != Effect.WAIT);
    }
}
