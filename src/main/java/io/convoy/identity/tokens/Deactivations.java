package io.convoy.identity.tokens;

import io.convoy.identity.directory.UserDirectory;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;

/** Decides whether a user's deactivation in the directory has ended a credential. A user whom the directory lacks is active. */
@ApplicationScoped
class Deactivations {
    private final UserDirectory directory;

    Deactivations(UserDirectory directory) {
        this.directory = directory;
    }

    boolean isDeactivated(String person) {
        return directory.find(person).filter(user -> !user.active()).isPresent();
    }

    /** Returns whether the person is deactivated, or has been since the credential was issued. */
    boolean hasEnded(String person, Instant issuedAt) {
        return directory
                .find(person)
                .filter(user -> !user.active()
                        || user.lastDeactivated()
                                .filter(time -> !issuedAt.isAfter(time))
                                .isPresent())
                .isPresent();
    }
}
