package io.convoy.migration.execution.store;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.RunId;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.FollowUpPlans;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads an abandoned move from the database. */
@ApplicationScoped
class StoredAbandonedMoves implements AbandonedMoves {

    private final RunStore store;
    private final RunPlanSource plans;
    private final NoteStore notes;

    StoredAbandonedMoves(RunStore store, RunPlanSource plans, NoteStore notes) {
        this.store = store;
        this.plans = plans;
        this.notes = notes;
    }

    @Override
    @Transactional
    public Optional<AbandonedMove> find(ClusterName cluster) {
        return store.findLatestEndedRun(cluster)
                .filter(run -> run.state() instanceof RunState.Abandoned)
                .map(this::toMove);
    }

    private AbandonedMove toMove(Run run) {
        Optional<ChangePlan> plan = plans.findReadablePlan(run);
        List<RunId> runs = new ArrayList<>(List.of(run.id()));
        plan.map(FollowUpPlans::listAbandonedRuns).ifPresent(runs::addAll);
        return new AbandonedMove(
                runs,
                plan.map(ChangePlan::steps).orElse(List.of()),
                notes.open(run.id()),
                runs.stream().map(notes::open).anyMatch(RestoredRecord::existsIn));
    }
}
