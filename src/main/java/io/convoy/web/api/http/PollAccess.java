package io.convoy.web.api.http;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.database.WallTime;
import io.convoy.identity.oidc.SignInException;
import io.convoy.identity.roles.FleetLocation;
import io.convoy.identity.roles.Grants;
import io.convoy.identity.roles.Permission;
import io.convoy.identity.tokens.ActorNames;
import io.convoy.identity.tokens.Authenticator;
import io.convoy.identity.tokens.Credential;
import io.convoy.identity.tokens.TokenHolder;
import io.convoy.identity.tokens.TokenHolders;
import io.convoy.identity.tokens.TokenService;
import io.convoy.identity.tokens.TokenText;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.InventoryStore;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Decides who may poll a cluster's status, and remembers stored tokens and clusters' scopes for as long as the access
 * version stays the same. It only admits: {@link Authorization} rejects, counts and audits all other requests.
 */
@Singleton
public class PollAccess {

    private static final int MAX_ENTRIES = 20_000;

    /** A caller who may read the cluster's status, provided that the access version is still the given one. */
    public record Admission(TokenHolder holder, Cluster cluster, long accessVersion) {}

    /** The sender of a request, with its bearer token or an empty string. */
    public static final class Caller {
        private final String token;
        private final String address;
        private final Optional<TokenHolder> configuredHolder;

        private Caller(String token, String address, Optional<TokenHolder> configuredHolder) {
            this.token = token;
            this.address = address;
            this.configuredHolder = configuredHolder;
        }

        /** The cache keeps no secret. */
        private ByteBuffer hashToken() {
            return ByteBuffer.wrap(DigestUtils.sha256(token));
        }
    }

    private record KnownToken(TokenHolder holder, Instant until, long accessVersion) {}

    private record KnownCluster(Cluster cluster, FleetLocation scopes, long accessVersion) {}

    private final Cache<ByteBuffer, KnownToken> knownTokens = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumSize(MAX_ENTRIES)
            .build();
    private final Cache<ClusterName, KnownCluster> knownClusters = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumSize(MAX_ENTRIES)
            .build();
    private final TokenHolders holders;
    private final TokenService tokens;
    private final Authenticator authenticator;
    private final InventoryStore inventory;
    private final ClusterScopeResolver scopes;
    private final Clock clock;

    PollAccess(
            TokenHolders holders,
            TokenService tokens,
            Authenticator authenticator,
            InventoryStore inventory,
            ClusterScopeResolver scopes,
            @WallTime Clock clock) {
        this.holders = holders;
        this.tokens = tokens;
        this.authenticator = authenticator;
        this.inventory = inventory;
        this.scopes = scopes;
        this.clock = clock;
    }

    /** Returns the sender of a request that has passed {@link RequestGate}, or empty if it needs the checks of {@link Authentication}. */
    public Optional<Caller> findCaller(RoutingContext context) {
        String actor = context.request().getHeader(CredentialMechanism.ACTOR_HEADER);
        String token = CredentialMechanism.readToken(context);
        if (context.request().getHeader(Authentication.ORIGIN_HEADER) != null
                || (actor != null && !ActorNames.isValid(actor))
                || (token.isEmpty() && holders.isTokenRequired())) {
            return Optional.empty();
        }
        return Optional.of(new Caller(
                token,
                context.request().remoteAddress().hostAddress(),
                token.isEmpty()
                        ? Optional.of(
                                actor == null
                                        ? CallerIdentity.ANONYMOUS
                                        : new TokenHolder(new Actor(actor), Grants.EVERYTHING))
                        : holders.findInFile(token)));
    }

    /** Returns whether a look-up could admit the caller. This method does not block. */
    public boolean isPlausible(Caller caller) {
        return caller.configuredHolder.isPresent() || authenticator.isWellFormed(caller.token);
    }

    /** Admits the caller from memory, or returns empty. */
    public Optional<Admission> findCached(Caller caller, ClusterName name, long accessVersion) {
        return findKnownHolder(caller, accessVersion)
                .flatMap(holder -> findKnownCluster(name, accessVersion).flatMap(known -> admit(holder, known)));
    }

    /** Reads what is missing in memory. This method blocks, and the version must have been read before it is called. */
    public Optional<Admission> lookUp(Caller caller, ClusterName name, long accessVersion) {
        return findKnownHolder(caller, accessVersion)
                .or(() -> loadHolder(caller, accessVersion))
                .flatMap(holder -> findKnownCluster(name, accessVersion)
                        .or(() -> loadCluster(name, accessVersion))
                        .flatMap(known -> admit(holder, known)));
    }

    private static Optional<Admission> admit(TokenHolder holder, KnownCluster known) {
        return holder.grants().allows(Permission.STATUS_READ, known.scopes())
                ? Optional.of(new Admission(holder, known.cluster(), known.accessVersion()))
                : Optional.empty();
    }

    private Optional<TokenHolder> findKnownHolder(Caller caller, long accessVersion) {
        return caller.configuredHolder.or(() -> Optional.ofNullable(knownTokens.getIfPresent(caller.hashToken()))
                .filter(known -> known.accessVersion() == accessVersion
                        && clock.instant().isBefore(known.until()))
                .map(KnownToken::holder));
    }

    private Optional<KnownCluster> findKnownCluster(ClusterName name, long accessVersion) {
        return Optional.ofNullable(knownClusters.getIfPresent(name))
                .filter(known -> known.accessVersion() == accessVersion);
    }

    /** A token of the identity provider is not remembered. */
    private Optional<TokenHolder> loadHolder(Caller caller, long accessVersion) {
        try {
            Optional<TokenHolder> holder = authenticator.findHolder(
                    new Credential(Credential.Kind.BEARER_TOKEN, caller.token), caller.address);
            holder.flatMap(found -> TokenText.parse(caller.token)
                            .map(text -> new KnownToken(found, tokens.findNextLookupTime(text), accessVersion)))
                    .ifPresent(known -> knownTokens.put(caller.hashToken(), known));
            return holder;
        } catch (SignInException e) {
            return Optional.empty();
        }
    }

    private Optional<KnownCluster> loadCluster(ClusterName name, long accessVersion) {
        Optional<KnownCluster> loaded = QuarkusTransaction.requiringNew().call(() -> inventory
                .find(name)
                .map(cluster -> new KnownCluster(cluster, scopes.scopesOf(cluster), accessVersion)));
        loaded.ifPresent(known -> knownClusters.put(name, known));
        return loaded;
    }
}
