package io.convoy.ui.session;

import io.convoy.api.http.CallerIdentity;
import io.convoy.identity.tokens.ConsoleSessions;
import io.quarkus.qute.CheckedTemplate;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.NewCookie;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.net.URI;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/** Signs users in to the console with an API token. */
@Path("/sign-in")
@Blocking
@Produces(MediaType.TEXT_HTML)
class SignInResource {

    static final String SESSION_COOKIE = "convoy-session";

    private static final String HOME_PATH = "/ui";

    private final ConsoleSessions sessions;
    private final CallerIdentity caller;

    SignInResource(ConsoleSessions sessions, CallerIdentity caller) {
        this.sessions = sessions;
        this.caller = caller;
    }

    /**
     * The template of the sign-in page.
     *
     * @param next the path to open after signing in
     * @param problem why the last attempt failed; empty before the first
     */
    @CheckedTemplate(basePath = "session", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record SignInPage(String next, String problem) implements TemplateInstance {}

    @GET
    @Operation(hidden = true)
    public TemplateInstance showSignIn(@QueryParam("next") @Nullable String next) {
        return new SignInPage(safeRedirectPath(next), "");
    }

    @POST
    @Operation(hidden = true)
    public Response signIn(
            @FormParam("token") @Nullable String token,
            @FormParam("next") @Nullable String next,
            @Context UriInfo uri) {
        Optional<String> sessionKey = sessions.signIn(token == null ? "" : token.strip(), caller.address());
        return sessionKey
                .map(openedKey -> Response.seeOther(URI.create(safeRedirectPath(next)))
                        .cookie(sessionCookie(openedKey, (int) ConsoleSessions.LIFETIME.toSeconds(), uri))
                        .build())
                .orElseGet(() -> Response.status(Response.Status.UNAUTHORIZED)
                        .entity(new SignInPage(
                                safeRedirectPath(next),
                                "Convoy does not know this token. Perhaps it has expired or was revoked: an"
                                        + " administrator creates a new one with ./convoy token create"))
                        .build());
    }

    static NewCookie sessionCookie(String key, int maxAgeSeconds, UriInfo uri) {
        return new NewCookie.Builder(SESSION_COOKIE)
                .value(key)
                .path(HOME_PATH)
                .maxAge(maxAgeSeconds)
                .httpOnly(true)
                .secure("https".equals(uri.getRequestUri().getScheme()))
                .sameSite(NewCookie.SameSite.STRICT)
                .build();
    }

    /** Returns the path if it belongs to the console, and the home page otherwise. This prevents open redirects. */
    static String safeRedirectPath(@Nullable String next) {
        return next != null
                        && next.matches("/ui([/?][-\\w.~!$&'()*+,;=:@/?%]*)?")
                        && !next.matches(".*%(?!\\p{XDigit}{2}).*")
                ? next
                : HOME_PATH;
    }
}
