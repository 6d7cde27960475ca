package io.convoy.identity.roles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GroupMappingTest {
    private final GroupMapping mapping = new GroupMapping(List.of(
            rule("sre", "viewer", "on-call@environment:production"),
            rule("customer-{tenant}-reviewers", "reviewer@tenant:{tenant}")));

    private static GroupMapping.Rule rule(String group, String... roles) {
        return new GroupMapping.Rule(group, Grants.parse(List.of(roles)));
    }

    @Test
    void theRolesOfAllGroupsAddUp() {
        assertThat(mapping.grantsOf(Set.of("sre", "customer-acme-reviewers", "customer-a-b-reviewers"))
                        .words())
                .containsExactly(
                        "viewer", "on-call@environment:production", "reviewer@tenant:a-b", "reviewer@tenant:acme");
    }

    @Test
    void aNameThatOnlyResemblesARuleGrantsNothing() {
        assertThat(mapping.grantsOf(Set.of(
                                "SRE",
                                "/sre",
                                "sre-alumni",
                                "customer-reviewers",
                                "customer--reviewers",
                                "ex-customer-acme-reviewers",
                                "customer-" + "x".repeat(101) + "-reviewers"))
                        .all())
                .isEmpty();
    }

    @Test
    void aWildcardInAGroupsNameIsATenantsNameAndNotTheWholeFleet() {
        Grants grants = mapping.grantsOf(Set.of("customer-*-reviewers"));

        assertThat(grants.canSee(FleetLocation.FLEET)).isFalse();
        assertThat(grants.canSee(FleetLocation.inScope("tenant:acme"))).isFalse();
    }

    @Test
    void aPlaceholderThatCannotBeFilledIsRefused() {
        assertThatThrownBy(() -> rule("sre", "viewer@tenant:{tenant}"))
                .hasMessageContaining("whose name contains {tenant}");
        assertThatThrownBy(() -> rule("{tenant}", "viewer@wave:{tenant}")).hasMessageContaining("ROLE@tenant:{tenant}");
        assertThatThrownBy(() -> rule("{tenant}-{tenant}", "viewer")).hasMessageContaining("only once");
    }

    @Test
    void theGroupsOfAClusterAreThoseOfItsTenant() {
        assertThat(mapping.listGroupsAt(FleetLocation.inScope("tenant:acme")))
                .containsExactly("sre", "customer-acme-reviewers");
        assertThat(mapping.listGroupsAt(FleetLocation.FLEET)).containsExactly("sre");
    }
}
