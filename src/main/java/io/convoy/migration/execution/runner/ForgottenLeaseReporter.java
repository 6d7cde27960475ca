package io.convoy.migration.execution.runner;

import io.convoy.common.base.Actor;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.migration.execution.guard.ForgottenLeaseProbe;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.execution.store.RunPlanSource;
import io.convoy.migration.execution.store.RunStore;
import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Names forgotten temporary settings in the message of a restored run that is stopped or paused. Such a run is not polled, and may be
 * abandoned without another poll, while a freeze or a throttle harms the cluster.
 */
@ApplicationScoped
class ForgottenLeaseReporter {

    /** Separates the findings from the reason why the run has stopped. */
    private static final String HEADING = ". Settings that the backup does not know: ";

    private final List<ForgottenLeaseProbe> probes;
    private final RunStore store;
    private final NoteStore notes;
    private final RunPlanSource plans;
    private final InventoryStore inventory;
    private final RunCommands commands;

    ForgottenLeaseReporter(
            @All List<ForgottenLeaseProbe> probes,
            RunStore store,
            NoteStore notes,
            RunPlanSource plans,
            InventoryStore inventory,
            RunCommands commands) {
        this.probes = probes;
        this.store = store;
        this.notes = notes;
        this.plans = plans;
        this.inventory = inventory;
        this.commands = commands;
    }

    @Transactional
    List<Run> listUncomparedRuns() {
        return store.listActiveRuns().stream()
                .filter(run -> !run.state().isDriven() && RestoredRecord.awaitsComparison(notes.open(run.id())))
                .toList();
    }

    /** Reads the cluster, so it must be called outside a transaction. */
    void report(Run run) {
        findPosition(run).ifPresent(position -> inventory
                .find(run.cluster())
                .ifPresent(cluster -> saveFindings(
                        run,
                        probes.stream()
                                .flatMap(probe -> probe.describeForgottenLeases(cluster, position).stream())
                                .toList())));
    }

    @Transactional
    Optional<Position> findPosition(Run run) {
        return plans.findReadablePlan(run).map(plan -> Position.of(run, plan));
    }

    @Transactional
    void saveFindings(Run probed, List<String> findings) {
        Run run = commands.lock(probed.id());
        if (run.epoch() == probed.epoch() && run.state() instanceof RunState.Active stop && !stop.isDriven()) {
            String reason = stop.reason().split(Pattern.quote(HEADING), 2)[0]
                    + (findings.isEmpty() ? "" : HEADING + String.join(". ", findings));
            if (!reason.equals(stop.reason())) {
                commands.changeState(run, replaceReason(stop, reason), Actor.CONVOY);
            }
        }
    }

    private static RunState replaceReason(RunState.Active state, String reason) {
        if (state instanceof RunState.NeedsAttention stop) {
            return stop.isRestored() ? stop.stoppedByRestore(reason) : stop.needsAttention(reason);
        }
        return state.paused(reason);
    }
}
