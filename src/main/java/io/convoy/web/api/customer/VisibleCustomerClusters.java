package io.convoy.web.api.customer;

import io.convoy.common.base.ClusterName;
import io.convoy.identity.roles.Permission;
import io.convoy.inventory.applications.Application;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.program.rules.selection.ClusterTraits;
import io.convoy.program.rules.selection.Dimension;
import io.convoy.reporting.customer.CustomerCluster;
import io.convoy.reporting.customer.CustomerClusterService;
import io.convoy.reporting.customer.OwnerTasks;
import io.convoy.web.api.applications.CallerApplications;
import io.convoy.web.api.http.CallerPermissions;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Lists the clusters that the caller may see or whose applications the caller owns, each with the dates and tasks that concern its customer. The API and the
 * console share this class.
 */
@ApplicationScoped
public class VisibleCustomerClusters {

    private final CustomerClusterService clusters;
    private final CallerPermissions permissions;
    private final CallerApplications applications;
    private final RunService runs;

    VisibleCustomerClusters(
            CustomerClusterService clusters,
            CallerPermissions permissions,
            CallerApplications applications,
            RunService runs) {
        this.runs = runs;
        this.applications = applications;
        this.clusters = clusters;
        this.permissions = permissions;
    }

    /** Lists the visible clusters, filtered by tenant and by cluster name. A null argument matches all clusters. */
    public List<CustomerCluster> listClusters(@Nullable String tenant, @Nullable String name) {
        List<Application> own = applications.listOwn();
        List<Application> visible = applications.loadVisible().applications();
        Map<ClusterName, Run> active = runs.listActive().stream().collect(Collectors.toMap(Run::cluster, run -> run));
        return clusters
                .listClusters(cluster -> (permissions.hasPermission(Permission.APPLICATION_READ, cluster.name())
                                || own.stream().anyMatch(application -> application.usesCluster(cluster.name())))
                        && (tenant == null
                                || ClusterTraits.of(cluster)
                                        .valuesIn(Dimension.CUSTOMER)
                                        .contains(tenant))
                        && (name == null || cluster.name().value().equals(name)))
                .stream()
                .map(cluster -> permissions.hasPermission(Permission.FLEET_READ, cluster.cluster())
                        ? cluster
                        : cluster.withoutRequests())
                .map(cluster -> Optional.ofNullable(active.get(cluster.cluster()))
                        .map(run -> cluster.withOwnTasks(readTasks(run, visible)))
                        .orElse(cluster))
                .sorted(CustomerClusterService.ORDER)
                .toList();
    }

    private OwnerTasks readTasks(Run run, List<Application> visible) {
        List<Application> users = visible.stream()
                .filter(application -> application.usesCluster(run.cluster())
                        && applications.canAnswer(run.cluster(), application.name()))
                .toList();
        return new OwnerTasks(
                users,
                applications.listRows(run).stream()
                        .filter(row -> applications.canAnswer(run.cluster(), row.application()))
                        .toList(),
                users.isEmpty() || !run.state().isDriven() ? Optional.empty() : runs.findRequest(run));
    }
}
