package io.convoy.web.api.http;

import static io.convoy.web.api.http.CredentialIdentityProvider.UNKNOWN_TOKEN;
import static io.convoy.web.api.http.CredentialMechanism.ACTOR_HEADER;

import io.convoy.identity.oidc.OidcConfig;
import io.convoy.identity.roles.FleetLocation;
import io.convoy.identity.roles.Grants;
import io.convoy.identity.roles.Permission;
import io.convoy.identity.tokens.ActorNames;
import io.convoy.identity.tokens.TokenHolder;
import io.convoy.identity.tokens.TokenHolders;
import io.convoy.identity.tokens.TokenText;
import io.convoy.identity.tokens.UnknownTokenLimiter;
import io.quarkus.security.AuthenticationFailedException;
import io.quarkus.vertx.http.runtime.security.HttpAuthenticator;
import io.quarkus.vertx.http.runtime.security.QuarkusHttpUser;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.Optional;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jspecify.annotations.Nullable;

/**
 * Asks Quarkus Security for the caller of a request, and rejects requests that lack a required token. {@link
 * CredentialMechanism} reads the credentials. Authentication is lazy, so health checks and static files cause no look-up.
 *
 * <p>If no token is required, Convoy listens on loopback only, and rejects requests that another site in the caller's
 * browser may have sent. Tokens that Convoy issued itself are valid in both modes.
 */
@ApplicationScoped
public class Authentication {
    static final String ORIGIN_HEADER = "Origin";

    private final CredentialMechanism mechanism;
    /** The authenticator cannot be created before the HTTP server is configured, which is after this bean's first use. */
    private final Instance<HttpAuthenticator> httpAuthenticator;

    private final UnknownTokenLimiter unknownTokens;
    private final OpenResponseRevalidator openResponses;
    private final CallerIdentity caller;
    private final boolean isTokenRequired;
    private final String missingTokenAdvice;

    Authentication(
            CredentialMechanism mechanism,
            Instance<HttpAuthenticator> httpAuthenticator,
            TokenHolders tokenHolders,
            UnknownTokenLimiter unknownTokens,
            OpenResponseRevalidator openResponses,
            CallerIdentity caller,
            OidcConfig oidc) {
        this.mechanism = mechanism;
        this.httpAuthenticator = httpAuthenticator;
        this.unknownTokens = unknownTokens;
        this.openResponses = openResponses;
        this.caller = caller;
        this.isTokenRequired = tokenHolders.isTokenRequired();
        this.missingTokenAdvice =
                UNKNOWN_TOKEN + (oidc.issuer().isPresent() ? " or of its identity provider, or run convoy login" : "");
    }

    /** Returns whether every caller needs a token or a session. */
    public boolean requiresToken() {
        return isTokenRequired;
    }

    /** Returns whether callers of this path authenticate with a bearer token. */
    static boolean isApiPath(String path) {
        return path.startsWith("/api/") || path.startsWith("/scim/");
    }

    /**
     * Rejects the requests that can be rejected without a look-up, whether or not their path exists. Returns the error
     * response, or null to let the request continue. This filter runs on the event loop.
     */
    @ServerRequestFilter(preMatching = true)
    @Nullable
    Response rejectWithoutLookup(ContainerRequestContext request) {
        String path = request.getUriInfo().getPath();
        Response refusal = isTokenRequired ? null : rejectForeignRequest(request, path);
        if (refusal != null
                || !isApiPath(path)
                || mechanism.findCredential(caller.routingContext()).isPresent()) {
            return refusal;
        }
        String token = CredentialMechanism.readToken(caller.routingContext());
        if (!isTokenRequired && !token.startsWith(TokenText.PREFIX)) {
            return null;
        }
        return token.isEmpty() ? unauthorized(path, missingTokenAdvice) : rejectUnknownToken(path, UNKNOWN_TOKEN);
    }

    /**
     * Looks up the current request's credential and sets its {@link CallerIdentity}. This method blocks.
     *
     * @return the error response if the caller is not authenticated and has to be; otherwise null
     */
    @Nullable
    Response requireCaller(String path) {
        try {
            return identifyCaller() || !isTokenRequired ? null : unauthorized(path, UNKNOWN_TOKEN);
        } catch (AuthenticationFailedException e) {
            return rejectUnknownToken(path, String.valueOf(e.getMessage()));
        }
    }

    /** Sets the current request's {@link CallerIdentity}, and returns false if the caller is anonymous. This method blocks. */
    public boolean identifyCaller() {
        Optional<TokenHolder> holder =
                CredentialIdentityProvider.findHolder(QuarkusHttpUser.getSecurityIdentity(caller.routingContext(), null)
                        .await()
                        .indefinitely());
        holder.ifPresent(caller::authenticateAs);
        return holder.isPresent();
    }

    /** Closes the current request's response if its credential ends or loses a role while the response is open. */
    void watchCurrentResponse() {
        if (caller.isAuthenticated()) {
            watchResponse(caller.routingContext(), caller.grants());
        }
    }

    /** Closes the response if its credential ends or loses one of the roles. */
    public void watchResponse(RoutingContext context, Grants grants) {
        mechanism
                .findCredential(context)
                .ifPresent(credential -> openResponses.watch(credential, grants, context.response()));
    }

    private static Response unauthorized(String path, String detail) {
        return Response.fromResponse(ProblemResponses.of(401, detail, path))
                .header(HttpHeaders.WWW_AUTHENTICATE, "Bearer")
                .build();
    }

    /** Returns the response to an unknown token: 401, or 429 after too many unknown tokens from the same address. */
    private Response rejectUnknownToken(String path, String detail) {
        return unknownTokens
                .recordFailedAttempt(caller.address())
                .map(retryAfter -> tooManyRequests(path, retryAfter))
                .orElseGet(() -> unauthorized(path, detail));
    }

    private static Response tooManyRequests(String path, Duration retryAfter) {
        Response problem =
                ProblemResponses.of(429, "Too many unknown tokens were sent from your address: wait a minute", path);
        return Response.fromResponse(problem)
                .header(HttpHeaders.RETRY_AFTER, retryAfter.toSeconds())
                .build();
    }

    /** Returns whether the request's token may read the whole fleet. This method blocks. */
    boolean canReadFleet(RoutingContext context) {
        return findGrants(context)
                .filter(grants -> grants.allows(Permission.FLEET_READ, FleetLocation.FLEET))
                .isPresent();
    }

    /** Authenticates a request that has not reached the REST framework, and so has no deferred identity. */
    private Optional<Grants> findGrants(RoutingContext context) {
        try {
            return CredentialIdentityProvider.findHolder(httpAuthenticator
                            .get()
                            .attemptAuthentication(context)
                            .await()
                            .indefinitely())
                    .map(TokenHolder::grants);
        } catch (AuthenticationFailedException e) {
            return Optional.empty();
        }
    }

    private static @Nullable Response rejectForeignRequest(ContainerRequestContext request, String path) {
        // The authority comes from the URI, because HTTP/2 has no Host header.
        String authority = request.getUriInfo().getRequestUri().getRawAuthority();
        if (!Loopback.isLoopbackAuthority(authority)
                || !Loopback.isSameOrigin(request.getHeaderString(ORIGIN_HEADER), authority)) {
            return ProblemResponses.of(
                    403, "Without a tokens file Convoy answers only requests from this machine", path);
        }
        String actorName = request.getHeaderString(ACTOR_HEADER);
        return actorName == null || ActorNames.isValid(actorName)
                ? null
                : ProblemResponses.of(400, ACTOR_HEADER + " is made of " + ActorNames.SYNTAX_DESCRIPTION, path);
    }
}
