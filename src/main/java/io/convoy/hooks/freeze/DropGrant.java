package io.convoy.hooks.freeze;

/**
 * A role's own DROP permission on a table, a keyspace or all keyspaces.
 *
 * @param resource the name in {@code system_auth.role_permissions}: {@code data}, {@code data/KEYSPACE} or {@code
 *     data/KEYSPACE/TABLE}
 * @param hasOtherPermissions whether the role has further permissions on this resource. If they vanish during a freeze,
 *     an administrator has revoked all of them, and DROP is not granted again.
 */
public record DropGrant(String role, String resource, boolean hasOtherPermissions) {

    @Override
    public String toString() {
        return "DROP on " + resource + " for " + role;
    }
}
