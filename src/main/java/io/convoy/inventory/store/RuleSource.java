package io.convoy.inventory.store;

import io.convoy.common.base.Actor;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A rule as it was written.
 *
 * @param origin the rule's name in {@link ResolvedCluster#origins}
 * @param definition the rule as JSON, with its variables unexpanded
 * @param author who last changed the rule; empty if Convoy 0.3.0 stored it
 */
public record RuleSource(String origin, String definition, Optional<Author> author) {

    public record Author(Actor actor, boolean isAdministrator) {}

    /** Returns whether the rule gave the cluster a value at one of these paths. */
    public boolean supplies(ResolvedCluster cluster, Predicate<String> paths) {
        return cluster.origins().entrySet().stream()
                .anyMatch(value -> value.getValue().equals(origin) && paths.test(value.getKey()));
    }
}
