package io.convoy.cassandra.verify;

import io.convoy.cassandra.marks.Mark;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Whether all is compared, or what an earlier comparison leaves to be compared.
 *
 * @param begun what all nodes said when this comparison began
 * @param since when that earlier one had begun; empty where all is compared
 * @param lacking nodes that may have missed a write since then
 * @param whole keyspaces that are compared in any case, because what a node missed may have been forgotten
 */
record ComparisonScope(Mark begun, Optional<Instant> since, Set<String> lacking, Set<String> whole) {

    ComparisonScope {
        lacking = Set.copyOf(lacking);
        whole = Set.copyOf(whole);
    }

    static ComparisonScope of(Mark now, Optional<Mark> before, Set<String> whole) {
        Optional<Set<String>> lacking = before.flatMap(now::lackingSince);
        return new ComparisonScope(
                lacking.flatMap(nodes -> before).map(now::keepingUndeliveredOf).orElse(now),
                lacking.flatMap(nodes -> before.map(Mark::at)),
                lacking.orElse(Set.of()),
                whole);
    }

    /** The nodes whose parts of a keyspace are compared; empty where all are. */
    Optional<Set<String>> nodes(String keyspace) {
        return since.filter(at -> !whole.contains(keyspace)).map(at -> lacking);
    }
}
