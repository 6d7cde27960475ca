package io.convoy.engine.cassandra.simulation;

import io.convoy.engine.cassandra.simulation.ServerRing.Table;
import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The repairs and previews of a simulated cluster. A node builds one Merkle tree after another. */
final class Repairs {

    static final double VALIDATION_BYTES_PER_SECOND = 32 << 20;

    /** The time that a node needs for each table of each session, whatever its size. */
    private static final double SECONDS_PER_TREE = 0.01;

    /** The time from the end of a preview until Convoy has started the next, at the simulated round trip. */
    private static final double SECONDS_TO_NOTICE = 1.5;

    /** This was measured on a small real ring. */
    private static final Duration PAXOS_REPAIR_TIME = Duration.ofSeconds(10);

    private static final int OVERLOAD_FACTOR = 16;
    private static final int LEAVES_PER_RANGE = 1 << 15;
    private static final int PRINTED_RANGES = 30;

    /** For each datacenter, the bytes of one copy of the data that previews have covered. */
    final Map<String, Double> bytesCompared = new TreeMap<>();

    /** Until when the nodes are so busy that they build their trees slowly. */
    Instant overloadedUntil = Instant.MIN;

    /** When a repair last streamed a row. */
    Instant streamedAt = Instant.MIN;

    /** Whether a repair has exchanged data between the staying datacenter and another. */
    boolean hasMixedStayingData;

    private final SimulatedCluster cluster;
    private final ServerRing ring;
    private final List<Command> running = new ArrayList<>();

    private record Command(Server coordinator, int number, String keyspace, Set<Server> participants, boolean isSlow) {}

    Repairs(SimulatedCluster cluster, ServerRing ring) {
        this.cluster = cluster;
        this.ring = ring;
    }

    int start(Server coordinator, String keyspace, Map<?, ?> options) {
        List<Span> spans = Span.parseAll(String.valueOf(options.get("ranges")));
        List<String> datacenters =
                List.of(String.valueOf(options.get("dataCenters")).split(","));
        List<String> names =
                List.of(String.valueOf(options.get("columnFamilies")).split(","));
        List<Table> tables = ring.listTables(keyspace).stream()
                .filter(table -> !options.containsKey("columnFamilies") || names.contains(table.name()))
                .toList();
        boolean isPaxosOnly = options.containsKey("paxosOnly");
        double bytes =
                isPaxosOnly ? 0 : tables.stream().mapToDouble(Table::bytes).sum();
        Map<Set<Server>, Double> sessions = new LinkedHashMap<>();
        spans.forEach(span -> sessions.merge(
                Set.copyOf(ring.listReplicas(keyspace, span.right(), datacenters)), span.share(), Double::sum));
        Command command = new Command(
                coordinator,
                coordinator.repairs.size() + 1,
                keyspace,
                sessions.keySet().stream().flatMap(Set::stream).collect(Collectors.toSet()),
                VirtualTime.now().isBefore(overloadedUntil));
        if (!ring.areConnected(command.participants())
                || sessions.keySet().stream().anyMatch(replicas -> !replicas.contains(coordinator))
                || (options.containsKey("columnFamilies") && tables.size() < names.size())) {
            coordinator.repairs.put(
                    command.number(), List.of("FAILED", "A replica is down, or a range or table is unknown"));
            return command.number();
        }
        if (!isPaxosOnly
                && "NONE".equals(options.get("previewKind"))
                && spans.stream()
                        .flatMap(span -> cluster.rows.listIn(keyspace, span))
                        .anyMatch(row -> row.failsRepairs)) {
            coordinator.repairs.put(command.number(), List.of("FAILED", "Stream failed"));
            return command.number();
        }
        coordinator.repairs.put(command.number(), List.of("IN_PROGRESS"));
        running.add(command);
        cluster.startedWorkAt = VirtualTime.now();
        boolean isPreview = "ALL".equals(options.get("previewKind"));
        hasMixedStayingData |=
                !isPreview && bytes > 0 && datacenters.size() > 1 && datacenters.contains(Server.STAYING_DATACENTER);
        double weight = isPreview
                        && bytes > 0
                        && keyspace.startsWith("data")
                        && !tables.stream().allMatch(Table::hasTransactions)
                ? 100.0 / cluster.shape.comparedPercent()
                : 1;
        Instant end = queueValidations(sessions, weight * bytes, weight * tables.size())
                .plus(isPaxosOnly ? PAXOS_REPAIR_TIME : Duration.ZERO);
        cluster.completeAt(weight > 1 ? coarsen(end, weight) : end, () -> {
            if (running.remove(command)) {

                coordinator.repairs.put(
                        command.number(),
                        List.of(
                                "COMPLETED",
                                isPaxosOnly
                                        ? "Repair completed successfully"
                                        : compare(keyspace, tables, spans, datacenters, isPreview)));
                if (isPreview) {
                    double covered = weight
                            * bytes
                            * spans.stream().mapToDouble(Span::share).sum();
                    datacenters.forEach(datacenter -> bytesCompared.merge(datacenter, covered, Double::sum));
                }
            }
        });
        return command.number();
    }

    /** Adds the time of the omitted previews' polls. */
    private Instant coarsen(Instant end, double weight) {
        return cluster.coarsen(end.plusSeconds(Math.round((weight - 1) * SECONDS_TO_NOTICE)));
    }

    private Instant queueValidations(Map<Set<Server>, Double> sessions, double bytes, double tables) {
        Instant prepared = VirtualTime.now().plus(ClusterShape.ROUND_TRIP);
        Instant end = prepared;
        double rate = VALIDATION_BYTES_PER_SECOND / (prepared.isBefore(overloadedUntil) ? OVERLOAD_FACTOR : 1);
        for (Map.Entry<Set<Server>, Double> session : sessions.entrySet()) {
            long millis = (long) (1e3 * (session.getValue() * bytes / rate + tables * SECONDS_PER_TREE));
            for (Server server : session.getKey()) {
                server.validatesUntil = Collections.max(List.of(prepared, server.validatesUntil))
                        .plusMillis(millis);
                end = Collections.max(List.of(end, server.validatesUntil));
            }
        }
        return end.plus(ClusterShape.ROUND_TRIP.multipliedBy(2));
    }

    private String compare(
            String keyspace, List<Table> tables, List<Span> spans, List<String> datacenters, boolean isPreview) {
        Map<String, List<Span>> leaves = new TreeMap<>();
        List<Table> written = tables.stream().filter(table -> table.bytes() > 0).toList();
        double writesInFlight = cluster.countWritesInFlight(
                written.stream().mapToDouble(Table::bytes).sum());
        for (Span span : spans) {
            List<Server> replicas = ring.listReplicas(keyspace, span.right(), datacenters);
            long width = Math.max(1, Long.divideUnsigned(span.right() - span.left(), LEAVES_PER_RANGE));
            for (SampleRow row : cluster.rows
                    .listIn(keyspace, span)
                    .filter(each -> tables.contains(each.table) && each.differsAmong(replicas))
                    .toList()) {
                if (!isPreview) {
                    cluster.rows.repair(row, replicas);
                    streamedAt = VirtualTime.now();
                } else if (!row.table.hasCounters()) {
                    leaves.computeIfAbsent(row.table.name(), key -> new ArrayList<>())
                            .add(new Span(row.token - width, row.token));
                }
            }
            // A write that is still crossing the link when the trees are built makes its leaf differ.
            for (double left = writesInFlight * span.share(); left > ring.random.nextDouble(); left--) {
                long start = span.left() + width * ring.random.nextInt(LEAVES_PER_RANGE);
                leaves.computeIfAbsent(ring.pick(written).name(), key -> new ArrayList<>())
                        .add(new Span(start, start + width));
            }
        }
        return isPreview ? describePreview(keyspace, leaves) : "Repair completed successfully";
    }

    private static String describePreview(String keyspace, Map<String, List<Span>> leaves) {
        return leaves.isEmpty()
                ? "Previewed data was in sync"
                : leaves.entrySet().stream()
                        .map(table -> keyspace + "." + table.getKey() + " - "
                                + table.getValue().size() + " ranges, 1 sstables, 1KiB bytes\n    Mismatching ranges: "
                                + table.getValue().stream()
                                        .limit(PRINTED_RANGES)
                                        .toList())
                        .collect(Collectors.joining("\n", "Preview complete\n", ""));
    }

    Stream<String> listKeyspacesCoordinatedBy(Server server) {
        return running.stream()
                .filter(command -> command.coordinator().equals(server))
                .map(Command::keyspace);
    }

    boolean isAnyRunning() {
        return !running.isEmpty();
    }

    boolean isSlowOneRunning() {
        return running.stream().anyMatch(Command::isSlow);
    }

    void failDisconnected() {
        fail(command -> !ring.areConnected(command.participants()), "An endpoint died");
    }

    void failCommandsOf(Table dropped) {
        fail(
                command -> command.keyspace().equals(dropped.keyspace()),
                "Table with id " + dropped.id() + " was dropped");
    }

    private void fail(Predicate<Command> selection, String reason) {
        running.stream()
                .filter(selection)
                .forEach(command -> command.coordinator().repairs.put(command.number(), List.of("FAILED", reason)));
        running.removeIf(selection);
    }
}
