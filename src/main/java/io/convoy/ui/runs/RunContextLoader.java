package io.convoy.ui.runs;

import io.convoy.api.http.CallerPermissions;
import io.convoy.api.identity.GateAnswerers;
import io.convoy.base.StepId;
import io.convoy.execution.run.Progress;
import io.convoy.execution.run.Run;
import io.convoy.execution.run.RunState;
import io.convoy.identity.roles.Permission;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.nodestatus.NodeStatusService;
import io.convoy.ui.page.ActionButton;
import io.convoy.ui.page.ActionButtons;
import io.convoy.ui.page.MoveDrawing;
import io.convoy.wave.state.MigrationStatus;
import io.convoy.wave.state.MigrationStatusService;
import io.convoy.wave.state.RunStatus;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Loads what a run's page shows about the run's cluster. */
@Singleton
class RunContextLoader {

    private final MigrationStatusService statuses;
    private final InventoryStore inventory;
    private final NodeStatusService nodeStatuses;
    private final GateAnswerers answerers;
    private final CallerPermissions permissions;

    RunContextLoader(
            MigrationStatusService statuses,
            InventoryStore inventory,
            NodeStatusService nodeStatuses,
            GateAnswerers answerers,
            CallerPermissions permissions) {
        this.statuses = statuses;
        this.inventory = inventory;
        this.nodeStatuses = nodeStatuses;
        this.answerers = answerers;
        this.permissions = permissions;
    }

    /**
     * The surroundings of a run.
     *
     * @param drawing the old and new nodes; null once the run has ended
     * @param buttons what can be done with the cluster, if this is its latest run and has ended
     * @param whoMayAnswer empty unless the run asks a question
     * @param mayAnswer whether the user has the permission to answer for this cluster
     */
    record RunContext(
            @Nullable MoveDrawing drawing, List<ActionButton> buttons, String whoMayAnswer, boolean mayAnswer) {}

    RunStatus loadStatus(Run run) {
        return statuses.readRun(run);
    }

    RunContext loadContext(RunPageView view) {
        Run run = view.run();
        if (run.state().isFinal()) {
            return new RunContext(null, listClusterButtons(run), "", false);
        }
        List<Progress.Part> parts = Optional.ofNullable(view.currentStep())
                .map(RunStepRow::progress)
                .map(Progress::parts)
                .orElse(List.of());
        return new RunContext(
                inventory
                        .find(run.cluster())
                        .map(cluster -> MoveDrawing.of(
                                cluster, nodeStatuses.readLastKnown(cluster).nodes(), parts))
                        .orElse(null),
                List.of(),
                Optional.ofNullable(view.question())
                        .map(question -> answerers.describe(run, StepId.parse(question.step())))
                        .orElse(""),
                permissions.hasPermission(Permission.GATE_ANSWER, run.cluster()));
    }

    private List<ActionButton> listClusterButtons(Run run) {
        if (run.state() instanceof RunState.Succeeded) {
            return List.of();
        }
        MigrationStatus status = statuses.readCluster(run.cluster());
        boolean isLatest = status.run().map(Run::id).equals(Optional.of(run.id()));
        return isLatest && status.state() == RunStatus.withoutStep(run).state()
                ? ActionButtons.forCluster(run.cluster().value(), status.state(), status.plan())
                : List.of();
    }
}
