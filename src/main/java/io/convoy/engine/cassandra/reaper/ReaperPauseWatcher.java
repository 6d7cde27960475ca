package io.convoy.engine.cassandra.reaper;

import io.convoy.common.base.DurationText;
import io.convoy.common.base.Texts;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.leases.Leases;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.ring.SchemaReader;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Warns before Reaper has been paused for a table's {@code gc_grace_seconds}, after which a deletion that a replica has
 * missed can come back.
 */
@Singleton
public final class ReaperPauseWatcher implements RunWatcher {

    private static final NoteKey<ReaperPause> NOTE = new NoteKey<>("reaper-pause", ReaperPause.class);
    private static final int WARNING_PERCENT = 80;
    private static final int MAX_LISTED_TABLES = 5;

    /** Tables with a shorter time usually hold only expiring rows, and the plan has warned of them. */
    private static final Duration SHORTEST_GRACE = Duration.ofDays(1);

    /** Reaper's usual interval. A shorter time between two pauses may not have repaired every table, so they count as one. */
    private static final Duration REPAIR_CYCLE = Duration.ofDays(7);

    public static final Duration CHECK_INTERVAL = Duration.ofMinutes(10);

    /**
     * The pause as the run's notes store it.
     *
     * @param tables those that were at risk at the last check
     */
    record ReaperPause(Instant pausedSince, Instant checkedAt, List<String> tables) {}

    private final Predicate<StepContext> isPaused;
    private final Function<Cluster, Map<String, Duration>> graceByTable;

    @Inject
    ReaperPauseWatcher(Leases leases, ReaperPauseLeases pauses, CassandraConnections connections) {
        this(
                context -> pauses
                        .selectOwnLeases(leases.listLeases(context.cluster().name()))
                        .stream()
                        .anyMatch(lease -> lease.run().equals(context.run())),
                cluster -> readGraceTimes(connections, cluster));
    }

    ReaperPauseWatcher(Predicate<StepContext> isPaused, Function<Cluster, Map<String, Duration>> graceByTable) {
        this.isPaused = isPaused;
        this.graceByTable = graceByTable;
    }

    @Override
    public boolean hasWork(Position position, StepContext context) {
        return isPaused.test(context);
    }

    @Override
    public void read(Position position, StepContext context) {
        Instant now = context.now();
        context.notes()
                .put(
                        NOTE,
                        context.notes()
                                .find(NOTE)
                                .map(known -> new ReaperPause(
                                        known.pausedSince(),
                                        now,
                                        listTablesAtRisk(
                                                context.cluster(), Duration.between(known.pausedSince(), now))))
                                .orElseGet(() -> new ReaperPause(now, now, List.of())));
    }

    @Override
    public Optional<Outcome> watch(Position position, StepContext context) {

        if (!isPaused.test(context)) {
            context.notes()
                    .find(NOTE)
                    .filter(pause -> context.now().isAfter(pause.checkedAt().plus(REPAIR_CYCLE)))
                    .ifPresent(pause -> context.notes().remove(NOTE));
            return Optional.empty();
        }
        ReaperPause pause = context.notes().find(NOTE).orElse(null);
        if (pause == null || pause.tables().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Outcome.NeedsOperator.of(
                CassandraCode.REPAIRS_PAUSED_TOO_LONG,
                "Reaper has been paused since " + DurationText.formatInstant(pause.pausedSince())
                        + ", which is near or beyond the gc_grace_seconds of "
                        + Texts.abbreviateList(pause.tables(), MAX_LISTED_TABLES),
                List.of(
                        "Raise gc_grace_seconds of these tables until the move and its repair are over. Otherwise rows whose deletion a replica has missed can come back. Convoy checks again every "
                                + DurationText.format(CHECK_INTERVAL) + "."),
                CHECK_INTERVAL));
    }

    private List<String> listTablesAtRisk(Cluster cluster, Duration age) {
        return graceByTable.apply(cluster).entrySet().stream()
                .filter(table -> table.getValue().compareTo(SHORTEST_GRACE) >= 0
                        && age.toSeconds() * 100 >= table.getValue().toSeconds() * WARNING_PERCENT)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    private static Map<String, Duration> readGraceTimes(CassandraConnections connections, Cluster cluster) {
        Map<String, Duration> times = new HashMap<>();
        SchemaReader.readKeyspaces(connections.forCluster(cluster).connectToAnyNode()).stream()
                .filter(keyspace -> !Keyspace.isSystem(keyspace.name()))
                .forEach(keyspace -> keyspace.tables()
                        .forEach(table -> times.put(
                                keyspace.name() + "." + table.name(), Duration.ofSeconds(table.gcGraceSeconds()))));
        return times;
    }
}
