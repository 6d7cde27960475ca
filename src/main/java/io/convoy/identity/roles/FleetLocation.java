package io.convoy.identity.roles;

import java.util.Set;

/**
 * The location of a resource in the fleet, which decides which grants apply to it.
 *
 * @param scopes the scopes that contain the resource, for example {@code tenant:acme} and {@code environment:staging}
 */
public record FleetLocation(Set<String> scopes) {

    /**
     * The location of resources that belong to no narrower scope: the program, the audit record and unknown clusters.
     */
    public static final FleetLocation FLEET = new FleetLocation(Set.of());

    public static FleetLocation inScope(String scope) {
        return new FleetLocation(Set.of(scope));
    }

    public FleetLocation {
        scopes = Set.copyOf(scopes);
    }
}
