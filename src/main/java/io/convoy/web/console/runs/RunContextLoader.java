package io.convoy.web.console.runs;

import io.convoy.common.base.DurationText;
import io.convoy.common.base.StepId;
import io.convoy.identity.roles.Permission;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.runner.RunTuner;
import io.convoy.migration.nodestatus.NodeStatusService;
import io.convoy.program.scheduling.state.MigrationStatus;
import io.convoy.program.scheduling.state.MigrationStatusService;
import io.convoy.program.scheduling.state.RunStatus;
import io.convoy.web.api.http.CallerPermissions;
import io.convoy.web.api.identity.GateAnswerers;
import io.convoy.web.console.page.ActionButton;
import io.convoy.web.console.page.ActionButtons;
import io.convoy.web.console.page.MoveDrawing;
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
    private final RunTuner tuner;
    private final CallerPermissions permissions;

    RunContextLoader(
            MigrationStatusService statuses,
            InventoryStore inventory,
            NodeStatusService nodeStatuses,
            GateAnswerers answerers,
            RunTuner tuner,
            CallerPermissions permissions) {
        this.statuses = statuses;
        this.inventory = inventory;
        this.nodeStatuses = nodeStatuses;
        this.answerers = answerers;
        this.tuner = tuner;
        this.permissions = permissions;
    }

    /**
     * The data about a run's cluster and the user's permissions that the run's page needs.
     *
     * @param drawing the diagram of the old and new nodes; null once the run has ended
     * @param buttons the actions offered for the cluster; empty unless this is its latest run and ended without success
     * @param whoMayAnswer describes who may answer the question that the run asks an operator; empty if it asks none
     * @param mayAnswer whether the user may answer the questions of this cluster's runs
     * @param throttle describes the run's throttle; empty if it cannot have one
     * @param longestFreeze empty if the run has none that can be changed
     */
    record RunContext(
            @Nullable MoveDrawing drawing,
            List<ActionButton> buttons,
            String whoMayAnswer,
            boolean mayAnswer,
            String throttle,
            String longestFreeze) {}

    RunStatus loadStatus(Run run) {
        return statuses.readRun(run);
    }

    RunContext loadContext(RunPageView view) {
        Run run = view.run();
        if (run.state().isFinal()) {
            return new RunContext(null, listClusterButtons(run), "", false, "", "");
        }
        List<Progress.Part> parts = Optional.ofNullable(view.currentStep())
                .map(RunStepRow::progress)
                .map(Progress::parts)
                .orElse(List.of());
        Optional<RunTuner.RunThrottle> tuning = tuner.findThrottle(run);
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
                permissions.hasPermission(Permission.GATE_ANSWER, run.cluster()),
                tuning.map(RunTuner.RunThrottle::describe).orElse(""),
                tuning.flatMap(RunTuner.RunThrottle::longestFreeze)
                        .map(DurationText::format)
                        .orElse(""));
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
