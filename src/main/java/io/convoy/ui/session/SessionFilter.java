package io.convoy.ui.session;

import io.convoy.api.http.CallerIdentity;
import io.convoy.identity.tokens.ConsoleSessions;
import io.convoy.identity.tokens.TokenHolder;
import io.convoy.identity.tokens.TokenHolders;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Cookie;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates console requests by their session cookie, before the API's authorisation rules apply. If authentication
 * is required, requests without a session are redirected to the sign-in page.
 */
class SessionFilter {

    private final ConsoleSessions sessions;
    private final TokenHolders holders;
    private final CallerIdentity caller;

    SessionFilter(ConsoleSessions sessions, TokenHolders holders, CallerIdentity caller) {
        this.sessions = sessions;
        this.holders = holders;
        this.caller = caller;
    }

    /**
     * Identifies the caller. The priority places this filter after the non-blocking filters and before authorisation.
     */
    @ServerRequestFilter(priority = Priorities.AUTHENTICATION + 10)
    @Nullable
    Response authenticate(ContainerRequestContext request) {
        if (!request.getUriInfo().getPath().startsWith("/ui")) {
            return null;
        }
        Optional<TokenHolder> holder = Optional.ofNullable(request.getCookies().get(SignInResource.SESSION_COOKIE))
                .map(Cookie::getValue)
                .flatMap(sessions::findHolder);
        holder.ifPresent(caller::authenticateAs);
        return holder.isPresent() || !holders.isTokenRequired() ? null : redirectToSignIn(request);
    }

    private static Response redirectToSignIn(ContainerRequestContext request) {
        URI uri = request.getUriInfo().getRequestUri();
        String query = uri.getRawQuery();
        String returnPath =
                request.getMethod().equals("GET") ? uri.getRawPath() + (query == null ? "" : "?" + query) : "/ui";
        return Response.seeOther(URI.create("/sign-in?next=" + URLEncoder.encode(returnPath, StandardCharsets.UTF_8)))
                .build();
    }
}
