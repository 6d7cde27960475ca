package io.convoy.identity.tokens;

import io.convoy.audit.log.AuditLog;
import io.convoy.common.base.Actor;
import io.convoy.common.base.Refusal;
import io.convoy.common.database.WallTime;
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
public class TokenService {

    private static final Logger LOG = Logger.getLogger(TokenService.class);

    /**
     * The minimum interval between updates of a token's last use, so that a busy client does not cause a write per
     * request.
     */
    private static final Duration LAST_USE_UPDATE_INTERVAL = Duration.ofMinutes(1);

    private final TokenStore store;
    private final TokenOwners owners;
    private final Deactivations deactivations;
    private final AuditLog audit;
    private final Clock clock;

    TokenService(
            TokenStore store, TokenOwners owners, Deactivations deactivations, AuditLog audit, @WallTime Clock clock) {
        this.owners = owners;
        this.deactivations = deactivations;
        this.store = store;
        this.audit = audit;
        this.clock = clock;
    }

    @Transactional
    public Token.Issued create(NewToken request, Actor actor) {
        Instant now = now();
        request.requireNotExpired(now);
        TokenText text = TokenText.generateForId(TokenText.newId());
        Token token = new Token(
                text.id(), request.name(), request.grants(), actor, now, request.expiresAt(), Optional.empty());
        TokenRow row = new TokenRow(token, text, owners.findHolder(request.name(), actor));
        row.owners = String.join("\n", owners.recordOwners(row.id, row.holder(), actor));
        store.persist(row);
        recordAudit("token.created", token, actor);
        return new Token.Issued(token, text);
    }

    /** Gives a token a new secret. The old secret is rejected from now on. */
    @Transactional
    public Token.Issued rotate(String id, Actor actor) {
        TokenRow row = requireRow(id);
        TokenText text = TokenText.generateForId(id);
        row.hash = text.hash();
        row.rotatedAt = now();
        row.owners = String.join("\n", owners.recordOwners(id, row.holder(), actor));
        recordAudit("token.rotated", row.toToken(), actor);
        return new Token.Issued(row.toToken(), text);
    }

    @Transactional
    public void revoke(String id, Actor actor) {
        TokenRow row = requireRow(id);
        store.delete(row);
        recordAudit("token.revoked", row.toToken(), actor);
    }

    /** Returns all tokens, sorted by the names of their holders. */
    @Transactional
    public List<Token> listAll() {
        return store.list("order by name, createdAt, id").stream()
                .map(TokenRow::toToken)
                .toList();
    }

    @Transactional
    Set<String> listIds() {
        return listAll().stream().map(Token::id).collect(Collectors.toSet());
    }

    /** Returns the holders of all valid tokens. */
    @Transactional
    List<TokenHolder> listHolders() {
        Instant now = now();
        return store.list("order by name, createdAt, id").stream()
                .filter(row -> !row.hasEnded(deactivations))
                .map(TokenRow::toToken)
                .filter(token -> token.isValidAt(now))
                .map(Token::holder)
                .toList();
    }

    /** Returns the token's holder; empty if the token was revoked or rotated, has expired, or has ended with a deactivation. */
    public Optional<TokenHolder> findHolder(TokenText text) {
        return findHolder(() -> store.findByIdOptional(text.id()).filter(row -> text.hasHash(row.hash)));
    }

    /** Returns when a caller that remembers the token's holder must look it up again: when it expires, or its use is due to be recorded. */
    @Transactional
    public Instant findNextLookupTime(TokenText text) {
        Instant latest = now().plus(LAST_USE_UPDATE_INTERVAL);
        return store.findByIdOptional(text.id())
                .map(row -> row.expiresAt)
                .filter(latest::isAfter)
                .orElse(latest);
    }

    /**
     * Returns the holder of the token with the given hash. Sessions use this, because they store only the token's hash.
     */
    Optional<TokenHolder> findHolderByHash(String hash) {
        return findHolder(() -> store.find("hash", hash).firstResultOptional());
    }

    private Optional<TokenHolder> findHolder(Supplier<Optional<TokenRow>> rowLookup) {
        Instant now = now();
        Optional<Token> validToken = QuarkusTransaction.requiringNew()
                .call(rowLookup::get)
                .filter(row -> !row.hasEnded(deactivations))
                .map(TokenRow::toToken)
                .filter(token -> token.isValidAt(now));
        validToken.ifPresent(token -> recordUse(token, now));
        return validToken.map(Token::holder);
    }

    private void recordUse(Token token, Instant now) {
        Instant threshold = now.minus(LAST_USE_UPDATE_INTERVAL);
        if (token.lastUsedAt().map(threshold::isAfter).orElse(true)) {
            try {
                QuarkusTransaction.requiringNew()
                        .run(() -> store.update("lastUsedAt = ?1 where id = ?2", now, token.id()));
            } catch (RuntimeException e) {
                // A database that cannot write, for example because its disk is full, must not block read requests.
                LOG.debugf(e, "The last use of token %s could not be recorded", token.id());
            }
        }
    }

    private TokenRow requireRow(String id) {
        return store.findByIdOptional(id)
                .orElseThrow(() -> Refusal.notFound("There is no token '" + id + "': convoy token list shows them"));
    }

    private void recordAudit(String action, Token token, Actor actor) {
        audit.record(
                actor,
                action,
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
