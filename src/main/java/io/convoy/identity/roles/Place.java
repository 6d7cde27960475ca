package io.convoy.identity.roles;

import java.util.Set;

/**
 * The location of a resource in the fleet, which decides which grants apply to it.
 *
 * @param scopes the scopes that contain the resource, for example {@code tenant:acme} and {@code environment:staging}
 */
public record Place(Set<String> parts) {

    /**
     * The location of resources that belong to no narrower scope: the program, the audit record and unknown clusters.
     */
    public static final Place FLEET = new Place(Set.of());

    public static Place in(String part) {
        return new Place(Set.of(part));
    }

    public Place {
        parts = Set.copyOf(parts);
    }
}
