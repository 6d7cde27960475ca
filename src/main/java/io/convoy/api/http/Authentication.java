package io.convoy.api.http;

import io.convoy.base.Actor;
import io.convoy.base.ClusterName;
import io.convoy.identity.roles.FleetLocation;
import io.convoy.identity.roles.Grants;
import io.convoy.identity.roles.Permission;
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

    private static final String ACTOR_HEADER = "X-Convoy-Actor";
    private static final String ORIGIN_HEADER = "Origin";
    private static final String BEARER_PREFIX = "bearer ";
    private static final String CALENDAR_FEED_PATH = "/api/v1/calendar/feed.ics";

    private final TokenHolders tokenHolders;
    private final UnknownTokenLimiter unknownTokens;
    private final ClusterScopeResolver scopeResolver;
    private final CallerIdentity caller;
    private final boolean isTokenRequired;

    Authentication(
            TokenHolders tokenHolders,
            UnknownTokenLimiter unknownTokens,
            ClusterScopeResolver scopeResolver,
            CallerIdentity caller) {
        this.tokenHolders = tokenHolders;
        this.unknownTokens = unknownTokens;
        this.scopeResolver = scopeResolver;
        this.caller = caller;
        this.isTokenRequired = tokenHolders.isTokenRequired();
    }

    /** Returns whether every caller needs a token. */
    boolean requiresToken() {
        return isTokenRequired;
    }

    /** Identifies the caller. Returns the error response if the request is rejected, or null to let it continue. */
    @ServerRequestFilter(preMatching = true)
    @Nullable
    Response identifyCaller(ContainerRequestContext request) {
        String path = request.getUriInfo().getPath();
        Response refusal = isTokenRequired ? null : identifyByActorHeader(request, path);
        return refusal == null && isApiPath(path) ? identifyByToken(request, path) : refusal;
    }

    private @Nullable Response identifyByToken(ContainerRequestContext request, String path) {
        String token = extractToken(request, path);
        Optional<TokenHolder> holder = tokenHolders.findInFile(token);
        Optional<TokenText> issuedToken = TokenText.parse(token);
        if (holder.isPresent()) {
            caller.authenticateAs(holder.get());
        } else if (issuedToken.isPresent()) {
            caller.setPendingToken(issuedToken.get());
        } else if (isTokenRequired || token.startsWith(TokenText.PREFIX)) {
            return token.isEmpty() ? unauthorized(path) : rejectUnknownToken(path);
        }
        return null;
    }

    /**
     * Returns the request's token, or an empty string. The calendar feed also accepts it as a query parameter, because
     * calendar applications can send only a URL.
     */
    private static String extractToken(ContainerRequestContext request, String path) {
        String token = parseBearerToken(request.getHeaderString(HttpHeaders.AUTHORIZATION));
        return token.isEmpty() && path.equals(CALENDAR_FEED_PATH)
                ? Optional.ofNullable(request.getUriInfo().getQueryParameters().getFirst("token"))
                        .orElse("")
                : token;
    }

    private static Response unauthorized(String path) {
        Response problem = ProblemResponses.of(401, "Send 'Authorization: Bearer' with a token of this Convoy", path);
        return Response.fromResponse(problem)
                .header(HttpHeaders.WWW_AUTHENTICATE, "Bearer")
                .build();
    }

    /** Returns the response to an unknown token: 401, or 429 after too many unknown tokens from the same address. */
    Response rejectUnknownToken(String path) {
        return unknownTokens
                .recordFailedAttempt(caller.address())
                .map(retryAfter -> tooManyRequests(path, retryAfter))
                .orElseGet(() -> unauthorized(path));
    }

    private static Response tooManyRequests(String path, Duration retryAfter) {
        Response problem =
                ProblemResponses.of(429, "Too many unknown tokens were sent from your address: wait a minute", path);
        return Response.fromResponse(problem)
                .header(HttpHeaders.RETRY_AFTER, retryAfter.toSeconds())
                .build();
    }

    /**
     * Returns whether the token in an {@code Authorization} header may read the whole fleet. This may query the
     * database.
     */
    boolean canReadFleet(@Nullable String authorization) {
        return tokenHolders
                .findHolder(parseBearerToken(authorization))
                .filter(holder -> holder.grants().allows(Permission.FLEET_READ, FleetLocation.FLEET))
                .isPresent();
    }

    /**
     * Returns whether the request is known, without a database lookup, to have the permission for every cluster. It may
     * be called before the authentication filter has run, but only after {@link RequestGate} has rejected malformed
     * requests. Returns false if the decision needs the database, or if the request would be rejected.
     */
    public boolean isAllowedWithoutLookup(HttpServerRequest request, Permission permission) {
        String actor = request.getHeader(ACTOR_HEADER);
        if (request.getHeader(ORIGIN_HEADER) != null || (actor != null && !ActorNames.isValid(actor))) {
            return false;
        }
        String token = parseBearerToken(request.getHeader(HttpHeaders.AUTHORIZATION));
        return token.isEmpty()
                ? !isTokenRequired
                : tokenHolders
                        .findInFile(token)
                        .filter(holder -> holder.grants().allows(permission, FleetLocation.FLEET))
                        .isPresent();
    }

    /** Returns whether the request's token has the permission for one cluster. This may query the database. */
    @Transactional
    public boolean isAllowedForCluster(HttpServerRequest request, Permission permission, ClusterName cluster) {
        String token = parseBearerToken(request.getHeader(HttpHeaders.AUTHORIZATION));
        return request.getHeader(ORIGIN_HEADER) == null
                && tokenHolders
                        .findInFile(token)
                        .or(() -> TokenText.parse(token)
                                .flatMap(issuedToken -> unknownTokens.findHolder(
                                        issuedToken, request.remoteAddress().hostAddress())))
                        .map(TokenHolder::grants)
                        .filter(grants -> grants.allows(permission, FleetLocation.FLEET)
                                || scopeResolver
                                        .findScopes(cluster)
                                        .filter(scopes -> grants.allows(permission, scopes))
                                        .isPresent())
                        .isPresent();
    }

    private static String parseBearerToken(@Nullable String authorization) {
        return Optional.ofNullable(authorization)
                .filter(header -> header.regionMatches(true, 0, BEARER_PREFIX, 0, BEARER_PREFIX.length()))
                .map(header -> header.substring(BEARER_PREFIX.length()).strip())
                .orElse("");
    }

    private @Nullable Response identifyByActorHeader(ContainerRequestContext request, String path) {
        // The authority comes from the URI, because HTTP/2 has no Host header.
        String authority = request.getUriInfo().getRequestUri().getRawAuthority();
        if (!Loopback.isLoopbackAuthority(authority)
                || !Loopback.isSameOrigin(request.getHeaderString(ORIGIN_HEADER), authority)) {
            return ProblemResponses.of(
                    403, "Without a tokens file Convoy answers only requests from this machine", path);
        }
        String actorName = request.getHeaderString(ACTOR_HEADER);
        if (actorName != null && !ActorNames.isValid(actorName)) {
            return ProblemResponses.of(400, ACTOR_HEADER + " is made of " + ActorNames.SYNTAX_DESCRIPTION, path);
        }
        if (actorName != null) {
            caller.authenticateAs(new TokenHolder(new Actor(actorName), Grants.EVERYTHING));
        }
        return null;
    }

    /** Returns whether callers of this path authenticate with a bearer token. */
    static boolean isApiPath(String path) {
        return path.startsWith("/api/") || path.startsWith("/scim/");
    }
}
