package io.convoy.wave.people;

import io.convoy.audit.AuditLog;
import io.convoy.base.Actor;
import io.convoy.base.ClusterName;
import io.convoy.base.Refusal;
import io.convoy.execution.engine.RunService;
import io.convoy.execution.run.Run;
import io.convoy.execution.run.RunState;
import io.convoy.wave.store.Choice;
import io.convoy.wave.store.ProgramStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;

/** Lets operators skip a cluster in the program, or include a skipped or rolled-back cluster again. */
@ApplicationScoped
public class Choices {

    private final ProgramStore store;
    private final RunService runs;
    private final AuditLog audit;
    private final Clock clock;

    Choices(ProgramStore store, RunService runs, AuditLog audit, Clock clock) {
        this.store = store;
        this.runs = runs;
        this.audit = audit;
        this.clock = clock;
    }

    /** Skips a cluster. The request is rejected if the cluster has an active run or has been migrated. */
    @Transactional
    public void skip(ClusterName cluster, String reason, Actor by) {
        if (reason.isBlank()) {
            throw Refusal.invalidAt("/reason", "A reason is required to skip a cluster");
        }
        store.lock();
        runs.findLatest(cluster).map(Run::state).ifPresent(state -> refuse(cluster, state));
        choose(cluster, new Choice(true, reason, by.name(), clock.instant()), "cluster.skipped", by);
    }

    /** Includes a skipped or rolled-back cluster again, with its approved plan. */
    @Transactional
    public void retry(ClusterName cluster, Actor by) {
        store.lock();
        Optional<RunState> last = runs.findLatest(cluster).map(Run::state);
        boolean rolledBack = last.filter(RunState.RolledBack.class::isInstance).isPresent();
        boolean skipped = Optional.ofNullable(store.choices().get(cluster))
                .filter(Choice::skips)
                .isPresent();
        if (!skipped && last.filter(RunState.Abandoned.class::isInstance).isPresent()) {
            throw Refusal.conflict("The run of " + cluster
                    + " was abandoned, so its plan no longer fits the cluster. Create and approve a new one: ./convoy plan "
                    + cluster);
        }
        if (!rolledBack && !skipped) {
            throw Refusal.conflict("Cluster " + cluster
                    + " is neither skipped nor rolled back, and its run does not need attention: ./convoy explain "
                    + cluster
                    + " shows its state");
        }
        choose(cluster, new Choice(false, "", by.name(), clock.instant()), "cluster.retried", by);
    }

    private void choose(ClusterName cluster, Choice choice, String act, Actor by) {
        store.save(cluster, choice);
        audit.record(by, act, cluster.value(), choice.skips() ? Map.of("reason", choice.reason()) : Map.of());
    }

    private static void refuse(ClusterName cluster, RunState state) {
        if (!state.isFinal() || state instanceof RunState.Succeeded) {
            throw Refusal.conflict("Cluster " + cluster + " cannot be skipped: its run is " + state.word());
        }
    }
}
