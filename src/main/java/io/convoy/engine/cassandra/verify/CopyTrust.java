package io.convoy.engine.cassandra.verify;

import io.convoy.engine.cassandra.baseline.OpenLosses;
import io.convoy.engine.cassandra.baseline.PossibleLoss;
import io.convoy.engine.cassandra.baseline.SkippedSources;
import io.convoy.engine.cassandra.baseline.UnprovenRanges;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Truncations;
import io.convoy.engine.cassandra.rows.SubrangeProgress;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Decides whether a repair may copy data from the new datacenter to the old one. Until a keyspace has passed a
 * comparison, its new replicas may hold rows that were truncated during the copy. Afterwards they get only writes.
 */
record CopyTrust(VerifyDatacenter step, ComparisonScope scope, ComparisonScopes scopes, StepContext context) {

    static final NoteKey<ComparedKeyspaces> KEY = new NoteKey<>("compared-keyspaces", ComparedKeyspaces.class);

    /** How far the timestamps of clients may lag behind Convoy's clock. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(5);

    record ComparedKeyspaces(Set<String> names) {}

    /** Lists the step's keyspaces that have never passed a comparison. */
    List<String> listUncompared() {
        Set<String> compared = scope.previousStartedAt().isPresent() ? Set.copyOf(step.keyspaces()) : load();
        return step.keyspaces().stream()
                .filter(keyspace -> !compared.contains(keyspace))
                .toList();
    }

    boolean hasPassedComparison(String keyspace) {
        return !listUncompared().contains(keyspace);
    }

    private boolean hasPassedFullComparison(String keyspace) {
        return hasPassedComparison(keyspace)
                && PartSelection.of(step, Optional.empty(), keyspace).percent().isEmpty();
    }

    /** A finished rebuild has checked for truncations. A rollback may have interrupted it. */
    boolean isCopyFinished(String keyspace) {
        return context.direction() == RunState.Direction.FORWARD || hasPassedComparison(keyspace);
    }

    /** Lists the differing tables that may have truncated rows, as {@code keyspace.table}. */
    List<String> listTruncatedTables(Map<TablePart, SubrangeProgress> parts) {
        Map<String, TablePart> byTable = new TreeMap<>();
        parts.forEach((part, progress) -> {
            if (!progress.differingKeys().isEmpty()) {
                byTable.put(part.qualifiedTable(), part);
            }
        });
        return byTable.values().stream()
                .filter(this::mayHaveTruncatedRows)
                .map(TablePart::qualifiedTable)
                .toList();
    }

    /**
     * Returns whether an interrupted copy may have brought truncated rows back. A restored run may not know when its copy
     * began, so only the new nodes are asked, which have no records from before the move.
     */
    boolean mayHaveTruncatedRows(TablePart part) {
        RepairClusterSnapshot snapshot = scopes.snapshot();
        return !isCopyFinished(part.keyspace())
                && Truncations.listTablesAfter(
                                snapshot.clusterConnections(),
                                snapshot.addressesIn(List.of(step.datacenter())),
                                part.keyspace(),
                                findStartOfLiveWrites(),
                                scopes.executor())
                        .contains(part.table());
    }

    /** A repair within a sample would hide a faulty copy, and leave the rest of it as it is. */
    boolean canRepairMissedCounters(String keyspace) {
        return isCopyFinished(keyspace) && !scope.isSampled(step, keyspace);
    }

    /** Returns whether rows of a sample differ after a recorded event, which has then probably affected other parts too. */
    boolean hasSampleFoundLoss(Map<TablePart, SubrangeProgress> parts) {
        return parts.entrySet().stream()
                        .anyMatch(part -> scope.isSampled(step, part.getKey().keyspace())
                                && !part.getValue().differingKeys().isEmpty())
                && !scopes.readOpenLosses().isEmpty();
    }

    /**
     * Returns whether a recorded event explains differing rows, and no sample would leave others of them unrepaired.
     *
     * <p>Once its tombstone is purged, a missed deletion looks like a write that the other datacenter has missed. With
     * short-lived tombstones, only the loss of an old node therefore counts: the new side may have a row's last copies.
     */
    boolean canRepairMissedRows(String keyspace, boolean keepsTombstones, OpenLosses open) {
        return open.losses().stream().anyMatch(loss -> keepsTombstones || isLostSource(loss))
                && isCopyFinished(keyspace)
                && !scope.isSampled(step, keyspace);
    }

    /** Returns the time before which a write had to arrive by the copy, so that no lost hint explains its absence. */
    Instant findStartOfLiveWrites() {
        return UnprovenRanges.find(context.notes())
                .flatMap(ranges -> ranges.findCopyStart(step.datacenter()))
                .map(start -> start.minus(CLOCK_TOLERANCE))
                .orElse(Instant.EPOCH);
    }

    /** Returns whether an event may have destroyed what was copied to or from these host ids. */
    boolean mayHaveLostCopiedRows(Set<String> replicas, OpenLosses open) {
        return open.losses().stream().anyMatch(loss -> switch (loss.cause()) {
            case NEW_STORAGE, UNKNOWN_STORAGE -> replicas.contains(loss.hostId());
            case LOST_STORAGE -> loss.datacenter().equals(step.source());
            case FEWER_NODES, UNRECORDED -> true;
            default -> false;
        });
    }

    /**
     * Returns whether a lost old node explains the rows that only the new side has. Streams and read repairs may have given
     * them to every new replica, so only the nodes' records tell them from truncated rows. A replacement has no such records.
     */
    boolean canRestoreRowsOfLostNode(TablePart part, OpenLosses open) {
        if (!isCopyFinished(part.keyspace()) || open.losses().stream().noneMatch(this::isLostSource)) {
            return false;
        }
        Instant copyStart = findStartOfLiveWrites();
        RepairClusterSnapshot snapshot = scopes.snapshot();
        Map<String, Boolean> isTruncated = NodeResponses.queryAll(
                        snapshot.liveNodes(),
                        address -> Truncations.hasRecordAfter(
                                snapshot.clusterConnections().cqlNode(address),
                                part.keyspace(),
                                part.table(),
                                copyStart),
                        scopes.executor())
                .results();
        return isTruncated.size() > snapshot.ring().peers().size() / 2 && !isTruncated.containsValue(true);
    }

    /**
     * Returns whether a row that only the old side has may be a failed write of one replica, although no preview shows that.
     * The copy has then skipped that replica, or has lost what it got from it. A sample would repair only some such rows.
     */
    boolean mayLackFailedWrites(Keyspace keyspace, Supplier<List<Peer>> replicas, OpenLosses open) {
        if (!SkippedSources.doesComparisonHideDisagreement(keyspace, step.source())
                || !isCopyFinished(keyspace.name())
                || scope.isSampled(step, keyspace.name())
                || hasPassedFullComparison(keyspace.name())) {
            return false;
        }
        if (UnprovenRanges.find(context.notes())
                .filter(ranges -> ranges.countLostStorages(step.datacenter()) > 0)
                .isPresent()) {
            return true;
        }
        Set<String> skipped =
                SkippedSources.load(context.notes(), step.datacenter()).addresses();
        return replicas.get().stream()
                .anyMatch(
                        node -> skipped.contains(node.address()) || mayHaveLostCopiedRows(Set.of(node.hostId()), open));
    }

    private boolean isLostSource(PossibleLoss loss) {
        return loss.cause() == PossibleLoss.Cause.LOST_STORAGE
                && loss.datacenter().equals(step.source());
    }

    void recordPassedComparison() {
        Set<String> names = new TreeSet<>(load());
        names.addAll(step.keyspaces());
        context.notes().put(KEY.child(step.datacenter()), new ComparedKeyspaces(names));
    }

    private Set<String> load() {
        return context.notes()
                .find(KEY.child(step.datacenter()))
                .map(ComparedKeyspaces::names)
                .orElse(Set.of());
    }
}
