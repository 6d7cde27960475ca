package io.convoy.ui.fleet;

import io.convoy.api.http.CallerIdentity;
import io.convoy.api.http.Needs;
import io.convoy.api.inventory.ClusterFilter;
import io.convoy.api.inventory.FleetList;
import io.convoy.identity.roles.Permission;
import io.convoy.ui.page.Address;
import io.convoy.ui.page.PageView;
import io.convoy.ui.page.Pages;
import io.convoy.ui.page.Section;
import io.quarkus.qute.CheckedTemplate;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/** Previews a bulk action for each selected cluster, and executes it once the user confirms. */
@Path("/ui/bulk")
@Blocking
@Produces(MediaType.TEXT_HTML)
class BulkResource {

    private final Pages pages;
    private final FleetList fleet;
    private final BulkPreviews previews;
    private final BulkWork work;
    private final CallerIdentity caller;

    BulkResource(Pages pages, FleetList fleet, BulkPreviews previews, BulkWork work, CallerIdentity caller) {
        this.pages = pages;
        this.fleet = fleet;
        this.previews = previews;
        this.work = work;
        this.caller = caller;
    }

    /**
     * The template of the preview.
     *
     * @param given the submitted selection
     * @param form the URL that executes the action
     * @param back the URL of the cluster list
     * @param changes the differences from the preview that the user had confirmed; empty for a first preview
     */
    @CheckedTemplate(basePath = "fleet", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record BulkPage(PageView page, BulkPreview preview, BulkForm given, String form, String back, List<String> changes)
            implements TemplateInstance {}

    /** The template of the result, which is shown if the action failed or is still running for some clusters. */
    @CheckedTemplate(basePath = "fleet", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record ResultPage(PageView page, BulkResult result, String back) implements TemplateInstance {}

    @POST
    @Needs(value = Permission.FLEET_READ, anywhere = true)
    @Operation(hidden = true)
    public TemplateInstance preview(
            @BeanParam ClusterFilter filter, @BeanParam BulkForm form, @FormParam("action") @Nullable String action) {
        return page(previews.of(BulkOrder.parse(action), form.chosen(fleet, filter)), form, List.of());
    }

    @POST
    @Path("/plan")
    @Needs(value = Permission.PLAN_MAKE, anywhere = true)
    @Operation(hidden = true)
    public Response plan(@BeanParam ClusterFilter filter, @BeanParam BulkForm form) {
        return perform(new BulkOrder(BulkAction.PLAN), filter, form);
    }

    @POST
    @Path("/hold")
    @Needs(value = Permission.MOVE_STOP, anywhere = true)
    @Operation(hidden = true)
    public Response hold(@BeanParam ClusterFilter filter, @BeanParam BulkForm form) {
        return perform(new BulkOrder(BulkAction.HOLD), filter, form);
    }

    @POST
    @Path("/release")
    @Needs(value = Permission.MOVE_START, anywhere = true)
    @Operation(hidden = true)
    public Response release(@BeanParam ClusterFilter filter, @BeanParam BulkForm form) {
        return perform(new BulkOrder(BulkAction.RELEASE), filter, form);
    }

    @POST
    @Path("/skip")
    @Needs(value = Permission.MOVE_STOP, anywhere = true)
    @Operation(hidden = true)
    public Response skip(@BeanParam ClusterFilter filter, @BeanParam BulkForm form) {
        return perform(new BulkOrder(BulkAction.SKIP), filter, form);
    }

    @POST
    @Path("/wave")
    @Needs(Permission.PROGRAM_WRITE)
    @Operation(hidden = true)
    public Response put(
            @BeanParam ClusterFilter filter, @BeanParam BulkForm form, @FormParam("wave") @Nullable String wave) {
        return perform(new BulkOrder(BulkAction.WAVE, wave == null ? "" : wave), filter, form);
    }

    private Response perform(BulkOrder order, ClusterFilter filter, BulkForm form) {
        String why = form.reasonFor(order.action());
        BulkPreview preview = previews.of(order, form.chosen(fleet, filter));
        List<String> changes = preview.changesSince(form.seenOrEmpty());
        if (!changes.isEmpty()) {
            return Response.status(Response.Status.PRECONDITION_FAILED)
                    .entity(page(preview, form, changes))
                    .build();
        }
        BulkResult result = work.perform(preview, why, caller.actor());
        String said = order.done(result.done());
        return result.done().size() == result.clusters().size()
                ? pages.next(list(), said)
                : Response.ok(new ResultPage(pages.of(Section.FLEET, said).still(), result, list()))
                        .build();
    }

    private BulkPage page(BulkPreview preview, BulkForm form, List<String> changes) {
        Address address =
                pages.address().at("/ui/bulk/" + preview.order().action().word());
        PageView page = pages.of(Section.FLEET, preview.title()).still();
        return new BulkPage(page, preview, form, address.toString(), list(), changes);
    }

    private String list() {
        return pages.address().at("/ui/clusters").toString();
    }
}
