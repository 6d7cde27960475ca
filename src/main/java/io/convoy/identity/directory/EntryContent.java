package io.convoy.identity.directory;

import java.util.Locale;
import java.util.Optional;

/**
 * The part of a user or group that the identity provider writes, apart from a group's members.
 *
 * @param name a user's name or a group's display name. It is unique among users or among groups, ignoring case.
 * @param externalId the provider's own identifier
 * @param attributes a JSON object with all SCIM attributes, including those that this record also has as fields
 */
public record EntryContent(String name, Optional<String> externalId, boolean isActive, String attributes) {

    String nameKey() {
        return toNameKey(name);
    }

    static String toNameKey(String name) {
        return name.toLowerCase(Locale.ROOT);
    }
}
