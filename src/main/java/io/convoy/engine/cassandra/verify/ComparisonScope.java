package io.convoy.engine.cassandra.verify;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.convoy.engine.cassandra.baseline.HintLossSnapshot;
import io.convoy.engine.cassandra.baseline.OpenLosses;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Defines whether a comparison of two datacenters covers all data, or only what may have diverged since an earlier
 * comparison. Tables are named as {@code keyspace.table}.
 *
 * @param startSnapshot each node's counters of lost hints when this comparison started
 * @param previousStartedAt the start of the earlier comparison; empty if all data is compared
 * @param nodesWithPossibleLoss the nodes that may have missed a write since then
 * @param fullyComparedKeyspaces the keyspaces that are compared in full in any case
 * @param fullyComparedTables the tables of other keyspaces that are compared in full
 * @param scannedTables the tables that are compared in full by their rows, without Merkle trees
 * @param provisional whether writes may have been missed outside this scope, so that it is no proof for a deletion
 * @param unsampled whether the step's sampling is ignored, because a sample would not find a few lost writes
 * @param repair the repair that must end before anything is compared
 * @param losses describes the events whose unproven ranges are covered; empty if there are none
 * @param keyspacesToRepair the keyspaces that get a {@link DifferenceRepair}, unless they are sampled
 */
record ComparisonScope(
        @JsonProperty("begun") HintLossSnapshot startSnapshot,
        @JsonProperty("since") Optional<Instant> previousStartedAt,
        @JsonProperty("lacking") Set<String> nodesWithPossibleLoss,
        @JsonProperty("whole") Set<String> fullyComparedKeyspaces,
        Optional<Set<String>> fullyComparedTables,
        Optional<Set<String>> scannedTables,
        Optional<Boolean> provisional,
        Optional<Boolean> unsampled,
        Optional<ReplicaRepair> repair,
        Optional<String> losses,
        Optional<Set<String>> keyspacesToRepair) {

    ComparisonScope(
            HintLossSnapshot start,
            Optional<Instant> previousStartedAt,
            Set<String> nodes,
            Set<String> keyspaces,
            Optional<Set<String>> tables,
            Optional<Boolean> provisional) {
        this(
                start,
                previousStartedAt,
                nodes,
                keyspaces,
                tables,
                Optional.empty(),
                provisional,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    ComparisonScope {
        nodesWithPossibleLoss = Set.copyOf(nodesWithPossibleLoss);
        fullyComparedKeyspaces = Set.copyOf(fullyComparedKeyspaces);
    }

    static ComparisonScope ofEverything(HintLossSnapshot start) {
        return new ComparisonScope(start, Optional.empty(), Set.of(), Set.of(), Optional.empty(), Optional.empty());
    }

    ComparisonScope withScannedTables(Set<String> tables) {
        return new ComparisonScope(
                startSnapshot,
                previousStartedAt,
                nodesWithPossibleLoss,
                fullyComparedKeyspaces,
                fullyComparedTables,
                Optional.of(tables),
                provisional,
                unsampled,
                repair,
                losses,
                keyspacesToRepair);
    }

    ComparisonScope afterLosses(
            OpenLosses covered,
            boolean isUnsampled,
            Optional<ReplicaRepair> firstRepair,
            Set<String> withDifferenceRepair) {
        return withProof(
                isUnsampled,
                firstRepair,
                covered.isEmpty() ? Optional.empty() : Optional.of(covered.describe()),
                Optional.of(withDifferenceRepair));
    }

    ComparisonScope withoutSampling() {
        return withProof(true, repair, losses, keyspacesToRepair);
    }

    private ComparisonScope withProof(
            boolean isUnsampled,
            Optional<ReplicaRepair> firstRepair,
            Optional<String> coveredLosses,
            Optional<Set<String>> withDifferenceRepair) {
        return new ComparisonScope(
                startSnapshot,
                previousStartedAt,
                nodesWithPossibleLoss,
                fullyComparedKeyspaces,
                fullyComparedTables,
                scannedTables,
                provisional,
                Optional.of(isUnsampled),
                firstRepair,
                coveredLosses,
                withDifferenceRepair);
    }

    boolean isSampled(VerifyDatacenter step, String keyspace) {
        return PartSelection.of(step, Optional.of(this), keyspace).percent().isPresent();
    }

    /** A repair within a sample would hide the loss in the other parts. */
    boolean repairsDifferences(VerifyDatacenter step, String keyspace) {
        return keyspacesToRepair.orElse(Set.of()).contains(keyspace) && !isSampled(step, keyspace);
    }

    boolean isProvisional() {
        return provisional.orElse(false);
    }

    boolean isFullyCompared(String keyspace, String table) {
        return previousStartedAt.isEmpty()
                || fullyComparedKeyspaces.contains(keyspace)
                || fullyComparedTables.orElse(Set.of()).contains(keyspace + "." + table);
    }

    boolean isScanned(String keyspace, String table) {
        return scannedTables.orElse(Set.of()).contains(keyspace + "." + table);
    }

    /**
     * Returns the nodes that may have missed a write since the earlier comparison. Only the ranges that these nodes
     * hold are compared again. An empty {@code Optional} means that the whole keyspace must be compared.
     */
    Optional<Set<String>> findNodesToCompare(String keyspace) {
        return previousStartedAt
                .filter(startedAt -> !fullyComparedKeyspaces.contains(keyspace))
                .map(startedAt -> nodesWithPossibleLoss.stream()
                        .filter(node -> !isCopiedAgain(node, keyspace))
                        .collect(Collectors.toSet()));
    }

    /** A repair with the old replicas is enough for the clients, unless a pass is short and so unsampled. The full pass before the deletion compares its result. */
    private boolean isCopiedAgain(String hostId, String keyspace) {
        return isProvisional()
                && !unsampled.orElse(false)
                && repair.filter(first -> first.hostIds().contains(hostId)
                                && first.keyspacesWithSource().contains(keyspace))
                        .isPresent();
    }
}
