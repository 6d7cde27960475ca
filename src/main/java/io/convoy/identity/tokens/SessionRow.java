package io.convoy.identity.tokens;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;

/** A row of {@code console_session}. */
@Entity
@Table(name = "console_session")
class SessionRow {

    @Id
    String hash;

    /** The hash of the token that was used to sign in. The session ends when that token becomes invalid. */
    @Column(name = "token_hash")
    String tokenHash;

    @Column(name = "expires_at")
    Instant expiresAt;

    protected SessionRow() {}

    SessionRow(String hash, String tokenHash, Instant expiresAt) {
        this.hash = hash;
        this.tokenHash = tokenHash;
        this.expiresAt = expiresAt;
    }
}
