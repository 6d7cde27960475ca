package io.convoy.ui.clusters;

import io.convoy.api.http.CallerPermissions;
import io.convoy.api.inventory.ClusterSummary;
import io.convoy.base.CommandAdvice;
import io.convoy.execution.engine.RunService;
import io.convoy.hooks.freeze.OperatorFreezes;
import io.convoy.hooks.permits.SchemaPermits;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.ClusterHistory;
import io.convoy.nodestatus.ClusterStatus;
import io.convoy.nodestatus.NodeStatusService;
import io.convoy.plan.review.PlanService;
import io.convoy.ui.page.MoveDrawing;
import io.convoy.wave.service.ClusterDates;
import io.convoy.wave.service.Explanation;
import io.convoy.wave.state.MigrationState;
import io.convoy.wave.state.MigrationStatus;
import io.convoy.wave.state.MigrationStatusService;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;

/** Loads the status, plans, runs and history of one cluster for its page. */
@Singleton
class ClusterViewLoader {

    private final NodeStatusService statuses;
    private final SchemaPermits permits;
    private final OperatorFreezes freezes;
    private final PlanService plans;
    private final RunService runs;
    private final ClusterHistory history;
    private final MigrationStatusService migrationStatuses;
    private final CallerPermissions permissions;

    ClusterViewLoader(
            NodeStatusService statuses,
            SchemaPermits permits,
            OperatorFreezes freezes,
            PlanService plans,
            RunService runs,
            ClusterHistory history,
            MigrationStatusService migrationStatuses,
            CallerPermissions permissions) {
        this.statuses = statuses;
        this.permits = permits;
        this.freezes = freezes;
        this.plans = plans;
        this.runs = runs;
        this.history = history;
        this.migrationStatuses = migrationStatuses;
        this.permissions = permissions;
    }

    ClusterView loadView(
            Cluster cluster, ClusterSummary summary, Explanation explanation, Optional<ClusterDates> dates) {
        ClusterStatus status = statuses.readLastKnown(cluster);
        return new ClusterView(
                summary,
                MoveDrawing.of(cluster, status.nodes(), List.of()),
                dates,
                describeState(cluster, explanation),
                explanation,
                status,
                permits.listOpen(cluster.name()),
                freezes.find(cluster.name()),
                plans.listRevisions(cluster.name()),
                plans.findActiveApproval(cluster.name()),
                runs.listByCluster(cluster.name()),
                history.listRecentChanges(cluster.name()));
    }

    /**
     * Explains the cluster's state. Advice to run a CLI command is removed from the general explanation, because the
     * page offers buttons instead. The reason of an active or abandoned run keeps such advice, because it may name a
     * command that has no button.
     */
    private String describeState(Cluster cluster, Explanation explanation) {
        MigrationStatus status = migrationStatuses.readCluster(cluster.name());
        boolean hasActiveRun =
                status.run().filter(run -> !run.state().isFinal()).isPresent();
        if (hasActiveRun || status.state() == MigrationState.ABANDONED) {
            return permissions.redactReason(status.reason());
        }
        boolean hasHiddenObstacle = status.state() == MigrationState.BLOCKED
                && permissions.canSeeAllClusters()
                && explanation.keptBy().filter("BLOCKED"::equals).isEmpty();
        return hasHiddenObstacle ? status.reason() : CommandAdvice.removeFrom(explanation.reason());
    }

    Optional<List<String>> listClients(Cluster cluster) {
        return plans.describeClients(cluster);
    }
}
