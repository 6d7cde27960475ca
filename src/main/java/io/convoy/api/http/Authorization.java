package io.convoy.api.http;

import io.convoy.base.Refusal;
import io.convoy.identity.roles.Grants;
import io.convoy.identity.roles.Permission;
import io.convoy.identity.roles.FleetLocation;
import io.convoy.identity.roles.Scope;
import io.convoy.identity.tokens.TokenHolder;
import io.convoy.identity.tokens.DeniedCallAuditor;
import io.convoy.identity.tokens.TokenText;
import io.convoy.identity.tokens.UnknownTokenLimiter;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Optional;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jspecify.annotations.Nullable;

/**
 * Lets a request pass if the caller has the permission in the operation's {@link RequiresPermission} annotation for the
 * object that the path names. A cluster or run outside all of the caller's roles is answered as if it did not exist.
 */
class Authorization {

    /** The path prefix of the console, which has already identified the caller by the session. */
    private static final String PAGES = "/ui";

    private final UnknownTokenLimiter tokens;
    private final Authentication authentication;
    private final CallerIdentity caller;
    private final NamedPlaces places;
    private final DeniedCallAuditor refused;

    Authorization(
            UnknownTokenLimiter tokens,
            Authentication authentication,
            CallerIdentity caller,
            NamedPlaces places,
            DeniedCallAuditor refused) {
        this.tokens = tokens;
        this.authentication = authentication;
        this.caller = caller;
        this.places = places;
        this.refused = refused;
    }

    @ServerRequestFilter(priority = Priorities.AUTHORIZATION)
    @Nullable
    Response check(ContainerRequestContext request, ResourceInfo resource) {
        UriInfo uri = request.getUriInfo();
        boolean page = uri.getPath().startsWith(PAGES);
        if (!page && !uri.getPath().startsWith("/api/")) {
            return null;
        }
        if (page ? authentication.isConfigured() && !caller.isKnown() : !isKnown()) {
            return authentication.unknown(uri.getPath());
        }
        Needs needs = resource.getResourceMethod().getAnnotation(Needs.class);
        Permission permission = needs == null ? Permission.TOKEN_MANAGE : needs.value();
        try {
            check(permission, needs != null && needs.anywhere(), uri);
        } catch (Forbidden | Refusal refusal) {
            refused.recordDenial(caller.actor(), permission, request.getMethod() + " " + uri.getPath());
            throw refusal;
        }
        return null;
    }

    private boolean isKnown() {
        Optional<TokenText> presented = caller.presented();
        Optional<TokenHolder> holder = presented.flatMap(token -> tokens.findHolder(token, caller.address()));
        holder.ifPresent(caller::is);
        return presented.isEmpty() || holder.isPresent();
    }

    private void check(Permission permission, boolean anywhere, UriInfo uri) {
        Grants grants = caller.grants();
        List<Scope> scopes = grants.findScopes(permission);
        boolean allowed = anywhere
                ? !scopes.isEmpty()
                : grants.allows(permission, FleetLocation.FLEET) || grants.allows(permission, places.of(uri, grants));
        if (!allowed) {
            throw new Forbidden(
                    permission,
                    "You may not " + permission.description() + (scopes.isEmpty() ? "" : " here, only in " + scopes)
                            + ": ask an administrator for a role that allows " + permission);
        }
    }
}
