package io.convoy.identity.directory;

import java.util.Locale;
import java.util.Optional;

/**
 * The part of a user or group that the identity provider writes, apart from a group's members.
 *
 * @param name a user's name or a group's display name, which is unique for its kind when case is ignored
 * @param externalId the provider's own identifier
 * @param attributes a JSON object with all attributes, including those that the other components repeat
 */
public record EntryContent(String name, Optional<String> externalId, boolean isActive, String attributes) {

    String nameKey() {
        return toNameKey(name);
    }

    static String toNameKey(String name) {
        return name.toLowerCase(Locale.ROOT);
    }
}
