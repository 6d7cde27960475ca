package io.convoy.identity.tokens;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import com.github.benmanes.caffeine.cache.Ticker;
import io.convoy.audit.AuditLog;
import io.convoy.base.Actor;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Rate-limits clients that send unknown tokens, and reports them in the audit record.
 *
 * <p>Attempts are counted per client address. Behind a proxy all clients share one address, so valid tokens are never
 * throttled: once an address exceeds the limit, only tokens with an unknown id are rejected without a database query.
 */
@ApplicationScoped
public class UnknownTokens {

    /** The number of failed attempts that one address may make within {@link #WINDOW}. */
    static final int MOST = 60;

    static final Duration WINDOW = Duration.ofMinutes(1);

    /**
     * The maximum number of addresses written to the audit record within {@link #AUDIT_PERIOD}. Each is written once.
     */
    static final int MOST_TOLD = 20;

    private static final Duration QUIET = Duration.ofMinutes(10);
    private static final Duration LATELY = Duration.ofSeconds(10);
    private static final int MOST_KNOWN = 100_000;

    private final Cache<String, AtomicInteger> tries;
    private final LoadingCache<String, Set<String>> ids;
    private final Cache<String, Boolean> told;
    private final Tokens tokens;
    private final AuditLog audit;

    UnknownTokens(Tokens tokens, AuditLog audit, Clock clock) {
        this.tokens = tokens;
        this.audit = audit;
        this.tries = cache(WINDOW, clock).maximumSize(MOST_KNOWN).build();
        this.ids = cache(LATELY, clock).build(all -> tokens.ids());
        this.told = cache(QUIET, clock).build();
    }

    private static Caffeine<Object, Object> cache(Duration length, Clock clock) {
        Ticker ticker = () -> TimeUnit.MILLISECONDS.toNanos(clock.millis());
        // Evict in the caller's thread, because the size estimate below would otherwise include expired entries.
        return Caffeine.newBuilder().ticker(ticker).executor(Runnable::run).expireAfterWrite(length);
    }

    /**
     * Returns the token's holder; empty if the token is unknown, or if the address is over its limit and the token's id
     * is not in the cache.
     */
    public Optional<Holder> holderOf(TokenText token, String address) {
        boolean heard = !areTooMany(address) || ids.get("all").contains(token.id());
        return heard ? tokens.holderOf(token) : Optional.empty();
    }

    private boolean areTooMany(String address) {
        return Optional.ofNullable(tries.getIfPresent(address))
                .filter(count -> count.get() >= MOST)
                .isPresent();
    }

    /**
     * Counts one attempt with an unknown token.
     *
     * @return how long the client has to wait before its next attempt; empty if it is still within the limit
     */
    public Optional<Duration> note(String address) {
        tries.get(address, unheard -> new AtomicInteger()).incrementAndGet();
        if (isNews(address)) {
            // Use a worker thread, because the event loop that reads requests must never block on the database.
            Infrastructure.getDefaultWorkerPool()
                    .execute(() -> QuarkusTransaction.requiringNew().run(() -> tell(address)));
        }
        return areTooMany(address) ? Optional.of(WINDOW) : Optional.empty();
    }

    private boolean isNews(String address) {
        told.cleanUp();
        return told.estimatedSize() < MOST_TOLD && told.asMap().putIfAbsent(address, true) == null;
    }

    private void tell(String address) {
        audit.record(Actor.CONVOY, "access.unknown-token", "access", Map.of("from", address));
    }
}
