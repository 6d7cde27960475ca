package io.convoy.web.console.aftercare;

import io.convoy.common.base.Plurals;
import io.convoy.common.base.Texts;
import io.convoy.identity.roles.Permission;
import io.convoy.migration.aftercare.OldDataDeleter;
import io.convoy.program.aftercare.AftercareItem;
import io.convoy.program.aftercare.ClusterAftercare;
import io.convoy.web.api.aftercare.AftercareSelections;
import io.convoy.web.api.aftercare.VisibleAftercare;
import io.convoy.web.api.http.RequiresPermission;
import io.convoy.web.console.page.PageSupport;
import io.convoy.web.console.page.PageView;
import io.convoy.web.console.page.Section;
import io.quarkus.qute.CheckedTemplate;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/** Serves the table of the aftercare of all moved clusters that the caller may see. */
@Path("/ui/aftercare")
@Blocking
@Produces(MediaType.TEXT_HTML)
class FleetAftercarePageResource {

    private final PageSupport pages;
    private final VisibleAftercare visible;

    private final AftercareSelections selections;

    FleetAftercarePageResource(PageSupport pages, VisibleAftercare visible, AftercareSelections selections) {
        this.selections = selections;
        this.pages = pages;
        this.visible = visible;
    }

    @CheckedTemplate(basePath = "aftercare", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record FleetAftercarePage(
            PageView page,
            List<AftercareView> clusters,
            long closed,
            long failed,
            long overdue,
            List<String> openItems,
            SelectionPreview selection)
            implements TemplateInstance {}

    /** The clusters of a selection in which an item is open. */
    record SelectionPreview(String item, String select, List<ClusterAftercare> clusters) {

        /** The forms name the clusters, so that they act on no cluster that the page has not shown. */
        public String names() {
            return clusters.stream().map(cluster -> cluster.cluster().value()).collect(Collectors.joining(", "));
        }

        public boolean canStart() {
            return clusters.stream()
                    .flatMap(cluster -> cluster.findItem(item).stream())
                    .anyMatch(found -> !found.manual());
        }

        public boolean deletesData() {
            return item.equals(OldDataDeleter.ITEM);
        }
    }

    @GET
    @RequiresPermission(value = Permission.FLEET_READ, anywhere = true)
    @Operation(hidden = true)
    public TemplateInstance showFleetAftercare(
            @QueryParam("item") @DefaultValue("") String item, @QueryParam("select") @DefaultValue("") String select) {
        PageView page = pages.createView(Section.AFTERCARE, "Aftercare");
        List<AftercareView> clusters = visible.listClusters().stream()
                .map(AftercareView::new)
                .sorted(AftercareView.BY_URGENCY)
                .toList();
        return new FleetAftercarePage(
                page,
                clusters,
                clusters.stream()
                        .filter(cluster -> cluster.aftercare().closed())
                        .count(),
                clusters.stream().filter(AftercareView::hasFailed).count(),
                clusters.stream().filter(AftercareView::isOverdue).count(),
                clusters.stream()
                        .flatMap(cluster -> cluster.aftercare().items().stream())
                        .filter(open -> !open.state().isSettled())
                        .map(AftercareItem::id)
                        .distinct()
                        .sorted()
                        .toList(),
                new SelectionPreview(
                        item,
                        select,
                        item.isEmpty()
                                ? List.of()
                                : selections.listOpen(
                                        select.isBlank() ? "name=*" : select, item, Permission.FLEET_READ)));
    }

    @POST
    @Path("/{item}/start")
    @RequiresPermission(value = Permission.MOVE_START, anywhere = true)
    @Operation(hidden = true)
    public Response submitStart(@PathParam("item") String item, @FormParam("select") @Nullable String select) {
        return redirect("started", selections.start(select, item));
    }

    @POST
    @Path("/{item}/confirm")
    @RequiresPermission(value = Permission.GATE_ANSWER, anywhere = true)
    @Operation(hidden = true)
    public Response submitConfirmation(
            @PathParam("item") String item,
            @FormParam("select") @Nullable String select,
            @FormParam("evidence") @Nullable String evidence) {
        return redirect("confirmed", selections.confirm(select, item, evidence));
    }

    private Response redirect(String action, AftercareSelections.AftercareResults results) {
        List<String> refusals = results.items().stream()
                .flatMap(result -> result.refusal().map(reason -> result.cluster() + " (" + reason + ")").stream())
                .toList();
        return pages.redirectWithMessage(
                "/ui/aftercare",
                "The item was " + action + " in "
                        + Plurals.format(results.items().size() - refusals.size(), "cluster")
                        + (refusals.isEmpty() ? "" : ". Refused: " + Texts.abbreviateList(refusals, 2)));
    }
}
