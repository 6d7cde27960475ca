package io.convoy.migration.execution.drift;

import io.convoy.common.base.RunId;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.DriftStore;
import io.convoy.migration.execution.store.RunPlanSource;
import io.convoy.migration.execution.store.RunStore;
import io.convoy.migration.execution.triggers.RunTriggers;
import io.convoy.migration.plan.model.ChangePlan;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs the transactions around each check for drift (changes made to a cluster outside its run): one reserves the check
 * for this instance, and one stores its result.
 *
 * <p>A difference counts only if two consecutive checks find it, which filters out nodes with stale metadata. A result
 * is discarded if the run moved to another step during the check. Confirmed drift is stored for the run's next poll,
 * which reports it.
 */
@ApplicationScoped
class DriftLedger {

    private final RunStore store;
    private final DriftStore driftStore;
    private final RunPlanSource plans;
    private final RunTriggers triggers;
    /**
     * The check intervals: {@code every()} is the regular one, and {@code again()} the shorter one that applies when a
     * difference needs confirmation or the run has moved to another step.
     */
    private final DriftCheckSettings settings;

    DriftLedger(
            RunStore store,
            DriftStore driftStore,
            RunPlanSource plans,
            RunTriggers triggers,
            DriftCheckSettings settings) {
        this.store = store;
        this.driftStore = driftStore;
        this.plans = plans;
        this.triggers = triggers;
        this.settings = settings;
    }

    /** Reserves for this instance up to {@code limit} runs whose cluster is due to be checked for outside changes. */
    @Transactional
    List<RunId> claimDueRuns(int limit, Instant now) {
        return driftStore.claimDueRuns(now, now.plus(settings.again()), now.plus(settings.every()), limit);
    }

    /** Returns the run and its position, or empty if the run is no longer being polled or its plan is unreadable. */
    @Transactional
    Optional<WatchedRun> findWatchedRun(RunId id) {
        return store.findRun(id).filter(run -> run.state().isDriven()).flatMap(run -> plans.findReadablePlan(run)
                .map(plan -> new WatchedRun(run, Position.of(run, plan))));
    }

    /** Returns the plan of a run that needs attention. */
    @Transactional
    Optional<ChangePlan> findPlanOfFailedRun(RunId id) {
        return store.findRun(id)
                .filter(run -> run.state() instanceof RunState.NeedsAttention)
                .flatMap(plans::findReadablePlan);
    }

    /** Returns the differences that no operator has accepted. */
    @Transactional
    List<Difference> filterUnaccepted(RunId run, List<Difference> differences) {
        return driftStore
                .findDriftState(run)
                .map(driftState -> removeAccepted(differences, driftState))
                .orElse(differences);
    }

    /** Returns whether the previous check found this difference too. */
    @Transactional
    boolean wasObserved(RunId run, Difference difference) {
        return driftStore
                .findDriftState(run)
                .filter(state -> difference.isAmong(state.observed()))
                .isPresent();
    }

    private static List<Difference> removeAccepted(List<Difference> differences, DriftStore.DriftState driftState) {
        return differences.stream()
                .filter(difference -> !difference.isAmong(driftState.accepted()))
                .toList();
    }

    @Transactional
    void disableChecks(RunId run) {
        driftStore.disableChecks(run);
    }

    /**
     * Stores the drift (changes made to the cluster outside the run) that a check found. A change is passed to the run
     * for reporting only if the previous check found it too. The result is discarded if the run has moved to another
     * step since the check started.
     */
    @Transactional
    void recordResult(
            WatchedRun watchedRun, List<Difference> differences, Optional<Difference> amendable, Instant now) {
        RunId id = watchedRun.run().id();
        boolean hasAdvanced = findWatchedRun(id)
                .filter(current -> current.position().isSameAs(watchedRun.position()))
                .filter(current ->
                        current.run().planDigest().equals(watchedRun.run().planDigest()))
                .isEmpty();
        // Read the accepted drift only after the run's state. An operator accepts drift by continuing the run, so this
        // order never sees a continued run without the drift that was accepted with it.
        DriftStore.DriftState driftState = driftStore.findDriftState(id).orElseThrow();
        if (hasAdvanced) {
            driftStore.saveObservedDrift(id, driftState.observed(), now.plus(settings.again()));
            return;
        }
        List<Difference> unaccepted = removeAccepted(differences, driftState);
        List<Difference> confirmed = unaccepted.stream()
                .filter(difference -> difference.isAmong(driftState.observed()))
                .toList();
        if (!confirmed.isEmpty()) {
            // Waking the run also locks its row. This must precede the writes below, because a poll of the run also
            // locks that row first, and the opposite order could deadlock.
            triggers.wakeUp(id);
        }
        boolean hasUnconfirmed = confirmed.size() < unaccepted.size()
                || amendable
                        .filter(sighting -> !sighting.isAmong(driftState.observed()))
                        .isPresent();
        driftStore.saveUnreportedDrift(id, watchedRun.position(), confirmed);
        driftStore.saveObservedDrift(
                id,
                Stream.concat(unaccepted.stream(), amendable.stream()).toList(),
                now.plus(hasUnconfirmed ? settings.again() : settings.every()));
    }

    /** A run whose cluster is checked for drift, with its position when the check started. */
    record WatchedRun(Run run, Position position) {}
}
