package io.convoy.web.api.customer;

import io.convoy.identity.roles.Permission;
import io.convoy.inventory.applications.Application;
import io.convoy.program.rules.selection.ClusterTraits;
import io.convoy.program.rules.selection.Dimension;
import io.convoy.reporting.customer.CustomerCluster;
import io.convoy.reporting.customer.CustomerClusterService;
import io.convoy.web.api.applications.CallerApplications;
import io.convoy.web.api.http.CallerPermissions;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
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

    VisibleCustomerClusters(
            CustomerClusterService clusters, CallerPermissions permissions, CallerApplications applications) {
        this.applications = applications;
        this.clusters = clusters;
        this.permissions = permissions;
    }

    /** Lists the visible clusters, filtered by tenant and by cluster name. A null argument matches all clusters. */
    public List<CustomerCluster> listClusters(@Nullable String tenant, @Nullable String name) {
        List<Application> own = applications.listOwn();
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
                .toList();
    }
}
