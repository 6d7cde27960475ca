package io.convoy.cassandra.verify;

import io.convoy.cassandra.marks.Mark;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Defines whether a comparison covers all data, or only what may have diverged since an earlier comparison.
 *
 * @param startSnapshot the hint-loss counters of all nodes when this comparison started
 * @param previousStartedAt the start of the earlier comparison; empty if all data is compared
 * @param nodesWithPossibleLoss the nodes that may have missed a write since then
 * @param fullyComparedKeyspaces the keyspaces that are compared in full in any case, because their hints may have been
 *     dropped unnoticed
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

    /**
     * Returns the nodes whose ranges of a keyspace must be compared. The result is empty if the whole keyspace must be
     * compared.
     */
    Optional<Set<String>> nodes(String keyspace) {
        return since.filter(at -> !whole.contains(keyspace)).map(at -> lacking);
    }
}
