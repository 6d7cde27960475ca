package io.convoy.identity.tokens;

import io.convoy.audit.AuditLog;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/**
 * Manages the sessions of users who have signed in to the console with a token. The browser stores a session key
 * instead of the token. The key expires with the token, or after {@link #LIFETIME}.
 */
@ApplicationScoped
public class Sessions {

    public static final Duration LENGTH = Duration.ofHours(12);

    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int KEY_BYTES = 32;

    private final SessionStore store;
    private final TokenHolders holders;
    private final UnknownTokens unknown;
    private final AuditLog audit;
    private final Clock clock;

    Sessions(SessionStore store, TokenHolders holders, UnknownTokens unknown, AuditLog audit, Clock clock) {
        this.store = store;
        this.holders = holders;
        this.unknown = unknown;
        this.audit = audit;
        this.clock = clock;
    }

    /**
     * Starts a session for the holder of the token.
     *
     * @param address the client's address, by which {@link UnknownTokenLimiter} counts failed attempts
     * @return the session key; empty if the token is not valid
     */
    @Transactional
    public Optional<String> open(String token, String address) {
        Optional<Holder> holder =
                holders.inFile(token).or(() -> TokenText.parse(token).flatMap(made -> unknown.holderOf(made, address)));
        if (holder.isEmpty()) {
            unknown.note(address);
            return Optional.empty();
        }
        byte[] random = new byte[KEY_BYTES];
        RANDOM.nextBytes(random);
        String key = HexFormat.of().formatHex(random);
        store.delete("expiresAt < ?1", clock.instant());
        store.persist(new SessionRow(hash(key), hash(token), clock.instant().plus(LENGTH)));
        audit.record(holder.get().actor(), "access.signed-in", "access", Map.of("from", address));
        return Optional.of(key);
    }

    /** Returns the holder of the session; empty if the session has ended or its token was revoked or rotated. */
    @Transactional
    public Optional<Holder> holderOf(String key) {
        return store.findByIdOptional(hash(key))
                .filter(row -> row.expiresAt.isAfter(clock.instant()))
                .flatMap(row -> holders.ofHash(row.tokenHash));
    }

    /** Ends the session. The call is idempotent. */
    @Transactional
    public void close(String key) {
        store.deleteById(hash(key));
    }

    private static String hash(String text) {
        return HexFormat.of().formatHex(TokenText.hash(text));
    }
}
