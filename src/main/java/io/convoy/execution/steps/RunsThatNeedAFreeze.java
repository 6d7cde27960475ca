package io.convoy.execution.steps;

import io.convoy.base.RunId;
import io.convoy.execution.run.Position;
import io.convoy.execution.run.Run;
import io.convoy.execution.store.FrozenPlans;
import io.convoy.execution.store.RunStore;
import io.convoy.hooks.freeze.FreezeOwner;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.Optional;

/** Tells the freeze monitor where a run stands. */
@ApplicationScoped
class RunsThatNeedAFreeze implements FreezeOwner {

    private final RunStore store;
    private final FrozenPlans plans;

    RunsThatNeedAFreeze(RunStore store, FrozenPlans plans) {
        this.store = store;
        this.plans = plans;
    }

    /** A run whose plan cannot be read keeps its freeze. */
    @Override
    @Transactional
    public boolean stillNeeds(RunId id) {
        return findActive(id)
                .map(run -> findPosition(run).map(SchemaWindows::mayHoldFreeze).orElse(true))
                .orElse(false);
    }

    @Override
    @Transactional
    public boolean isPastFreezeStep(RunId id) {
        return findActive(id)
                .flatMap(this::findPosition)
                .filter(SchemaWindows::reliesOnFreeze)
                .isPresent();
    }

    private Optional<Run> findActive(RunId id) {
        return store.findRun(id).filter(run -> !run.state().isFinal());
    }

    private Optional<Position> findPosition(Run run) {
        return plans.ifReadable(run).map(plan -> Position.of(run, plan));
    }
}
