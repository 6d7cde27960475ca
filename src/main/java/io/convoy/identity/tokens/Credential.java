package io.convoy.identity.tokens;

/** The secret with which a request identifies its caller. */
public record Credential(Kind kind, String secret) {
    /** Where the request carries the secret. */
    public enum Kind {
        BEARER_TOKEN,
        SESSION_KEY
    }

    @Override
    public String toString() {
        return kind.name();
    }
}
