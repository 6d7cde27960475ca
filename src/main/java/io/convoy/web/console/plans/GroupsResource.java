package io.convoy.web.console.plans;

import io.convoy.identity.roles.Permission;
import io.convoy.web.api.http.RequiresPermission;
import io.convoy.web.api.plans.ReviewGroup;
import io.convoy.web.api.plans.ReviewGroupDetail;
import io.convoy.web.api.plans.ReviewGroups;
import io.convoy.web.console.page.ConsoleUrl;
import io.convoy.web.console.page.PageSupport;
import io.convoy.web.console.page.PageView;
import io.convoy.web.console.page.Section;
import io.quarkus.qute.CheckedTemplate;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/** Serves the page that lists groups of similar change plans, and the page that compares the plans of one group. */
@Path("/ui/plans/groups")
@Blocking
@Produces(MediaType.TEXT_HTML)
class GroupsResource {

    private final PageSupport pages;
    private final ReviewGroups groups;

    GroupsResource(PageSupport pages, ReviewGroups groups) {
        this.pages = pages;
        this.groups = groups;
    }

    /** The template of the list. {@code wave} is empty for the whole fleet. */
    @CheckedTemplate(basePath = "plans", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record GroupsPage(PageView page, List<ReviewGroup> groups, String wave, String query) implements TemplateInstance {}

    /** The template of one group. */
    @CheckedTemplate(basePath = "plans", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record GroupPage(PageView page, GroupView view) implements TemplateInstance {}

    @GET
    @RequiresPermission(value = Permission.FLEET_READ, anywhere = true)
    @Operation(hidden = true)
    public TemplateInstance showGroups(@QueryParam("wave") @Nullable String wave) {
        PageView page = pages.createView(Section.PLANS, "Groups of alike plans");
        ConsoleUrl url = pages.currentUrl();
        return new GroupsPage(
                page, groups.listGroups(wave), url.value("wave"), url.at("").toString());
    }

    /**
     * Shows one group. Live updates are off, so that the approval form keeps the digests of the plans that the reviewer
     * has seen.
     */
    @GET
    @Path("/{id}")
    @RequiresPermission(value = Permission.FLEET_READ, anywhere = true)
    @Operation(hidden = true)
    public TemplateInstance showGroup(
            @PathParam("id") String id,
            @QueryParam("wave") @Nullable String wave,
            @QueryParam("reference") @Nullable String reference) {
        ReviewGroupDetail detail = groups.compareGroup(id, wave, reference);
        String chosen = detail.group().reference();
        return new GroupPage(
                pages.createView(Section.PLANS, "Plans like " + chosen).withoutLiveUpdates(), new GroupView(detail));
    }
}
