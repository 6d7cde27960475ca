package io.convoy.engine.cassandra.simulation;

import io.convoy.engine.cassandra.simulation.ServerRing.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A row, with the version that each node has. Its token is also its key. */
final class SampleRow {

    private static final Duration TTL = Duration.ofDays(2);

    final Table table;
    final long token;

    /** Only {@link SampleRows} changes this, so that the invariants learn of each change. */
    final Map<Server, Cell> cells = new LinkedHashMap<>();

    /** The latest write, deletion or truncation that a client has seen succeed. */
    Cell acknowledged = Cell.NONE;

    /** The deletions that clients have made, including those that a later value has replaced. */
    final List<Cell> deletions = new ArrayList<>();

    /** Whether the row began as a write that failed before the move, and reached no quorum. */
    boolean isFailedWrite;

    /** The number of tombstones that a read of the partition scans before it reaches the row. */
    int tombstones;

    boolean failsRepairs;

    /** When a fault has last destroyed one of its copies or hints. */
    Instant damagedAt = Instant.MIN;

    /** When each node has last lost its copy to a fault. */
    final Map<Server, Instant> lostCopies = new HashMap<>();

    SampleRow(Table table, long token) {
        this.table = table;
        this.token = token;
    }

    Cell readOn(Server server) {
        Cell cell = cells.getOrDefault(server, Cell.NONE);
        return hasExpired(cell) ? Cell.NONE : cell;
    }

    /** Returns what a repair sees, which leaves out a tombstone that may be purged. */
    Cell validateOn(Server server) {
        Cell cell = readOn(server);
        return canPurge(cell) ? Cell.NONE : cell;
    }

    boolean differsAmong(List<Server> replicas) {
        return replicas.stream().anyMatch(replica -> !validateOn(replica).equals(validateOn(replicas.get(0))));
    }

    boolean hasExpired(Cell cell) {
        return cell.isValue() && table.hasTtl() && cell.isOlderThan(TTL);
    }

    boolean canPurge(Cell cell) {
        return cell.kind() == Cell.Kind.TOMBSTONE && cell.isOlderThan(table.gcGrace());
    }

    @Override
    public String toString() {
        return "row " + token + " of " + table.keyspace() + "." + table.name();
    }
}
