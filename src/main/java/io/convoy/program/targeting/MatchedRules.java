package io.convoy.program.targeting;

import io.convoy.inventory.importer.syntax.ProblemCollector;
import io.convoy.inventory.importer.syntax.SourceItem.Scalar;
import io.convoy.inventory.model.Cluster;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The rules that match one cluster, in order, with the origins, notes and problems that arise while they are applied. */
record MatchedRules(List<Rule> rules, Map<String, String> origins, Set<String> notes, ProblemCollector problems) {

    static final String OWN = "cluster";
    static final String DEFAULT = "default";

    static MatchedRules of(List<Rule> all, Cluster cluster) {
        return new MatchedRules(
                Rule.listMatching(all, cluster), new TreeMap<>(), new LinkedHashSet<>(), new ProblemCollector());
    }

    /** A value, and the rule that gave it. */
    record RuleValue(String text, String origin) {}

    /** Returns the first rule's value for a key, with its variables replaced. */
    Optional<RuleValue> findValue(String key, Patterns patterns, UnaryOperator<String> parser) {
        for (Rule rule : rules) {
            Scalar value = rule.values().get(key);
            if (value != null) {
                return Optional.of(new RuleValue(
                        problems.tryParse(value.place(), () -> parser.apply(patterns.expand(value.text())))
                                .orElseThrow(problems::toRefusal),
                        rule.origin()));
            }
        }
        return Optional.empty();
    }
}
