package io.convoy.identity.oidc;

/**
 * Thrown when the identity provider cannot be used or a user or token is refused. The message is safe to show to the
 * caller.
 */
public final class SignInException extends RuntimeException {
    public SignInException(String message) {
        super(message);
    }
}
