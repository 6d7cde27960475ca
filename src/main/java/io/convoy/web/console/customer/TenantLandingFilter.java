package io.convoy.web.console.customer;

import io.convoy.web.api.http.CallerIdentity;
import io.convoy.web.console.page.Section;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.net.URI;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jspecify.annotations.Nullable;

/**
 * Redirects a customer from the console's home page to the "Your clusters" page. A customer is a caller whose read
 * permission is limited to the clusters of particular tenants, or to applications.
 */
class TenantLandingFilter {

    private final CallerIdentity caller;

    TenantLandingFilter(CallerIdentity caller) {
        this.caller = caller;
    }

    /**
     * Returns the redirect, or null to let the request through. A request with any query parameter, such as
     * {@code ?view=operator}, is never redirected.
     */
    @ServerRequestFilter(priority = Priorities.AUTHORIZATION - 10)
    @Nullable
    Response redirectTenant(ContainerRequestContext request) {
        UriInfo uri = request.getUriInfo();
        if (!uri.getPath().equals("/ui") || !uri.getQueryParameters().isEmpty()) {
            return null;
        }
        return caller.isAuthenticated() && Section.MY_CLUSTERS.isOfferedTo(caller.grants())
                ? Response.seeOther(URI.create(MyClustersResource.PATH)).build()
                : null;
    }
}
