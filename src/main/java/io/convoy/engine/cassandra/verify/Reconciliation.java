package io.convoy.engine.cassandra.verify;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.convoy.common.base.Plurals;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The stored state of the repair of some partitions of one table, whose rows differ or cannot be read.
 *
 * @param tokens the tokens of the partitions
 * @param acrossDatacenters those of them that are repaired across both datacenters, and not within each
 * @param progress the commands of the current stage
 * @param cause empty if an earlier release has stored the state, which knew only {@link Cause#ROWS}
 */
record Reconciliation(
        String keyspace,
        String table,
        Set<Long> tokens,
        @JsonProperty("inconsistentInSource") Set<Long> acrossDatacenters,
        Stage stage,
        Optional<KeyspaceRepairProgress> progress,
        Optional<Cause> cause,
        Optional<Result> result) {

    enum Cause {
        ROWS,
        COUNTERS,
        TOMBSTONES
    }

    /** The stages in their order. */
    enum Stage {
        PREVIEW_SOURCE,
        /** Runs only after the loss of a source, because the copies show what the old replicas held before. */
        PREVIEW_TARGET,
        REPAIR_BOTH,
        /** Covers what a preview cannot see: counter tables, and every table of Cassandra 3.11. */
        REPAIR_SOURCE,
        REPAIR_TARGET,
        /** Covers only partitions that cannot be read. */
        PREVIEW_BOTH,
        ENDED
    }

    /** What the commands across both datacenters have shown, by token. */
    record Result(Set<Long> repaired, Set<Long> equalTrees, Optional<String> failure) {}

    static Reconciliation start(TablePart part, Cause cause, Set<Long> tokens, Set<Long> acrossDatacenters) {
        return new Reconciliation(
                part.keyspace(),
                part.table(),
                tokens,
                acrossDatacenters,
                cause == Cause.ROWS ? Stage.PREVIEW_SOURCE : Stage.REPAIR_BOTH,
                Optional.empty(),
                Optional.of(cause),
                Optional.empty());
    }

    /** Leaves out the previews, which select rows for a repair across the datacenters. */
    static Reconciliation startWithinDatacenters(TablePart part, Set<Long> tokens) {
        return new Reconciliation(
                part.keyspace(),
                part.table(),
                tokens,
                Set.of(),
                Stage.REPAIR_SOURCE,
                Optional.empty(),
                Optional.of(Cause.ROWS),
                Optional.empty());
    }

    boolean hasCause(Cause other) {
        return cause.orElse(Cause.ROWS) == other;
    }

    Result resultSoFar() {
        return result.orElse(new Result(Set.of(), Set.of(), Optional.empty()));
    }

    List<Long> listTokensOfStage() {
        return tokens.stream()
                .filter(token -> switch (stage) {
                    case PREVIEW_SOURCE, PREVIEW_TARGET -> true;
                    case REPAIR_BOTH -> acrossDatacenters.contains(token);
                    case REPAIR_SOURCE, REPAIR_TARGET -> !acrossDatacenters.contains(token);
                    case PREVIEW_BOTH -> hasCause(Cause.TOMBSTONES);
                    case ENDED -> false;
                })
                .sorted()
                .toList();
    }

    Reconciliation withProgress(KeyspaceRepairProgress newProgress, Set<Long> across, Result newResult) {
        return new Reconciliation(
                keyspace, table, tokens, across, stage, Optional.of(newProgress), cause, Optional.of(newResult));
    }

    Reconciliation toNextStage() {
        Stage next = Stream.of(Stage.values())
                .filter(other -> other.compareTo(stage) > 0)
                .findFirst()
                .orElse(Stage.ENDED);
        return new Reconciliation(keyspace, table, tokens, acrossDatacenters, next, Optional.empty(), cause, result);
    }

    boolean covers(TablePart part) {
        return part.keyspace().equals(keyspace) && part.table().equals(table);
    }

    String describe() {
        String reason =
                switch (cause.orElse(Cause.ROWS)) {
                    case ROWS -> "whose replicas may have disagreed before the move";
                    case COUNTERS -> "whose counters differ";
                    case TOMBSTONES -> "with too many tombstones for a read";
                };
        // Only this part changes between the commands, so it also keeps the step from looking stalled.
        String work =
                switch (stage) {
                    case PREVIEW_SOURCE -> "checking the old replicas";
                    case PREVIEW_TARGET -> "checking the new replicas";
                    case REPAIR_BOTH -> "across the datacenters";
                    case REPAIR_SOURCE -> "among the old replicas";
                    case REPAIR_TARGET -> "among the new replicas";
                    case PREVIEW_BOTH, ENDED -> "checking the result";
                };
        return "repairing " + Plurals.format(tokens.size(), "partition") + " of " + keyspace + "." + table + ", "
                + reason + " (" + work + ")";
    }
}
