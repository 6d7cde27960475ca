package io.convoy.ui.clusters;

import io.convoy.api.inventory.ClusterSummary;
import io.convoy.execution.run.Run;
import io.convoy.hooks.permits.OperatorFreeze;
import io.convoy.hooks.permits.Permit;
import io.convoy.inventory.model.ClusterKind;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.store.ClusterHistory;
import io.convoy.nodestatus.ClusterStatus;
import io.convoy.plan.review.Approval;
import io.convoy.plan.review.PlanRevision;
import io.convoy.ui.page.PageView;
import io.convoy.ui.page.StateStyle;
import io.convoy.wave.service.Explanation;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The data on a cluster's page.
 *
 * @param datacenters the datacenters in the inventory, which are shown until the live nodes have been probed
 * @param why the explanation of why the cluster is or is not migrating
 * @param status the last known state of the nodes
 * @param permits the time-limited permissions that client jobs currently hold to change the schema
 * @param operatorFreeze an operator's ban on schema changes, if any
 * @param plans the plan revisions, newest first
 * @param approval the active approval of a plan, if any
 * @param history the recent changes that inventory imports made to the cluster
 */
record ClusterView(
        ClusterSummary cluster,
        List<Datacenter> datacenters,
        Explanation why,
        ClusterStatus status,
        List<Permit> permits,
        Optional<OperatorFreeze> operatorFreeze,
        List<PlanRevision> plans,
        Optional<Approval> approval,
        List<Run> runs,
        List<ClusterHistory.ImportedChange> history) {

    /** One row in the list of the cluster's runs. */
    record ClusterRunRow(Run run) {
        public StateStyle style() {
            return StateStyle.ofRun(run.state().word());
        }
    }

    public StateStyle style() {
        return StateStyle.ofRun(cluster.state());
    }

    /** Returns the formatted data size, or an empty string if it is unknown. */
    public String size() {
        return cluster.dataSize() == null ? "" : PageView.formatSize(cluster.dataSize());
    }

    public @Nullable OperatorFreeze freeze() {
        return operatorFreeze.orElse(null);
    }

    /** Returns whether an operator can ban schema changes on this cluster, which is possible only for Cassandra. */
    public boolean canBeFrozen() {
        return cluster.kind().equals(ClusterKind.CASSANDRA.word());
    }

    public TopologyView topology() {
        return TopologyView.of(status.nodes());
    }

    public @Nullable Instant expectedStart() {
        return why.expectedStart().orElse(null);
    }

    /** Returns when the nodes' status was last read, or null if it has not been. */
    public @Nullable Instant seenAt() {
        return status.asOf().orElse(null);
    }

    public List<ClusterRunRow> runRows() {
        return runs.stream().map(ClusterRunRow::new).toList();
    }

    /** Returns the active run, or null if there is none. */
    public @Nullable Run activeRun() {
        return runs.stream().filter(run -> !run.state().isFinal()).findFirst().orElse(null);
    }

    public boolean isApproved(PlanRevision revision) {
        return approval.filter(activeApproval -> activeApproval.revision() == revision.revision())
                .isPresent();
    }
}
