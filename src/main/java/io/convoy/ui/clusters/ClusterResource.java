package io.convoy.ui.clusters;

import io.convoy.api.http.Needs;
import io.convoy.api.inventory.ClusterSummary;
import io.convoy.api.inventory.Clusters;
import io.convoy.api.inventory.FleetList;
import io.convoy.api.program.SeenExplanations;
import io.convoy.base.ClusterName;
import io.convoy.identity.roles.Permission;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.StoredCluster;
import io.convoy.ui.page.PageView;
import io.convoy.ui.page.Pages;
import io.convoy.ui.page.Section;
import io.quarkus.qute.CheckedTemplate;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** Serves the pages of one cluster, for its owner and for the operators who migrate it. */
@Path("/ui/clusters/{name}")
@Blocking
@Produces(MediaType.TEXT_HTML)
class ClusterResource {

    private final Pages pages;
    private final Clusters clusters;
    private final FleetList fleet;
    private final SeenExplanations explanations;
    private final ClusterRecords records;

    ClusterResource(
            Pages pages, Clusters clusters, FleetList fleet, SeenExplanations explanations, ClusterRecords records) {
        this.pages = pages;
        this.clusters = clusters;
        this.fleet = fleet;
        this.explanations = explanations;
        this.records = records;
    }

    /** The template of the cluster page: its migration status, nodes, plans and runs. */
    @CheckedTemplate(basePath = "clusters", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record ClusterPage(PageView page, ClusterView view) implements TemplateInstance {}

    @GET
    @Needs(Permission.FLEET_READ)
    @Operation(hidden = true)
    public TemplateInstance page(@PathParam("name") String text) {
        StoredCluster stored = clusters.named(text);
        ClusterName name = stored.cluster().name();
        PageView page = pages.of(Section.FLEET, name.value());
        return new ClusterPage(
                page, records.view(stored.cluster(), fleet.summary(stored.cluster()), explanations.of(name)));
    }

    /**
     * The template that lists a cluster's clients.
     *
     * @param clients one line per client; empty if the cluster cannot be read
     */
    @CheckedTemplate(basePath = "clusters", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record ClientsPage(PageView page, ClusterSummary cluster, Optional<List<String>> clients)
            implements TemplateInstance {}

    /** Lists the cluster's clients. This is a separate page because it queries the live cluster. */
    @GET
    @Path("/clients")
    @Needs(Permission.FLEET_READ)
    @Operation(hidden = true)
    public TemplateInstance clients(@PathParam("name") String text) {
        Cluster cluster = clusters.named(text).cluster();
        return new ClientsPage(
                pages.of(Section.FLEET, "Who uses " + cluster.name()).still(),
                fleet.summary(cluster),
                records.clients(cluster));
    }
}
