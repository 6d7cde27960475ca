package io.convoy.engine.k8ssandra.client;

import io.convoy.engine.k8ssandra.model.Resource;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/** Reads the secrets in which the operators keep a Cassandra login. */
public final class LoginSecret {

    private LoginSecret() {}

    /** Returns the login as {@code user:password}, or empty if the secret lacks either. */
    public static Optional<String> toLogin(Resource secret) {
        return decode(secret, "username")
                .flatMap(user -> decode(secret, "password").map(password -> user + ":" + password));
    }

    private static Optional<String> decode(Resource secret, String key) {
        return secret.textAt("data", key)
                .map(text -> new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8));
    }
}
