package io.convoy.ui.clusters;

import io.convoy.api.inventory.ClusterSummary;
import io.convoy.execution.engine.RunService;
import io.convoy.hooks.freeze.OperatorFreezes;
import io.convoy.hooks.permits.SchemaPermits;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.ClusterHistory;
import io.convoy.nodestatus.NodeStatusService;
import io.convoy.plan.review.PlanService;
import io.convoy.wave.service.Explanation;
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

    ClusterViewLoader(
            NodeStatusService statuses,
            SchemaPermits permits,
            OperatorFreezes freezes,
            PlanService plans,
            RunService runs,
            ClusterHistory history) {
        this.statuses = statuses;
        this.permits = permits;
        this.freezes = freezes;
        this.plans = plans;
        this.runs = runs;
        this.history = history;
    }

    ClusterView loadView(Cluster cluster, ClusterSummary summary, Explanation explanation) {
        return new ClusterView(
                summary,
                cluster.datacenters(),
                explanation,
                statuses.readLastKnown(cluster),
                permits.listOpen(cluster.name()),
                freezes.find(cluster.name()),
                plans.listRevisions(cluster.name()),
                plans.findActiveApproval(cluster.name()),
                runs.listByCluster(cluster.name()),
                history.listRecentChanges(cluster.name()));
    }

    Optional<List<String>> listClients(Cluster cluster) {
        return plans.describeClients(cluster);
    }
}
