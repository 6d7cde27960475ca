package io.convoy.ui.settings;

import io.convoy.api.http.Needs;
import io.convoy.identity.roles.Permission;
import io.convoy.ui.page.Pages;
import io.convoy.ui.page.Preferences;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/** Stores a user's theme and time zone in browser cookies. */
@Path("/ui/settings/preferences")
@Blocking
class PreferencesResource {

    private final Pages pages;

    PreferencesResource(Pages pages) {
        this.pages = pages;
    }

    @POST
    @Needs(value = Permission.ME_READ, anywhere = true)
    @Operation(hidden = true)
    public Response choose(@FormParam("zone") @Nullable String zone, @FormParam("theme") @Nullable String theme) {
        Preferences chosen = Preferences.chosen(zone == null ? "" : zone, theme == null ? "" : theme);
        return Response.fromResponse(pages.next("/ui/settings#preferences", "Times are shown in " + chosen.zone()))
                .cookie(chosen.cookies())
                .build();
    }
}
