package io.convoy.identity.directory;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * What the directory says about a user name.
 *
 * @param active false if the user is deactivated or deleted, or has been renamed
 * @param groups the display names of the user's groups
 * @param lastDeactivated when the name last lost its access. Sessions and tokens from before that time stay invalid
 *     after a reactivation.
 */
public record DirectoryUser(
        UUID id, String userName, boolean active, Set<String> groups, Optional<Instant> lastDeactivated) {
    public DirectoryUser {
        groups = Set.copyOf(groups);
    }
}
