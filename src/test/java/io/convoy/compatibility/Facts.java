package io.convoy.compatibility;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Compares two descriptions of an interface, each a set of facts, to find breaking changes.
 *
 * <p>A fact is a path such as {@code convoy > plan > --out > :value}. If its last segment starts with {@code !}, it is
 * a demand: a requirement on the caller or on stored data. Every other fact is a promise: a feature on which callers
 * may rely.
 */
final class Facts {
    private static final String SEPARATOR = " > ";

    private Facts() {}

    /**
     * Lists the breaking changes: features that were removed, and new requirements on features that the release already
     * had.
     */
    static List<String> findBreaks(Collection<String> released, Collection<String> current) {
        Set<String> before = withAncestors(released);
        Set<String> after = withAncestors(current);
        Stream<String> removed = before.stream()
                .filter(fact -> !isDemand(fact) && !after.contains(fact))
                .filter(fact -> parent(fact).isEmpty() || after.contains(parent(fact)))
                .map(fact -> "removed: " + fact);
        Stream<String> demanded = current.stream()
                .filter(fact -> isDemand(fact) && !before.contains(fact))
                // A new property is a break if it is required. Its other constraints affect no earlier caller.
                .filter(fact -> before.contains(fact.endsWith("!required") ? parent(parent(fact)) : parent(fact)))
                .map(fact -> "added: " + fact);
        return Stream.concat(removed, demanded).sorted().toList();
    }

    private static Set<String> withAncestors(Collection<String> facts) {
        Set<String> all = new HashSet<>();
        for (String fact : facts) {
            Stream.iterate(fact, path -> !path.isEmpty(), Facts::parent).forEach(all::add);
        }
        return all;
    }

    private static boolean isDemand(String fact) {
        return fact.contains(SEPARATOR + "!");
    }

    private static String parent(String fact) {
        return fact.substring(0, Math.max(0, fact.lastIndexOf(SEPARATOR)));
    }
}
