package io.convoy.engine.cassandra.simulation;

import static io.convoy.simulation.VirtualTime.since;

import io.convoy.engine.cassandra.simulation.ServerRing.Table;
import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The nodes' storage, for a sample of the cluster's rows. Only writes, hints, streams and repairs put a row on a node, so
 * a range that Convoy skips or copies from the wrong replica shows as a lost row. All other data is only a size.
 */
final class SampleRows {

    /** The default of {@code commitlog_sync_period}. */
    static final Duration SYNC_PERIOD = Duration.ofSeconds(10);

    private record LogEntry(Instant at, Server server, SampleRow row, Cell before, Cell after) {}

    /** The rows that have changed since the invariants were last checked. */
    final Set<SampleRow> changed = new LinkedHashSet<>();

    /** Those of the changed rows that have lost a copy to a fault or to Cassandra itself, and not to Convoy. */
    final Set<SampleRow> damaged = new HashSet<>();

    /** The latest truncation of each table, by its id. */
    final Map<UUID, Cell> truncations = new HashMap<>();

    private final ServerRing ring;
    private final Map<String, NavigableMap<Long, SampleRow>> byKeyspace = new TreeMap<>();
    private final Deque<LogEntry> unsynced = new ArrayDeque<>();
    private long latestTimestamp;

    SampleRows(ServerRing ring) {
        this.ring = ring;
    }

    Cell createCell(Cell.Kind kind) {
        latestTimestamp = Math.max(latestTimestamp + 1, VirtualTime.currentTimeMillis() * 1_000);
        return new Cell(latestTimestamp, kind);
    }

    SampleRow findOrAdd(Table table, long token) {
        return byKeyspace
                .computeIfAbsent(table.keyspace(), key -> new TreeMap<>())
                .computeIfAbsent(token, key -> new SampleRow(table, token));
    }

    /** Adds a row that only this many replicas of each datacenter have, as in a cluster that was never repaired. */
    SampleRow load(Table table, int copies) {
        SampleRow row = findOrAdd(table, ring.random.nextLong());
        load(row, Cell.Kind.VALUE, copies, ring.random);
        row.isFailedWrite = row.acknowledged.equals(Cell.NONE);
        return row;
    }

    /** Gives this many replicas of each datacenter a new version. With fewer than a quorum, the write has failed. */
    void load(SampleRow row, Cell.Kind kind, int copies, Random random) {
        Cell cell = createCell(kind);
        for (String datacenter :
                ring.replicationOf(row.table.keyspace()).factors().keySet()) {
            List<Server> replicas = ring.listReplicas(row, datacenter);
            Collections.shuffle(replicas, random);
            replicas.stream().limit(copies).forEach(replica -> store(row, replica, cell));
            if (copies >= ring.quorumOf(row, datacenter)) {
                row.acknowledged = cell;
            }
        }
    }

    /** Puts a version into a node's data files, as a stream does. The newest version wins. */
    void store(SampleRow row, Server server, Cell cell) {
        if (cell.isNewerThan(row.readOn(server))) {
            row.cells.put(server, cell);
            changed.add(row);
        }
    }

    /** Stores a streamed version, which survives a power failure even if the node also has it as an unsynced write. */
    void receive(SampleRow row, Server server, Cell cell) {
        store(row, server, cell);
        List<LogEntry> entries = List.copyOf(unsynced);
        unsynced.clear();
        for (LogEntry entry : entries) {
            if (!entry.row().equals(row) || !entry.server().equals(server) || !cell.isNewerThan(entry.before())) {
                unsynced.add(entry);
            } else if (entry.after().isNewerThan(cell)) {
                unsynced.add(new LogEntry(entry.at(), server, row, cell, entry.after()));
            }
        }
    }

    /** Writes memtables to disk, as a validation does first. */
    void flush(List<Server> servers, List<Table> tables) {
        unsynced.removeIf(entry -> servers.contains(entry.server()) && tables.contains(entry.row().table));
    }

    /** Applies a mutation, which a power failure loses until the commit log is synced. */
    void apply(SampleRow row, Server server, Cell cell) {
        if (cell.isNewerThan(row.readOn(server))) {
            sync();
            unsynced.addFirst(new LogEntry(VirtualTime.now(), server, row, row.readOn(server), cell));
            store(row, server, cell);
        }
    }

    private void sync() {
        while (!unsynced.isEmpty() && since(unsynced.getLast().at()).compareTo(SYNC_PERIOD) >= 0) {
            unsynced.removeLast();
        }
    }

    /** Reads a row from these replicas, with read repair. */
    Cell read(SampleRow row, List<Server> replicas) {
        Cell newest = findNewest(row, replicas);
        replicas.forEach(replica -> apply(row, replica, newest));
        return newest;
    }

    /** Two replicas whose trees differ exchange what their files hold, including a tombstone that the trees ignore. */
    void repair(SampleRow row, List<Server> replicas) {
        List<Map.Entry<Server, Cell>> streams = replicas.stream()
                .flatMap(receiver -> replicas.stream()
                        .filter(sender -> !row.validateOn(sender).equals(row.validateOn(receiver)))
                        .map(sender -> Map.entry(receiver, row.readOn(sender))))
                .toList();
        streams.forEach(stream -> store(row, stream.getKey(), stream.getValue()));
    }

    private static Cell findNewest(SampleRow row, List<Server> replicas) {
        return replicas.stream()
                .map(row::validateOn)
                .max(Comparator.comparingLong(Cell::timestamp))
                .orElse(Cell.NONE);
    }

    void loseUnsyncedWrites(Server server) {
        sync();
        for (LogEntry entry : unsynced) {
            if (entry.server().equals(server) && entry.row().cells.replace(server, entry.after(), entry.before())) {
                recordLostCopy(entry.row(), server);
            }
        }
    }

    void loseDisk(Server server) {
        listAll().filter(row -> row.cells.remove(server) != null).forEach(row -> recordLostCopy(row, server));
    }

    /** Compacts a node's files, which purges its old tombstones. */
    void compact(Server server) {
        listAll().filter(row -> row.canPurge(row.readOn(server))).forEach(row -> {
            row.cells.remove(server);
            markDamaged(row);
        });
    }

    /** Deletes the rows that a node no longer owns, from these tables or, without any, from all. */
    void cleanUp(Server server, String keyspace, List<String> tables) {
        listIn(keyspace, Span.RING)
                .filter(row -> tables.isEmpty() || tables.contains(row.table.name()))
                .filter(row -> !ring.listReplicas(keyspace, row.token).contains(server))
                .forEach(row -> {
                    row.cells.remove(server);
                    changed.add(row);
                });
    }

    void truncate(Table table) {
        Cell truncation = createCell(Cell.Kind.ABSENT);
        truncations.put(table.id(), truncation);
        listOf(table).forEach(row -> {
            row.cells.clear();
            row.acknowledged = truncation;
            changed.add(row);
        });
    }

    void drop(Table table) {
        byKeyspace.getOrDefault(table.keyspace(), new TreeMap<>()).values().removeIf(row -> row.table.equals(table));
    }

    boolean exists(SampleRow row) {
        return Objects.requireNonNull(byKeyspace.get(row.table.keyspace())).containsKey(row.token);
    }

    private void recordLostCopy(SampleRow row, Server server) {
        row.lostCopies.put(server, VirtualTime.now());
        markDamaged(row);
    }

    void markDamaged(SampleRow row) {
        row.damagedAt = VirtualTime.now();
        changed.add(row);
        damaged.add(row);
    }

    Stream<SampleRow> listAll() {
        return byKeyspace.values().stream().flatMap(rows -> rows.values().stream());
    }

    Stream<SampleRow> listOf(Table table) {
        return listIn(table.keyspace(), Span.RING).filter(row -> row.table.id().equals(table.id()));
    }

    Stream<SampleRow> listIn(String keyspace, Span span) {
        return span.select(byKeyspace.getOrDefault(keyspace, Collections.emptyNavigableMap()));
    }
}
