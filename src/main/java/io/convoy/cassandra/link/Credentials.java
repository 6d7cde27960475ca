package io.convoy.cassandra.link;

import io.convoy.base.SecretReference;
import io.convoy.cassandra.model.Login;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Turns references to secrets into the secrets, as late as possible: nothing of them is kept. */
public final class Credentials {

    private final UnaryOperator<String> environment;
    private final Set<SecretReference> configured;

    /**
     * @param environment the value of an environment variable by its name, or null
     * @param configured references of the server's own configuration, which are no login of a cluster's
     */
    public Credentials(UnaryOperator<String> environment, Set<SecretReference> configured) {
        this.environment = environment;
        this.configured = Set.copyOf(configured);
    }

    public Credentials(UnaryOperator<String> environment) {
        this(environment, Set.of());
    }

    /** A login that an inventory names; throws {@link UnreadableSecret} where there is none. */
    public Login login(SecretReference reference) {
        String secret = resolve(reference, false)
                .orElseThrow(() -> new UnreadableSecret(
                        reference,
                        reference.isKubernetes() && !reference.isAllowed()
                                ? reference.describeAllowance()
                                : "it is not set, not readable, or not allowed by the server's convoy.secrets"));
        try {
            return Login.parse(secret);
        } catch (IllegalArgumentException e) {
            throw new UnreadableSecret(reference, "it is not of the form user:password");
        }
    }

    /** A secret that need not be there. */
    public Optional<String> find(SecretReference reference) {
        return resolve(reference, configured.contains(reference));
    }

    private Optional<String> resolve(SecretReference reference, boolean isConfigured) {
        try {
            Optional<String> secret =
                    isConfigured ? reference.findAsConfigured(environment) : reference.find(environment);
            return secret.filter(text -> !text.isEmpty());
        } catch (IllegalStateException e) {
            throw new UnreadableSecret(reference, String.valueOf(e.getMessage()));
        }
    }

    /** A reference led to nothing that can be used. */
    public static final class UnreadableSecret extends RuntimeException {
        public UnreadableSecret(SecretReference reference, String why) {
            super("The secret " + reference + " cannot be used: " + why);
        }
    }
}
