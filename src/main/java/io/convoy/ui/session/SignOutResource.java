package io.convoy.ui.session;

import io.convoy.api.http.RequiresPermission;
import io.convoy.identity.roles.Permission;
import io.convoy.identity.tokens.ConsoleSessions;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.CookieParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.net.URI;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/** Signs the user out of the web console by ending the session. */
@Path("/ui/sign-out")
@Blocking
class SignOutResource {

    private final ConsoleSessions sessions;

    SignOutResource(ConsoleSessions sessions) {
        this.sessions = sessions;
    }

    @POST
    @RequiresPermission(value = Permission.ME_READ, anywhere = true)
    @Operation(hidden = true)
    public Response signOut(@CookieParam(SignInResource.SESSION_COOKIE) @Nullable String key, @Context UriInfo uri) {
        if (key != null) {
            sessions.signOut(key);
        }
        return Response.seeOther(URI.create("/sign-in"))
                .cookie(SignInResource.sessionCookie("", 0, uri))
                .build();
    }
}
