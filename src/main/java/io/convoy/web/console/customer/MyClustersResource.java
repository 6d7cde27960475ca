package io.convoy.web.console.customer;

import io.convoy.identity.roles.Permission;
import io.convoy.program.scheduling.lifecycle.MigrationState;
import io.convoy.reporting.customer.CustomerCluster;
import io.convoy.web.api.applications.CallerApplications;
import io.convoy.web.api.customer.VisibleCustomerClusters;
import io.convoy.web.api.http.RequiresPermission;
import io.convoy.web.console.applications.BoardRow;
import io.convoy.web.console.page.PageSupport;
import io.convoy.web.console.page.PageView;
import io.convoy.web.console.page.Section;
import io.convoy.web.console.page.StateStyle;
import io.quarkus.qute.CheckedTemplate;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/** Serves the page that shows the owners of clusters and of applications their clusters, their dates and what they must do. */
@Path(MyClustersResource.PATH)
@Blocking
@Produces(MediaType.TEXT_HTML)
class MyClustersResource {

    static final String PATH = "/ui/my-clusters";

    private final PageSupport pages;
    private final VisibleCustomerClusters clusters;
    private final CallerApplications applications;

    MyClustersResource(PageSupport pages, VisibleCustomerClusters clusters, CallerApplications applications) {
        this.applications = applications;
        this.pages = pages;
        this.clusters = clusters;
    }

    /** One cluster in the page's table of migration dates. */
    public record ClusterRow(CustomerCluster cluster, StateStyle style) {

        static ClusterRow of(CustomerCluster cluster) {
            StateStyle style = StateStyle.of(cluster.migrationState());
            return new ClusterRow(cluster, new StateStyle(style.icon(), style.colour(), cluster.status()));
        }
    }

    /**
     * The template of the page.
     *
     * @param isNarrowed whether the request has filtered the page to a single cluster
     * @param next the cluster with the earliest upcoming cutover
     * @param end when the last migration ends; empty if any cluster that is not skipped has no end date
     */
    @CheckedTemplate(basePath = "customer", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record MyClustersPage(
            PageView page,
            boolean isNarrowed,
            List<ClusterRow> rows,
            long moved,
            Optional<CustomerCluster> next,
            Optional<Instant> end,
            List<TaskGroup> groups,
            List<BoardRow> board,
            List<CustomerCluster> withSettings)
            implements TemplateInstance {}

    @GET
    @RequiresPermission(value = Permission.APPLICATION_READ, anywhere = true)
    @Operation(hidden = true)
    public TemplateInstance showMyClusters(
            @QueryParam("tenant") @Nullable String tenant, @QueryParam("cluster") @Nullable String name) {
        PageView page = pages.createView(Section.MY_CLUSTERS, "Your clusters");
        List<CustomerCluster> visible = clusters.listClusters(tenant, name);
        boolean isEndKnown = visible.stream()
                .allMatch(cluster -> cluster.end().isPresent() || cluster.migrationState() == MigrationState.SKIPPED);
        return new MyClustersPage(
                page,
                name != null,
                visible.stream().map(ClusterRow::of).toList(),
                visible.stream()
                        .filter(cluster -> cluster.migrationState() == MigrationState.MOVED)
                        .count(),
                visible.stream()
                        .filter(cluster -> cluster.cutover().isPresent() && !cluster.tentative())
                        .min(Comparator.comparing(cluster -> cluster.cutover().orElseThrow())),
                visible.stream()
                        .flatMap(cluster -> cluster.end().stream())
                        .max(Instant::compareTo)
                        .filter(last -> isEndKnown),
                TaskGroup.listAll(visible),
                BoardRow.listOf(
                        applications.listActiveRows().stream()
                                .filter(row -> visible.stream()
                                        .anyMatch(cluster ->
                                                cluster.cluster().value().equals(row.cluster())))
                                .toList(),
                        applications),
                visible.stream()
                        .filter(cluster -> !cluster.settings().isEmpty())
                        .toList());
    }
}
