package io.convoy.inventory.model;

import io.convoy.common.base.Wildcards;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Selects names by patterns in which {@code *} stands for any text.
 *
 * @param include the patterns of the selected names; if empty, all names that are not excluded
 */
public record NameFilter(List<String> include, List<String> exclude) {
    public static final NameFilter ALL = new NameFilter(List.of(), List.of());

    public NameFilter {
        include = List.copyOf(include);
        exclude = List.copyOf(exclude);
    }

    public boolean matches(String name) {
        return listIncluded().stream().anyMatch(pattern -> Wildcards.matches(name, pattern)) && !excludes(name);
    }

    /** Given a pattern, it returns whether one exclusion covers all of the pattern's names. */
    private boolean excludes(String name) {
        return exclude.stream().anyMatch(pattern -> Wildcards.matches(name, pattern));
    }

    public List<String> listIncluded() {
        return include.isEmpty() ? List.of("*") : include;
    }

    /** Returns whether it may select a name that matches the pattern. */
    public boolean overlaps(String pattern) {
        return findOverlap(new NameFilter(List.of(pattern), List.of())).isPresent();
    }

    /** Returns a name or pattern under which both filters may select the same name, whether or not that exists yet. */
    public Optional<String> findOverlap(NameFilter other) {
        Predicate<String> isLeft = pattern -> !excludes(pattern) && !other.excludes(pattern);
        return listIncluded().stream()
                .filter(isLeft)
                .flatMap(own ->
                        other.listIncluded().stream().filter(isLeft).flatMap(others -> intersect(own, others).stream()))
                .filter(isLeft)
                .findFirst();
    }

    /** Two patterns with wildcards share a name exactly if their beginnings agree, and so do their ends. */
    private static Optional<String> intersect(String first, String second) {
        if (Wildcards.matches(first, second)) {
            return Optional.of(first);
        }
        if (Wildcards.matches(second, first)) {
            return Optional.of(second);
        }
        if (!first.contains("*") || !second.contains("*")) {
            return Optional.empty();
        }
        Optional<String> end = selectLonger(
                first.substring(first.lastIndexOf('*') + 1),
                second.substring(second.lastIndexOf('*') + 1),
                String::endsWith);
        return selectLonger(
                        first.substring(0, first.indexOf('*')),
                        second.substring(0, second.indexOf('*')),
                        String::startsWith)
                .flatMap(beginning -> end.map((beginning + "*")::concat));
    }

    private static Optional<String> selectLonger(String first, String second, BiPredicate<String, String> contains) {
        return Stream.of(first, second)
                .filter(text -> contains.test(text, first) && contains.test(text, second))
                .findFirst();
    }

    /** Describes the filter, as in {@code shop.*, carts except shop.test}. */
    public String describe() {
        return String.join(", ", listIncluded()) + (exclude.isEmpty() ? "" : " except " + String.join(", ", exclude));
    }
}
