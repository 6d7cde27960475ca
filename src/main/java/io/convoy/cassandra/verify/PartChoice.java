package io.convoy.cassandra.verify;

import io.convoy.base.Digest;
import io.convoy.plan.model.CassandraStep.VerifyDatacenter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/**
 * Selects the parts of a keyspace that are compared, where a part is the ranges of one repair command.
 *
 * @param percent the size of a random sample; empty to compare all parts
 * @param nodes restricts the comparison to parts with a replica on one of these nodes; empty for no restriction
 */
record PartChoice(Optional<Integer> percent, Optional<Set<String>> nodes) {

    static final PartChoice ALL = new PartChoice(Optional.empty(), Optional.empty());

    private static final double DOUBT = 0.05;

    static PartChoice of(VerifyDatacenter step, Optional<ComparisonScope> scope, String keyspace) {
        return new PartChoice(
                step.percent()
                        .flatMap(all -> Optional.ofNullable(all.get(keyspace)))
                        .filter(percent -> percent < 100),
                scope.flatMap(known -> known.nodes(keyspace)));
    }

    /**
     * Combines a keyspace's placement fingerprint with this selection, so that the result changes whenever other parts
     * are selected.
     */
    String named(String place) {
        return equals(ALL)
                ? place
                : Digest.of(place + percent + nodes.map(TreeSet::new)).brief();
    }

    /** Returns the selected commands in their original order. The same fingerprint always gives the same selection. */
    List<RepairCommand> of(List<RepairCommand> all, String place) {
        List<RepairCommand> parts = all.stream()
                .filter(part -> nodes.isEmpty() || !Collections.disjoint(part.nodes(), nodes.get()))
                .toList();
        return percent.map(share -> sample(parts, share, place)).orElse(parts);
    }

    private static List<RepairCommand> sample(List<RepairCommand> parts, int percent, String place) {
        List<Integer> numbers = new ArrayList<>();
        for (int number = 0; number < parts.size(); number++) {
            numbers.add(number);
        }
        Collections.shuffle(numbers, new Random(place.hashCode()));
        return numbers.subList(0, (parts.size() * percent + 99) / 100).stream()
                .sorted()
                .map(parts::get)
                .toList();
    }

    /**
     * Returns a sentence that states what this many equal parts prove about the rest. The result is empty if no sample
     * was compared.
     */
    Optional<String> certainty(int compared) {
        return percent.filter(share -> compared > 0)
                .map(share -> String.format(
                        Locale.ROOT,
                        "Only %d %% of its parts, chosen at random, were compared (%d): with a certainty of 95 %%,"
                                + " fewer than %.1f %% of all parts differ",
                        share,
                        compared,
                        100 * (1 - Math.pow(DOUBT, 1.0 / compared))));
    }
}
