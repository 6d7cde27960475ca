package io.convoy.identity.roles;

import java.util.Set;

/**
 * The tenant, environment and wave to which a resource belongs. A caller's role applies to the resource only if it was
 * granted for one of these scopes or for the whole fleet.
 *
 * @param scopes the scopes that contain the resource, for example {@code tenant:acme} and {@code environment:staging}
 */
public record FleetLocation(Set<String> scopes) {

    /**
     * The location of resources that belong to no tenant, environment or wave, and so require a fleet-wide role: the
     * migration program, the audit log and unknown clusters.
     */
    public static final FleetLocation FLEET = new FleetLocation(Set.of());

    public static FleetLocation inScope(String scope) {
        return new FleetLocation(Set.of(scope));
    }

    public FleetLocation {
        scopes = Set.copyOf(scopes);
    }
}
