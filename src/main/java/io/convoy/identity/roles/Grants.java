package io.convoy.identity.roles;

import java.util.List;

/** The roles that one caller has, each with its scope. */
public record Grants(List<Grant> all) {

    /** Full access, which every caller has when Convoy requires no token. */
    public static final Grants EVERYTHING = new Grants(List.of(new Grant(Role.ADMINISTRATOR, Scope.EVERYTHING)));

    public Grants {
        all = List.copyOf(all);
    }

    public static Grants parse(List<String> texts) {
        return new Grants(texts.stream().map(Grant::parse).toList());
    }

    public boolean allows(Permission permission, FleetLocation location) {
        return findScopes(permission).stream().anyMatch(scope -> scope.covers(location));
    }

    /**
     * Returns whether the caller has any role that applies to resources at this location. If not, the API responds as
     * if those resources did not exist.
     */
    public boolean canSee(FleetLocation location) {
        return all.stream().anyMatch(grant -> grant.scope().covers(location));
    }

    /** Returns the scopes in which the caller has the permission; empty if the caller has it nowhere. */
    public List<Scope> findScopes(Permission permission) {
        return all.stream()
                .filter(grant -> grant.role().allows(permission))
                .map(Grant::scope)
                .distinct()
                .toList();
    }

    /** Returns the grants in their text form, such as {@code operator@environment:staging}. */
    public List<String> words() {
        return all.stream().map(Grant::toString).toList();
    }
}
