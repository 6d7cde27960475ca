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
 * The transactions around every look for what somebody else has changed: one takes it, one notes what it saw.
 *
 * <p>A difference counts when two looks in a row have seen it, so that a node that has not heard of the latest yet is believed by
 * nobody; and not when the run went on while somebody looked. It is then left for the run's next claim, which tells of it.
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

    /** Runs at whose clusters the caller has to look, a few at a time. */
    @Transactional
    List<RunId> take(int most, Instant now) {
        return table.take(now, now.plus(settings.again()), now.plus(settings.every()), most);
    }

    /** The run and where it stands; empty where Convoy does not drive it any more. */
    @Transactional
    Optional<Watched> watched(RunId id) {
        return store.findRun(id).filter(run -> run.state().isDriven()).flatMap(run -> plans.ifReadable(run)
                .map(plan -> new Watched(run, Position.of(run, plan))));
    }

    /** Those that nobody has accepted. */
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

    /** Notes what was seen of the cluster while its run stood there. */
    @Transactional
    void settle(Watched watched, List<Difference> found, Instant now) {
        RunId id = watched.run().id();
        boolean wentOn = watched(id)
                .filter(present -> present.at().isSameAs(watched.at()))
                .isEmpty();
        // Read after the run: what was accepted before it went on is known here.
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

    /** A run whose cluster is looked at. */
    record Watched(Run run, Position at) {}
}
