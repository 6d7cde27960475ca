package io.convoy.execution.watch;

import io.convoy.base.RunId;
import io.convoy.execution.run.Difference;
import io.convoy.execution.run.Position;
import io.convoy.execution.run.Run;
import io.convoy.execution.store.FrozenPlans;
import io.convoy.execution.store.RunStore;
import io.convoy.execution.store.WatchStore;
import io.convoy.execution.triggers.RunTriggers;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Runs the transactions around each drift check: one claims the check and one stores its result.
 *
 * <p>A difference counts only if two consecutive checks find it, which filters out nodes with stale metadata. A result
 * is discarded if the run advanced during the check. Confirmed drift is stored for the run's next poll, which reports
 * it.
 */
@ApplicationScoped
class ChangeLedger {

    private final RunStore store;
    private final WatchStore table;
    private final FrozenPlans plans;
    private final RunTriggers triggers;
    private final WatchSettings settings;

    ChangeLedger(RunStore store, WatchStore table, FrozenPlans plans, RunTriggers triggers, WatchSettings settings) {
        this.store = store;
        this.table = table;
        this.plans = plans;
        this.triggers = triggers;
        this.settings = settings;
    }

    /** Claims up to {@code limit} runs whose drift check is due. */
    @Transactional
    List<RunId> take(int most, Instant now) {
        return table.take(now, now.plus(settings.again()), now.plus(settings.every()), most);
    }

    /** Returns the run and its position, or empty if the run is no longer being polled or its plan is unreadable. */
    @Transactional
    Optional<Watched> watched(RunId id) {
        return store.findRun(id).filter(run -> run.state().isDriven()).flatMap(run -> plans.ifReadable(run)
                .map(plan -> new Watched(run, Position.of(run, plan))));
    }

    /** Returns the differences that no operator has accepted. */
    @Transactional
    List<Difference> unaccepted(RunId run, List<Difference> found) {
        return table.known(run).map(known -> fresh(found, known)).orElse(found);
    }

    private static List<Difference> fresh(List<Difference> found, WatchStore.Known known) {
        return found.stream()
                .filter(difference -> !difference.isAmong(known.accepted()))
                .toList();
    }

    @Transactional
    void never(RunId run) {
        table.never(run);
    }

    /** Stores the differences that were found while the run was at the given position. */
    @Transactional
    void settle(Watched watched, List<Difference> found, Instant now) {
        RunId id = watched.run().id();
        boolean wentOn = watched(id)
                .filter(present -> present.at().isSameAs(watched.at()))
                .isEmpty();
        // Read the drift after the run, so that it includes everything accepted before the run continued.
        WatchStore.Known known = table.known(id).orElseThrow();
        if (wentOn) {
            table.seen(id, known.seen(), now.plus(settings.again()));
            return;
        }
        List<Difference> fresh = fresh(found, known);
        List<Difference> certain = fresh.stream()
                .filter(difference -> difference.isAmong(known.seen()))
                .toList();
        if (!certain.isEmpty()) {
            // The run's row is locked before anything is written, as in a claim.
            triggers.wakeUp(id);
        }
        boolean unsure = certain.size() < fresh.size();
        table.untold(id, watched.at(), certain);
        table.seen(id, fresh, now.plus(unsure ? settings.again() : settings.every()));
    }

    /** A run whose cluster is checked for drift, with its position when the check started. */
    record Watched(Run run, Position at) {}
}
