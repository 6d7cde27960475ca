package io.convoy.web.api.http;

import io.convoy.common.database.IdleMode;
import io.convoy.identity.oidc.SignInException;
import io.convoy.identity.roles.Grants;
import io.convoy.identity.tokens.Authenticator;
import io.convoy.identity.tokens.Credential;
import io.convoy.identity.tokens.TokenHolder;
import io.convoy.identity.tokens.TokenHolders;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerResponse;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jboss.logging.Logger;

/**
 * Closes event streams and long polls whose credential is no longer valid or has lost a role. Each credential is looked
 * up once per interval, however many open responses use it.
 */
@ApplicationScoped
class OpenResponseRevalidator {
    private static final Logger LOG = Logger.getLogger(OpenResponseRevalidator.class);

    /** A deactivated user must lose access within five seconds, including the time for the look-ups. */
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final Vertx vertx;
    private final Authenticator authenticator;
    private final TokenHolders tokenHolders;
    private final IdleMode idleMode;
    private final Queue<OpenResponse> responses = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isRevalidating = new AtomicBoolean();
    private volatile long timer = -1;

    OpenResponseRevalidator(Vertx vertx, Authenticator authenticator, TokenHolders tokenHolders, IdleMode idleMode) {
        this.idleMode = idleMode;
        this.vertx = vertx;
        this.authenticator = authenticator;
        this.tokenHolders = tokenHolders;
    }

    private record OpenResponse(Credential credential, Grants grants, HttpServerResponse response) {}

    void start(@Observes StartupEvent event) {
        tokenHolders.refreshDeactivations();
        timer = vertx.setPeriodic(INTERVAL.toMillis(), id -> startRevalidation());
    }

    void stop(@Observes ShutdownEvent event) {
        vertx.cancelTimer(timer);
    }

    void watch(Credential credential, Grants grants, HttpServerResponse response) {
        responses.add(new OpenResponse(credential, grants, response));
    }

    private void startRevalidation() {
        responses.removeIf(open -> open.response().ended() || open.response().closed());
        if (isRevalidating.compareAndSet(false, true)) {
            Infrastructure.getDefaultWorkerPool().execute(this::revalidate);
        }
    }

    private void revalidate() {
        try {
            // A deactivation is audited, which ends the idle mode.
            if (!idleMode.isIdle()) {
                tokenHolders.refreshDeactivations();
            }
            Map<Credential, Optional<Grants>> currentGrants = new HashMap<>();
            for (OpenResponse open : responses) {
                boolean isStillAllowed = currentGrants
                        .computeIfAbsent(open.credential(), this::findGrants)
                        .filter(grants -> grants.all().containsAll(open.grants().all()))
                        .isPresent();
                if (!isStillAllowed && !open.response().ended()) {
                    open.response().reset();
                }
            }
        } catch (RuntimeException e) {
            LOG.debug("Open responses could not be revalidated; they stay open until the next attempt", e);
        } finally {
            isRevalidating.set(false);
        }
    }

    private Optional<Grants> findGrants(Credential credential) {
        try {
            // No client sent this look-up, so there is no client address to rate-limit.
            return authenticator.findHolder(credential, "").map(TokenHolder::grants);
        } catch (SignInException e) {
            return Optional.empty();
        }
    }
}
