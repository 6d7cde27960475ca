package io.convoy.cassandra.verify;

import io.convoy.cassandra.link.CqlNode;
import io.convoy.cassandra.link.NodeAnswers;
import io.convoy.cassandra.link.UnreachableException;
import io.convoy.cassandra.model.Allowance;
import io.convoy.cassandra.model.Keyspace;
import io.convoy.cassandra.model.TokenRange;
import io.convoy.cassandra.ring.Schema;
import io.convoy.cassandra.rows.RowComparison;
import io.convoy.cassandra.rows.Stretch;
import io.convoy.cassandra.rows.StretchProgress;
import io.convoy.plan.model.CassandraStep.VerifyDatacenter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Performs one poll of the comparison of two datacenters, continuing from the step memory. */
final class DatacenterComparison {

    /** The number of keyspaces whose Merkle trees are compared at the same time. */
    private static final int KEYSPACES = 4;

    /**
     * The number of cluster nodes for each concurrent preview command. About six nodes read their data for one command.
     */
    private static final int NODES_OF_A_LANE = 16;

    /** No further trees are compared while this many parts are waiting for their row comparison. */
    private static final int MOST_UNREAD = 200;

    private final VerifyDatacenter step;
    private final ClusterLook look;
    private final NearbyNodes nodes;
    private final Executor threads;
    private final Instant now;
    private final Map<String, KeyspaceRepair> trees;
    private final Map<TablePart, StretchProgress> open;
    private final Map<String, ComparedRows> equal;
    private final Map<String, Instant> absent;
    private final Optional<ComparisonScope> scope;
    private final List<String> failures = new ArrayList<>();
    private final Map<String, List<String>> counters = new HashMap<>();
    private volatile boolean enough;

    DatacenterComparison(
            VerifyDatacenter step, ClusterLook look, ComparisonMemory known, Instant now, Executor threads) {
        this.step = step;
        this.look = look;
        this.nodes = new NearbyNodes(look);
        this.threads = threads;
        this.now = now;
        this.trees = new HashMap<>(known.trees());
        this.open = new ConcurrentSkipListMap<>(known.open());
        this.equal = new HashMap<>(known.equal());
        this.scope = known.scope();
        Set<String> down = look.nodes(datacenters());
        down.removeAll(look.live());
        this.absent = known.absentAt(down);
        known.absentForLong(now).forEach(this::compareAgain);
    }

    /** Returns the state to store for the next poll. */
    ComparisonMemory memory() {
        return new ComparisonMemory(trees, open, equal, absent, now, scope);
    }

    /**
     * Returns the reasons why trees could not be compared. A failed command is listed only when no other command of its
     * keyspace can make progress.
     */
    List<String> failures() {
        return failures;
    }

    List<Keyspace> keyspaces() {
        return step.keyspaces().stream()
                .flatMap(name -> look.keyspace(name).stream())
                .toList();
    }

    /** Returns whether the trees of every keyspace that has not been dropped have been compared. */
    boolean isComplete() {
        List<Keyspace> present = keyspaces();
        return (present.size() == step.keyspaces().size() || look.knowsAll())
                && present.stream().allMatch(this::isCompared);
    }

    private boolean isCompared(Keyspace keyspace) {
        return KeyspaceRepair.isComplete(
                Optional.ofNullable(trees.get(keyspace.name())),
                choice(keyspace).named(look.place(keyspace)));
    }

    private PartChoice choice(Keyspace keyspace) {
        return PartChoice.of(step, scope, keyspace.name());
    }

    /**
     * Describes each datacenter in which the keyspace has no replicas. A comparison would find no difference there, but
     * would prove nothing.
     */
    static List<String> ofOneSide(Keyspace keyspace, List<String> datacenters) {
        return datacenters.stream()
                .filter(datacenter -> keyspace.replication().isPerDatacenter()
                        && keyspace.replication().replicasIn(datacenter) == 0)
                .map(datacenter -> keyspace.name() + ": it has no replicas in " + datacenter)
                .toList();
    }

    private List<String> datacenters() {
        return List.of(step.source(), step.datacenter());
    }

    private RepairLedger ledger(Keyspace keyspace) {
        return look.ledger(
                keyspace,
                datacenters(),
                look.nodes(List.of(step.datacenter())),
                Optional.ofNullable(trees.get(keyspace.name())),
                choice(keyspace));
    }

    private void compareAgain(String node) {
        for (Keyspace keyspace : keyspaces()) {
            RepairLedger ledger = ledger(keyspace);
            ledger.reopen(node);
            trees.put(keyspace.name(), ledger.memory());
        }
    }

    /**
     * Schedules counter tables for row comparison in keyspaces whose tree comparison is partly skipped. Cassandra
     * neither hints nor counts a missed counter update, so the hint-loss counters say nothing about them.
     */
    void openUnhintedCounters() {
        List<Stretch> wholeRing =
                Stretch.of(List.of(new TokenRange(String.valueOf(Long.MIN_VALUE), String.valueOf(Long.MAX_VALUE))));
        for (Keyspace keyspace : keyspaces()) {
            if (choice(keyspace).nodes().isPresent()) {
                Schema.countersOf(look.node(), keyspace.name())
                        .forEach(table -> wholeRing.forEach(stretch ->
                                open.put(new TablePart(keyspace.name(), table, stretch), StretchProgress.notBegun())));
            }
        }
    }

    /** Excludes the matching tables from the row comparison. The predicate receives names as {@code keyspace.table}. */
    void leaveOut(Predicate<String> isWaived) {
        open.keySet().stream()
                .map(TablePart::qualifiedTable)
                .distinct()
                .filter(isWaived)
                .toList()
                .forEach(table ->
                        open.keySet().removeIf(part -> part.qualifiedTable().equals(table)));
    }

    void compareTrees(Allowance allowance) {
        keyspaces().forEach(keyspace -> failures.addAll(ofOneSide(keyspace, datacenters())));
        Map<String, RepairLedger> ledgers = keyspaces().stream()
                .filter(keyspace -> !isCompared(keyspace))
                .limit(KEYSPACES)
                .collect(Collectors.toMap(Keyspace::name, this::ledger));
        int size = look.nodes(datacenters()).size();
        int most = allowance.clientsWait() ? 1 : allowance.lanes() * Math.max(1, size / NODES_OF_A_LANE);
        ComparisonMemory rows = memory();
        boolean more = rows.unread() < MOST_UNREAD && !rows.isEnough();
        new RepairExecution(look.link(), threads, RepairCommand.Kind.PREVIEW, Set.copyOf(datacenters()), List.of())
                .advance(List.copyOf(ledgers.values()), look.live(), more ? most : 0)
                .forEach(this::see);
        ledgers.forEach((keyspace, ledger) -> {
            ledger.failure().ifPresent(why -> {
                failures.add(keyspace + ": " + why);
                ledger.forgive();
            });
            trees.put(keyspace, ledger.memory());
        });
    }

    /** Schedules a row comparison wherever a completed preview found differing trees or gave no result. */
    private void see(RepairExecution.Ended ended) {
        Keyspace keyspace = look.keyspace(ended.command().keyspace()).orElseThrow();
        Map<String, List<TokenRange>> different = PreviewReport.of(ended.words())
                .toRead(
                        ClusterLook.tables(keyspace).toList(),
                        counters.computeIfAbsent(keyspace.name(), name -> Schema.countersOf(look.node(), name)));
        different.forEach(
                (table, ranges) -> Stretch.of(ranges.isEmpty() ? ended.command().ranges() : ranges)
                        .forEach(stretch ->
                                open.put(new TablePart(keyspace.name(), table, stretch), StretchProgress.notBegun())));
    }

    /** Compares the rows of the open parts until the deadline. Several workers each take one part at a time. */
    void compareRows(Allowance allowance, long deadlineNanos) {
        enough = memory().isEnough();
        // Parts that failed before come last, because their timeouts would leave no time for the others.
        Queue<TablePart> parts = open.entrySet().stream()
                .sorted(Comparator.comparingInt(part -> part.getValue().failures()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(ConcurrentLinkedQueue::new));
        Map<String, Optional<RowComparison>> tables = new ConcurrentHashMap<>();
        List<String> lanes = IntStream.range(0, Math.min(allowance.lanes(), parts.size()))
                .mapToObj(String::valueOf)
                .toList();
        NodeAnswers.ask(lanes, lane -> compare(parts, tables, deadlineNanos), threads);
        List.copyOf(open.entrySet()).stream()
                .filter(part -> part.getValue().isEqual())
                .forEach(part -> close(part.getKey(), part.getValue().rows()));
    }

    private int compare(Queue<TablePart> parts, Map<String, Optional<RowComparison>> tables, long deadlineNanos) {
        int compared = 0;
        TablePart part = parts.poll();
        while (part != null && System.nanoTime() - deadlineNanos < 0) {
            compare(part, tables, deadlineNanos);
            compared++;
            part = parts.poll();
        }
        return compared;
    }

    private void compare(TablePart part, Map<String, Optional<RowComparison>> tables, long deadlineNanos) {
        Optional<Keyspace> keyspace = look.keyspace(part.keyspace());
        Optional<RowComparison> table = keyspace.flatMap(present -> tables.computeIfAbsent(
                part.qualifiedTable(), ignored -> RowComparison.of(look.node(), part.keyspace(), part.table())));
        if (table.isEmpty()) {
            if (look.knowsAll()) {
                // The table has been dropped.
                open.remove(part);
            }
            return;
        }
        StretchProgress before = open.getOrDefault(part, StretchProgress.notBegun());
        if (enough && before.isUntouched()) {
            return;
        }
        try {
            CqlNode source = nodes.of(step.source(), keyspace.orElseThrow(), part, before.failures());
            CqlNode target = nodes.of(step.datacenter(), keyspace.orElseThrow(), part, before.failures());
            open.put(part, table.get().advance(before, part.stretch(), source, target, now, deadlineNanos));
        } catch (UnreachableException e) {
            open.put(part, before.failed(String.valueOf(e.getMessage())));
        }
    }

    private void close(TablePart part, long rows) {
        open.remove(part);
        equal.merge(part.keyspace(), ComparedRows.NONE.and(rows), (known, more) -> known.and(rows));
    }
}
