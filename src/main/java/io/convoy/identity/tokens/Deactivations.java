package io.convoy.identity.tokens;

import io.convoy.identity.directory.UserDirectory;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;

/**
 * Decides whether a token or session is invalid because its user was deactivated in the SCIM directory. A user who was
 * never provisioned there counts as active.
 */
@ApplicationScoped
class Deactivations {
    private final UserDirectory directory;

    Deactivations(UserDirectory directory) {
        this.directory = directory;
    }

    boolean isDeactivated(String person) {
        return directory.find(person).filter(user -> !user.active()).isPresent();
    }

    /**
     * Returns whether the person is deactivated now, or was deactivated at any time since the credential was issued.
     */
    boolean hasEnded(String person, Instant issuedAt) {
        return directory.find(person).filter(user -> user.invalidates(issuedAt)).isPresent();
    }
}
