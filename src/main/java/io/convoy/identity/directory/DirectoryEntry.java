package io.convoy.identity.directory;

import java.time.Instant;
import java.util.UUID;

/**
 * A user or group that the identity provider has provisioned in Convoy through SCIM.
 *
 * @param version a number that grows whenever the entry or its memberships change
 */
public record DirectoryEntry(
        UUID id, EntryKind kind, EntryContent content, long version, Instant created, Instant modified) {}
