package io.convoy.web.api.http;

import io.convoy.common.base.Actor;
import io.convoy.identity.roles.Grants;
import io.convoy.identity.tokens.TokenHolder;
import io.quarkus.vertx.http.runtime.CurrentVertxRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.RequestScoped;

/** The caller of the current request and the caller's permissions. */
@RequestScoped
public class CallerIdentity {

    static final TokenHolder ANONYMOUS = new TokenHolder(new Actor("local"), Grants.EVERYTHING);

    private TokenHolder holder = ANONYMOUS;

    private boolean isAuthenticated;

    private final CurrentVertxRequest request;

    CallerIdentity(CurrentVertxRequest request) {
        this.request = request;
    }

    /**
     * Returns the remote address of the request. Behind a proxy this is the proxy's address, unless forwarding of the
     * client address is configured.
     */
    public String address() {
        return request.getCurrent().request().remoteAddress().hostAddress();
    }

    public Actor actor() {
        return holder.actor();
    }

    public Grants grants() {
        return holder.grants();
    }

    /** Records the identity of the caller after authentication. */
    void authenticateAs(TokenHolder authenticatedHolder) {
        holder = authenticatedHolder;

        isAuthenticated = true;
    }

    /**
     * Returns whether the caller has been authenticated. Until then the caller is the default user {@code local}, which
     * a server that requires no tokens uses for anonymous requests.
     */
    public boolean isAuthenticated() {
        return isAuthenticated;
    }

    RoutingContext routingContext() {
        return request.getCurrent();
    }
}
