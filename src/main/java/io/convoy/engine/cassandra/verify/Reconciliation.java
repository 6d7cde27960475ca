package io.convoy.engine.cassandra.verify;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The stored state of the repair of some partitions of one table, whose rows differ between the datacenters.
 *
 * @param tokens the tokens of the partitions
 * @param inconsistentInSource those of them on which the source's replicas disagree with each other
 * @param progress the commands of the current stage
 */
record Reconciliation(
        String keyspace,
        String table,
        Set<Long> tokens,
        Set<Long> inconsistentInSource,
        Stage stage,
        Optional<KeyspaceRepairProgress> progress) {

    /** The stages in their order. */
    enum Stage {
        PREVIEW_SOURCE,
        /** Runs only after the loss of a source, because the copies show what the old replicas held before. */
        PREVIEW_TARGET,
        REPAIR_BOTH,
        /** Covers what a preview cannot see: counter tables, and every table of Cassandra 3.11. */
        REPAIR_SOURCE,
        REPAIR_TARGET
    }

    List<Long> listTokensOfStage() {
        return tokens.stream()
                .filter(token -> stage == Stage.PREVIEW_SOURCE
                        || stage == Stage.PREVIEW_TARGET
                        || inconsistentInSource.contains(token) == (stage == Stage.REPAIR_BOTH))
                .sorted()
                .toList();
    }

    Reconciliation withProgress(KeyspaceRepairProgress newProgress, Set<Long> inconsistent) {
        return new Reconciliation(keyspace, table, tokens, inconsistent, stage, Optional.of(newProgress));
    }

    Optional<Reconciliation> toNextStage() {
        return Stream.of(Stage.values())
                .filter(next -> next.compareTo(stage) > 0)
                .findFirst()
                .map(next -> new Reconciliation(keyspace, table, tokens, inconsistentInSource, next, Optional.empty()));
    }

    boolean covers(TablePart part) {
        return part.keyspace().equals(keyspace) && part.table().equals(table);
    }
}
