package io.convoy.identity.roles;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Maps the names of user groups to roles. A rule's group name may contain the placeholder {@code {tenant}} once. The
 * placeholder matches any text, and that text replaces {@code {tenant}} in the scopes of the rule's roles. For example,
 * a rule for {@code ops-{tenant}} with the role {@code viewer@tenant:{tenant}} gives the group {@code ops-acme} the
 * role {@code viewer@tenant:acme}.
 */
public record GroupMapping(List<Rule> rules) {
    private static final String PLACEHOLDER = "{tenant}";
    private static final String TENANT_SCOPE = "tenant:";

    public GroupMapping {
        rules = List.copyOf(rules);
    }

    /** The roles that the members of one group have. */
    public record Rule(String group, Grants grants) {
        public Rule {
            if (group.indexOf(PLACEHOLDER) != group.lastIndexOf(PLACEHOLDER)) {
                throw new IllegalArgumentException("The name of a group may contain " + PLACEHOLDER + " only once");
            }
            for (Grant grant : grants.all()) {
                if (grant.scope().value().contains(PLACEHOLDER)
                        && !(isPerTenant(grant) && group.contains(PLACEHOLDER))) {
                    throw new IllegalArgumentException(
                            "Write ROLE@tenant:" + PLACEHOLDER + ", for a group whose name contains " + PLACEHOLDER);
                }
            }
        }

        private static boolean isPerTenant(Grant grant) {
            return grant.scope().value().equals(TENANT_SCOPE + PLACEHOLDER);
        }

        private List<Grant> listGrants(String name) {
            int start = group.indexOf(PLACEHOLDER);
            if (start < 0) {
                return name.equals(group) ? grants.all() : List.of();
            }
            String suffix = group.substring(start + PLACEHOLDER.length());
            int end = name.length() - suffix.length();
            if (end <= start || !name.startsWith(group.substring(0, start)) || !name.endsWith(suffix)) {
                return List.of();
            }
            String scope = TENANT_SCOPE + name.substring(start, end);
            return !Scope.isValid(scope)
                    ? List.of()
                    : grants.all().stream()
                            .map(grant -> isPerTenant(grant) ? new Grant(grant.role(), new Scope(scope)) : grant)
                            .toList();
        }
    }

    /** Returns the roles of a member of all these groups. Groups without a rule are ignored. */
    public Grants grantsOf(Collection<String> groups) {
        return new Grants(rules.stream()
                .flatMap(rule -> groups.stream().sorted().flatMap(group -> rule.listGrants(group).stream()))
                .distinct()
                .toList());
    }

    /**
     * Returns the rules' group names, with {@code {tenant}} replaced by the location's tenant. If the location has no
     * tenant, names with that placeholder are omitted.
     */
    public List<String> listGroupsAt(FleetLocation location) {
        Optional<String> tenant = location.scopes().stream()
                .filter(scope -> scope.startsWith(TENANT_SCOPE))
                .map(scope -> scope.substring(TENANT_SCOPE.length()))
                .findFirst();
        return rules.stream()
                .map(rule -> rule.group().replace(PLACEHOLDER, tenant.orElse(PLACEHOLDER)))
                .filter(group -> !group.contains(PLACEHOLDER))
                .distinct()
                .toList();
    }
}
