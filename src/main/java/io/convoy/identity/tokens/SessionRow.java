package io.convoy.identity.tokens;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;

/** The session of a user who has signed in to the web console with an API token. */
@Entity
@Table(name = "console_session")
class SessionRow {

    /** The hex-encoded SHA-256 hash of the session key that the browser holds. */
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
