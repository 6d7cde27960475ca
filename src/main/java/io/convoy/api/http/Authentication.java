package io.convoy.api.http;

import io.convoy.base.Actor;
import io.convoy.base.ClusterName;
import io.convoy.identity.roles.Grants;
import io.convoy.identity.roles.Permission;
import io.convoy.identity.roles.FleetLocation;
import io.convoy.identity.tokens.ActorNames;
import io.convoy.identity.tokens.TokenHolder;
import io.convoy.identity.tokens.TokenHolders;
import io.convoy.identity.tokens.TokenText;
import io.convoy.identity.tokens.UnknownTokenLimiter;
import io.vertx.core.http.HttpServerRequest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.Optional;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the caller of a request.
 *
 * <p>With a tokens file, every API request must carry a token. Without one, Convoy listens on loopback only, trusts the
 * name in {@code X-Convoy-Actor}, and rejects requests that another site in the caller's browser may have sent.
 *
 * <p>Tokens that Convoy issued itself are valid in both modes. {@link Authorization} looks them up, because this filter
 * must not block on the database.
 */
@ApplicationScoped
public class Authentication {

    private static final String ACTOR = "X-Convoy-Actor";
    private static final String ORIGIN = "Origin";
    private static final String BEARER = "bearer ";
    private static final String FEED = "/api/v1/calendar/feed.ics";

    private final TokenHolders holders;
    private final UnknownTokenLimiter unknown;
    private final ClusterPlaces places;
    private final CallerIdentity caller;
    private final boolean required;

    Authentication(TokenHolders holders, UnknownTokenLimiter unknown, ClusterPlaces places, CallerIdentity caller) {
        this.holders = holders;
        this.unknown = unknown;
        this.places = places;
        this.caller = caller;
        this.required = holders.isTokenRequired();
    }

    /** Returns whether every caller needs a token. */
    boolean isConfigured() {
        return required;
    }

    /** Identifies the caller. Returns the error response if the request is rejected, or null to let it continue. */
    @ServerRequestFilter(preMatching = true)
    @Nullable
    Response identify(ContainerRequestContext request) {
        String path = request.getUriInfo().getPath();
        Response refusal = required ? null : byWord(request, path);
        return refusal == null && path.startsWith("/api/") ? byToken(request, path) : refusal;
    }

    private @Nullable Response byToken(ContainerRequestContext request, String path) {
        String token = token(request, path);
        Optional<TokenHolder> holder = holders.findInFile(token);
        Optional<TokenText> made = TokenText.parse(token);
        if (holder.isPresent()) {
            caller.is(holder.get());
        } else if (made.isPresent()) {
            caller.presents(made.get());
        } else if (required || token.startsWith(TokenText.PREFIX)) {
            return token.isEmpty() ? nobody(path) : unknown(path);
        }
        return null;
    }

    /**
     * Returns the request's token, or an empty string. The calendar feed also accepts it as a query parameter, because
     * calendar applications can send only a URL.
     */
    private static String token(ContainerRequestContext request, String path) {
        String token = bearer(request.getHeaderString(HttpHeaders.AUTHORIZATION));
        return token.isEmpty() && path.equals(FEED)
                ? Optional.ofNullable(request.getUriInfo().getQueryParameters().getFirst("token"))
                        .orElse("")
                : token;
    }

    private static Response nobody(String path) {
        Response problem = Problems.of(401, "Send 'Authorization: Bearer' with a token of this Convoy", path);
        return Response.fromResponse(problem)
                .header(HttpHeaders.WWW_AUTHENTICATE, "Bearer")
                .build();
    }

    /** Returns the response to an unknown token: 401, or 429 after too many unknown tokens from the same address. */
    Response unknown(String path) {
        return unknown.recordFailedAttempt(caller.address()).map(wait -> tooMany(path, wait)).orElseGet(() -> nobody(path));
    }

    private static Response tooMany(String path, Duration wait) {
        Response problem = Problems.of(429, "Too many unknown tokens were sent from your address: wait a minute", path);
        return Response.fromResponse(problem)
                .header(HttpHeaders.RETRY_AFTER, wait.toSeconds())
                .build();
    }

    /**
     * Returns whether the token in an {@code Authorization} header may read the whole fleet. This may query the
     * database.
     */
    boolean seesFleet(@Nullable String authorization) {
        return holders.findHolder(bearer(authorization))
                .filter(holder -> holder.grants().allows(Permission.FLEET_READ, FleetLocation.FLEET))
                .isPresent();
    }

    /**
     * Returns whether a request that has passed only {@link RequestGate} certainly has the permission for every
     * cluster. Returns false if the decision needs the database, or if the request would be rejected.
     */
    public boolean allowsAtOnce(HttpServerRequest request, Permission permission) {
        String actor = request.getHeader(ACTOR);
        if (request.getHeader(ORIGIN) != null || (actor != null && !ActorNames.isValid(actor))) {
            return false;
        }
        String token = bearer(request.getHeader(HttpHeaders.AUTHORIZATION));
        return token.isEmpty()
                ? !required
                : holders.findInFile(token)
                        .filter(holder -> holder.grants().allows(permission, FleetLocation.FLEET))
                        .isPresent();
    }

    /** Returns whether the request's token has the permission for one cluster. This may query the database. */
    @Transactional
    public boolean allows(HttpServerRequest request, Permission permission, ClusterName cluster) {
        String token = bearer(request.getHeader(HttpHeaders.AUTHORIZATION));
        return request.getHeader(ORIGIN) == null
                && holders.findInFile(token)
                        .or(() -> TokenText.parse(token)
                                .flatMap(made -> unknown.findHolder(
                                        made, request.remoteAddress().hostAddress())))
                        .map(TokenHolder::grants)
                        .filter(grants -> grants.allows(permission, FleetLocation.FLEET)
                                || places.of(cluster)
                                        .filter(place -> grants.allows(permission, place))
                                        .isPresent())
                        .isPresent();
    }

    private static String bearer(@Nullable String authorization) {
        return Optional.ofNullable(authorization)
                .filter(header -> header.regionMatches(true, 0, BEARER, 0, BEARER.length()))
                .map(header -> header.substring(BEARER.length()).strip())
                .orElse("");
    }

    private @Nullable Response byWord(ContainerRequestContext request, String path) {
        // The authority comes from the URI, because HTTP/2 has no Host header.
        String authority = request.getUriInfo().getRequestUri().getRawAuthority();
        if (!Loopback.isNamed(authority) || !Loopback.isOwnOrigin(request.getHeaderString(ORIGIN), authority)) {
            return Problems.of(403, "Without a tokens file Convoy answers only requests from this machine", path);
        }
        String name = request.getHeaderString(ACTOR);
        if (name != null && !ActorNames.isValid(name)) {
            return Problems.of(400, ACTOR + " is made of " + ActorNames.SYNTAX_DESCRIPTION, path);
        }
        if (name != null) {
            caller.is(new TokenHolder(new Actor(name), Grants.EVERYTHING));
        }
        return null;
    }
}
