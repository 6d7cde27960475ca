package io.convoy.engine.cassandra.verify;

import io.convoy.common.base.Plurals;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.rows.RowComparison;
import io.convoy.engine.cassandra.rows.SubrangeProgress;
import io.convoy.engine.cassandra.rows.TokenSubrange;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One poll of the sample of a copy's rows. Each table is read from eight places in the ring: a few rows from each, or the
 * share that the plan names for its keyspace.
 */
final class RowSample {

    /** The first two pages hold slightly more, so little is fetched in vain. */
    private static final int ROWS_PER_PART = 250;

    private static final int MAX_OPEN_PARTS = 200;

    /** Old writes that reached a single replica explain a few rows that only the new side returns, but not this many. */
    private static final int MIN_SURPLUS_ROWS = 20;

    private static final double MIN_SURPLUS_SHARE = 0.2;

    private static final Duration LONGEST_POLL = Duration.ofMinutes(1);

    private final VerifyDatacenter step;
    private final RepairClusterSnapshot snapshot;
    private final ReadCoordinatorSelector coordinators;
    private final Instant now;
    private final Duration worked;
    private final NavigableSet<String> tables = new TreeSet<>();
    private final Map<TablePart, SubrangeProgress> openParts;
    private final Map<String, SampleMemory.Tally> tallies;
    private final Map<String, Optional<RowComparison>> comparisons = new ConcurrentHashMap<>();
    private final Set<String> unequalKeyspaces = new TreeSet<>();
    private String lastTable;

    RowSample(
            VerifyDatacenter step,
            RepairClusterSnapshot snapshot,
            SampleMemory.State state,
            Set<String> waivedTables,
            Instant now) {
        this.step = step;
        this.snapshot = snapshot;
        this.coordinators = new ReadCoordinatorSelector(snapshot);
        this.now = now;
        this.worked =
                state.worked().plus(Collections.min(List.of(Duration.between(state.polledAt(), now), LONGEST_POLL)));
        this.openParts = new ConcurrentSkipListMap<>(state.openParts());
        this.tallies = new TreeMap<>(state.tallies());
        this.lastTable = state.lastTable();
        step.keyspaces().stream()
                .flatMap(name -> snapshot.findKeyspace(name).stream())
                .forEach(keyspace -> RepairClusterSnapshot.tableNames(keyspace)
                        .forEach(table -> tables.add(keyspace.name() + "." + table)));
        tables.removeAll(waivedTables);
        openParts.keySet().removeIf(part -> !tables.contains(part.qualifiedTable()));
    }

    /** Compares rows until the deadline, and returns the keyspaces in which some have now failed to prove equal. */
    Set<String> advance(int readers, long deadlineNanos, Executor executor) {
        for (String table : tables.tailSet(lastTable, false)) {
            if (openParts.size() < MAX_OPEN_PARTS) {
                open(table);
            }
        }
        // Parts that time out, or only wait for a recheck, must not use up the poll.
        Queue<TablePart> parts = openParts.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(
                        Comparator.comparing(SubrangeProgress::ended).thenComparingInt(SubrangeProgress::failures)))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(ConcurrentLinkedQueue::new));
        NodeResponses.queryAll(
                IntStream.range(0, readers).mapToObj(String::valueOf).toList(),
                reader -> compareQueued(parts, deadlineNanos),
                executor);
        openParts.forEach((part, progress) -> {
            if ((progress.isAtRest() || isOverdue(part.keyspace())) && !hasSurplus(progress)) {
                close(part, progress);
            }
        });
        return unequalKeyspaces;
    }

    private void open(String table) {
        String[] names = table.split("\\.", 2);
        int percent = findPercent(names[0]).orElse(100);
        TokenSubrange.WHOLE_RING.forEach(subrange -> openParts.put(
                new TablePart(names[0], names[1], subrange.takePercent(percent)), SubrangeProgress.notStarted()));
        lastTable = table;
    }

    private boolean compareQueued(Queue<TablePart> parts, long deadlineNanos) {
        for (TablePart part = parts.poll();
                part != null && System.nanoTime() - deadlineNanos < 0;
                part = parts.poll()) {
            openParts.put(part, compare(part, Objects.requireNonNull(openParts.get(part)), deadlineNanos));
        }
        return true;
    }

    private SubrangeProgress compare(TablePart part, SubrangeProgress progress, long deadlineNanos) {
        Keyspace keyspace = snapshot.findKeyspace(part.keyspace()).orElseThrow();
        long maxRows = findPercent(part.keyspace()).isPresent() ? Long.MAX_VALUE : ROWS_PER_PART;
        try {
            return comparisons
                    .computeIfAbsent(
                            part.qualifiedTable(),
                            table -> RowComparison.of(snapshot.node(), part.keyspace(), part.table(), maxRows))
                    .orElseThrow(() -> new UnreachableException("The schema lists none of its columns"))
                    .advance(
                            progress,
                            part.subrange(),
                            coordinators.selectCoordinator(step.source(), keyspace, part, progress.failures()),
                            coordinators.selectCoordinator(step.datacenter(), keyspace, part, progress.failures()),
                            now,
                            deadlineNanos);
        } catch (UnreachableException e) {
            return progress.withFailure(String.valueOf(e.getMessage()));
        }
    }

    private void close(TablePart part, SubrangeProgress progress) {
        List<String> differences = progress.describeDifferences(step.source(), step.datacenter());
        Map<String, String> remarks = new HashMap<>();
        if (!differences.isEmpty() || progress.isUnreadable()) {
            unequalKeyspaces.add(part.keyspace());
            remarks.put(
                    part.qualifiedTable(),
                    differences.isEmpty()
                            ? "could not be read everywhere. " + progress.lastFailure()
                            : "differs, for example in the row " + differences.get(0));
        } else if (!progress.isEqual()) {
            remarks.put(
                    part.qualifiedTable(),
                    progress.isAtRest()
                            ? "has rows that change too often to be compared"
                            : "was not fully sampled in the time allowed");
        }
        tallies.merge(
                part.keyspace(),
                new SampleMemory.Tally(progress.rows(), differences.size(), remarks),
                SampleMemory.Tally::plus);
        openParts.remove(part);
    }

    private Optional<Integer> findPercent(String keyspace) {
        return step.percent().map(percentages -> percentages.get(keyspace));
    }

    private boolean isOverdue(String keyspace) {
        return findPercent(keyspace).isEmpty() && worked.compareTo(VerifyDatacenter.LONGEST_SAMPLE) > 0;
    }

    private static boolean hasSurplus(SubrangeProgress progress) {
        return progress.countRowsOnlyOnRight() >= Math.max(MIN_SURPLUS_ROWS, MIN_SURPLUS_SHARE * progress.rows());
    }

    /** Lists the tables with many rows that only the new datacenter has. No pass removes those. */
    List<String> listTablesWithSurplus() {
        return openParts.entrySet().stream()
                .filter(part -> hasSurplus(part.getValue()))
                .map(part -> part.getKey().qualifiedTable())
                .distinct()
                .toList();
    }

    boolean isComplete() {
        return openParts.isEmpty() && tables.higher(lastTable) == null;
    }

    double measureProgress() {
        double unread = openParts.entrySet().stream()
                .mapToDouble(
                        part -> 1 - part.getValue().fractionDone(part.getKey().subrange()))
                .sum();
        return Math.max(0, tables.headSet(lastTable, true).size() - unread / TokenSubrange.WHOLE_RING.size())
                / Math.max(1, tables.size());
    }

    SampleMemory toMemory() {
        return new SampleMemory(Optional.of(new SampleMemory.State(lastTable, openParts, tallies, worked, now)));
    }

    List<String> describe() {
        List<String> evidence = new ArrayList<>();
        tallies.forEach((keyspace, tally) -> {
            evidence.add("A sample of " + Plurals.format(tally.rows(), "row") + " of " + keyspace
                    + findPercent(keyspace)
                            .map(percent -> " (up to " + percent + " % of the ring)")
                            .orElse("")
                    + " was read from a quorum of each datacenter, with write times and TTLs. "
                    + (tally.differing() == 0
                            ? "None differed"
                            : tally.differing() + " differed, as they can if old replicas disagree, so a pass is due"));
            tally.remarks().forEach((table, remark) -> evidence.add("Table " + table + " " + remark));
        });
        return evidence;
    }
}
