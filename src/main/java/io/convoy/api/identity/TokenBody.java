package io.convoy.api.identity;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.convoy.identity.tokens.Token;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A token.
 *
 * @param name the person or program that has it
 * @param roles for example {@code operator@environment:staging}; {@code operator} where it is for the whole fleet
 * @param expiresAt null where it never does
 * @param lastUsedAt to the minute; null where it was never used
 * @param token the secret itself, only in the answer to whoever has it made
 */
public record TokenBody(
        String id,
        String name,
        List<String> roles,
        String createdBy,
        Instant createdAt,
        @Nullable Instant expiresAt,
        @Nullable Instant lastUsedAt,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String token) {

    static TokenBody of(Token token) {
        return of(token, null);
    }

    static TokenBody of(Token.Issued issued) {
        return of(issued.token(), issued.text().reveal());
    }

    private static TokenBody of(Token token, @Nullable String secret) {
        return new TokenBody(
                token.id(),
                token.name(),
                token.grants().words(),
                token.createdBy().name(),
                token.createdAt(),
                token.expiresAt().orElse(null),
                token.lastUsedAt().orElse(null),
                secret);
    }
}
