package io.convoy.identity.tokens;

import io.convoy.audit.AuditLog;
import io.convoy.base.Actor;
import io.convoy.base.Refusal;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/**
 * Creates, rotates and revokes tokens, and resolves them to their holders. Nothing is cached, so each instance sees
 * another instance's changes immediately.
 */
@ApplicationScoped
public class Tokens {

    private static final Logger LOG = Logger.getLogger(Tokens.class);

    /**
     * The minimum interval between updates of a token's last use, so that a busy client does not cause a write per
     * request.
     */
    private static final Duration USE_IS_NOTED_EVERY = Duration.ofMinutes(1);

    private final TokenStore store;
    private final AuditLog audit;
    private final Clock clock;

    Tokens(TokenStore store, AuditLog audit, Clock clock) {
        this.store = store;
        this.audit = audit;
        this.clock = clock;
    }

    @Transactional
    public Token.Issued create(NewToken order, Actor by) {
        Instant now = now();
        order.check(now);
        TokenText text = TokenText.of(TokenText.newId());
        Token token = new Token(text.id(), order.name(), order.grants(), by, now, order.expiresAt(), Optional.empty());
        store.persist(new TokenRow(token, text));
        record("token.created", token, by);
        return new Token.Issued(token, text);
    }

    /** Gives a token a new secret. The old secret is rejected from now on. */
    @Transactional
    public Token.Issued rotate(String id, Actor by) {
        TokenRow row = required(id);
        TokenText text = TokenText.of(id);
        row.hash = text.hash();
        record("token.rotated", row.token(), by);
        return new Token.Issued(row.token(), text);
    }

    @Transactional
    public void revoke(String id, Actor by) {
        TokenRow row = required(id);
        store.delete(row);
        record("token.revoked", row.token(), by);
    }

    /** Returns all tokens, sorted by the names of their holders. */
    @Transactional
    public List<Token> all() {
        return store.list("order by name, createdAt, id").stream()
                .map(TokenRow::token)
                .toList();
    }

    @Transactional
    Set<String> ids() {
        return all().stream().map(Token::id).collect(Collectors.toSet());
    }

    /** Returns the holders of all unexpired tokens. */
    @Transactional
    List<Holder> holders() {
        Instant now = now();
        return all().stream()
                .filter(token -> token.isValidAt(now))
                .map(Token::holder)
                .toList();
    }

    /** Returns the token's holder; empty if the token was revoked or rotated, or has expired. */
    public Optional<Holder> holderOf(TokenText text) {
        return holderOf(() -> store.findByIdOptional(text.id()).filter(row -> text.hasHash(row.hash)));
    }

    /**
     * Returns the holder of the token with the given hash. Sessions use this, because they store only the token's hash.
     */
    Optional<Holder> holderOfHash(String hash) {
        return holderOf(() -> store.find("hash", hash).firstResultOptional());
    }

    private Optional<Holder> holderOf(Supplier<Optional<TokenRow>> row) {
        Instant now = now();
        Optional<Token> known = QuarkusTransaction.requiringNew()
                .call(() -> row.get().map(TokenRow::token).filter(token -> token.isValidAt(now)));
        known.ifPresent(token -> noteUse(token, now));
        return known.map(Token::holder);
    }

    private void noteUse(Token token, Instant now) {
        Instant earlier = now.minus(USE_IS_NOTED_EVERY);
        if (token.lastUsedAt().map(earlier::isAfter).orElse(true)) {
            try {
                QuarkusTransaction.requiringNew()
                        .run(() -> store.update("lastUsedAt = ?1 where id = ?2", now, token.id()));
            } catch (RuntimeException e) {
                // A database that cannot write, for example because its disk is full, must not block read requests.
                LOG.debugf(e, "The last use of token %s could not be recorded", token.id());
            }
        }
    }

    private TokenRow required(String id) {
        return store.findByIdOptional(id)
                .orElseThrow(() -> Refusal.notFound("There is no token '" + id + "': ./convoy token list shows them"));
    }

    private void record(String act, Token token, Actor by) {
        audit.record(
                by,
                act,
                "token:" + token.id(),
                Map.of(
                        "name",
                        token.name(),
                        "roles",
                        token.grants().words(),
                        "expiresAt",
                        token.expiresAt().map(Instant::toString).orElse("")));
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }
}
