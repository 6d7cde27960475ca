package io.convoy.engine.cassandra.simulation;

import com.google.common.collect.Sets;
import io.convoy.Stubs;
import io.convoy.engine.cassandra.connection.StorageService;
import io.convoy.simulation.VirtualTime;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;
import org.jspecify.annotations.Nullable;

/** The MBean server at one address of a simulated cluster. What it does not know fails the test. */
record SimulatedMBeans(SimulatedCluster cluster, String address) implements Stubs.Behavior {

    private static final String METRICS = "org.apache.cassandra.metrics:";
    private static final Duration DECOMMISSION_TIME = Duration.ofSeconds(60);
    private static final double CHECKSUM_BYTES_PER_SECOND = 128 << 20;
    private static final List<String> STORAGE_METRICS = List.of("CasPrepareLatency", "LiveDiskSpaceUsed");
    private static final List<String> USED_SCOPES = List.of("Read", "Write", "Read-LOCAL_QUORUM", "Write-LOCAL_QUORUM");
    private static final Map<ObjectName, MetricName> METRIC_NAMES = new HashMap<>();
    private static final Map<ObjectName, Map<String, Optional<ObjectName>>> MATCHES = new HashMap<>();

    /** The properties of a metric. An {@link ObjectName} is slow to return them. */
    private record MetricName(String type, String name, String scope, String keyspace, String properties) {

        static MetricName parse(ObjectName metric) {
            return new MetricName(
                    metric.getKeyProperty("type"),
                    metric.getKeyProperty("name"),
                    metric.getKeyProperty("scope"),
                    metric.getKeyProperty("keyspace"),
                    metric.getKeyPropertyListString());
        }
    }

    @Override
    public @Nullable Object answer(String method, Object[] arguments) throws IOException {
        VirtualTime.spend(ClusterShape.ROUND_TRIP);
        Optional<Server> starting = Optional.ofNullable(cluster.ring.machines.get(address))
                .filter(machine -> machine.startingMode.isPresent() && machine.outages == 1 && cluster.link.isOpen());
        if (starting.isPresent()) {
            return answerWhileStarting(starting.get(), method, arguments);
        }
        Server server = cluster.findRunning(address)
                .filter(any -> cluster.link.isOpen())
                .orElseThrow(() -> new ConnectException("Connection refused"));
        ObjectName bean = (ObjectName) arguments[0];
        return switch (method) {
            case "getAttribute" -> read(server, bean, (String) arguments[1]);
            case "getAttributes" ->
                new AttributeList(Stream.of((String[]) arguments[1])
                        .map(name -> new Attribute(name, read(server, bean, name)))
                        .toList());
            case "setAttribute" -> acknowledge("sets " + arguments[1], write(server, (Attribute) arguments[1]));
            case "getMBeanInfo" -> describeGuardrails();
            case "isRegistered" -> !bean.getKeyProperty("type").startsWith("Repair#");
            case "queryNames" -> listMetrics(server, bean);
            case "invoke" -> invoke(server, (String) arguments[1], (Object[]) arguments[2]);
            default -> throw new AssertionError("The simulation has no JMX method " + method);
        };
    }

    /** A starting node sees only itself, and has not loaded its schema at first. Its other MBeans are not simulated. */
    private Object answerWhileStarting(Server server, String method, Object[] arguments) throws IOException {
        if (method.equals("getAttributes")) {
            AttributeList values = new AttributeList();
            for (String name : (String[]) arguments[1]) {
                values.add(new Attribute(
                        name, answerWhileStarting(server, "getAttribute", new Object[] {arguments[0], name})));
            }
            return values;
        }
        String mode = server.startingMode.orElseThrow();
        return switch (method.equals("getAttribute") ? (String) arguments[1] : method) {
            case "OperationMode" -> mode;
            case "LiveNodes" -> List.of(address);
            case "UnreachableNodes" -> listAddresses(member -> mode.equals("NORMAL") && !member.equals(server));
            case "JoiningNodes", "LeavingNodes", "MovingNodes" -> List.of();
            case "LoadMap" -> Map.of();
            case "Uptime" -> 30_000L;
            case "SchemaVersion" -> (mode.equals("NORMAL") ? cluster.ring.schemaVersion : new UUID(0, 0)).toString();
            case Server.NATIVE_TRANSPORT -> false;
            case "Datacenter" -> server.datacenter;
            default -> throw new IOException("The node is starting");
        };
    }

    /** Cassandra 4.1 has only the guardrail for tables. */
    private MBeanInfo describeGuardrails() {
        return new MBeanInfo(
                "Guardrails",
                "",
                Server.GUARDRAILS.stream()
                        .limit(cluster.version.startsWith("4.") ? 1 : Server.GUARDRAILS.size())
                        .map(name -> new MBeanAttributeInfo(name, "boolean", "", true, true, false))
                        .toArray(MBeanAttributeInfo[]::new),
                null,
                null,
                null);
    }

    private Object acknowledge(String change, Object result) throws IOException {
        if (!cluster.link.acknowledge(change + " on " + address)) {
            throw new IOException("Connection reset");
        }
        return result;
    }

    private Object write(Server server, Attribute attribute) {
        cluster.streams.settle();
        server.attributes.put(attribute.getName(), attribute.getValue());
        server.attributes.remove(PaxosCleanups.SKIPPED_KEYSPACES, "");
        server.attributes.remove(HintBacklogs.THROTTLE, HintBacklogs.DEFAULT_THROTTLE);
        cluster.streams.schedule();
        return attribute;
    }

    private Object read(Server server, ObjectName bean, String name) {
        ServerRing ring = cluster.ring;
        if (name.endsWith("PerSecAsDouble")) {
            return server.readLimit(name.replace("AsDouble", ""));
        }
        return switch (name) {
            case "Count", "Value" -> readMetric(server, bean);
            case "99thPercentile" -> 5_000.0;
            case "StartTime" -> server.startedAt.toEpochMilli();
            case "Uptime" -> VirtualTime.since(server.startedAt).toMillis();
            case "LocalHostId" -> server.hostId.toString();
            case "ClusterName" -> "orders";
            case "Datacenter" -> server.datacenter;
            case "ReleaseVersion" -> cluster.version;
            case "OperationMode" -> server.mode;
            case "PaxosVariant" -> server.paxosVariant();
            case PaxosCleanups.SKIPPED_KEYSPACES -> server.attributes.getOrDefault(name, "");
            case "SchemaVersion" -> ring.schemaVersion.toString();
            case Server.NATIVE_TRANSPORT,
                    "HintedHandoffEnabled",
                    "DropTruncateTableEnabled",
                    "DropKeyspaceEnabled",
                    "AlterTableEnabled" -> server.attributes.getOrDefault(name, true);
            case "CurrentStreams" -> listCurrentStreams(server);
            case "AllDataFileLocations" -> new String[0];
            case "RemovalStatus" -> "No token removals in process.";
            case "LiveNodes" -> listAddresses(member -> ring.canReach(server, member));
            case "UnreachableNodes" -> listAddresses(member -> !ring.canReach(server, member));
            case "Compactions" ->
                server.validatesUntil.isAfter(VirtualTime.now())
                        ? List.of(Map.of(
                                "taskType", "Validation", "completed", String.valueOf(VirtualTime.currentTimeMillis())))
                        : List.of();
            case "AllEndpointStates" -> describeShutdowns();
            case "LeavingNodes" -> listAddresses(member -> member.mode.equals("LEAVING"));
            case "JoiningNodes", "MovingNodes" -> List.of();
            case "LoadMap" ->
                ring.bySchema.get(name, () -> ring.members.stream()
                        .collect(Collectors.toMap(Server::toString, this::describeLoad)));
            case "EndpointToHostId" ->
                ring.members.stream().collect(Collectors.toMap(Server::toString, member -> member.hostId.toString()));
            case "TokenToEndpointMap" ->
                ring.byAddresses.get(name, () -> ring.listOwners().entrySet().stream()
                        .collect(Collectors.toMap(
                                owner -> owner.getKey().toString(), owner -> owner.getValue().address)));
            default -> throw new AssertionError("The simulation has no attribute " + name + " of " + bean);
        };
    }

    private Set<CompositeData> listCurrentStreams(Server server) {
        return Stream.concat(
                        server.rebuilds.stream()
                                .filter(rebuild -> !rebuild.call().isDone())
                                .limit(1)
                                .map(rebuild -> describeStream(rebuild.id(), "Rebuild", List.of())),
                        Stream.of(cluster.repairs.listStreamPeers(server))
                                .filter(peers -> !peers.isEmpty())
                                .map(peers -> describeStream(server.hostId, "Repair", peers)))
                .collect(Collectors.toCollection(Sets::newIdentityHashSet));
    }

    /** The counts of bytes only show whether the stream advances. */
    private CompositeData describeStream(UUID id, String operation, List<Server> peers) {
        return Stubs.create(CompositeData.class, (get, key) -> switch ((String) key[0]) {
            case "planId" -> id.toString();
            case "description" -> operation;
            case "sessions" ->
                peers.stream()
                        .map(peer -> Stubs.create(CompositeData.class, (getPeer, name) -> peer.address))
                        .toArray(CompositeData[]::new);
            default -> cluster.repairs.listStalledNodes().isEmpty() ? VirtualTime.currentTimeMillis() : 0L;
        });
    }

    private List<String> listAddresses(Predicate<Server> selection) {
        return cluster.ring.members.stream()
                .filter(selection)
                .map(Server::toString)
                .toList();
    }

    private String describeShutdowns() {
        return cluster.ring.members.stream()
                .flatMap(member -> member.shutDownProcess.stream()
                        .map(start -> "/%s\n  generation:%d\n  STATUS:9:shutdown,true\n  HOST_ID:2:%s\n"
                                .formatted(member, start.getEpochSecond(), member.hostId)))
                .collect(Collectors.joining());
    }

    private String describeLoad(Server server) {
        return cluster.ring.keyspaces.keySet().stream()
                                .mapToLong(keyspace -> sizeOn(server, keyspace))
                                .sum()
                        / (1 << 20)
                + " MiB";
    }

    private long sizeOn(Server server, String keyspace) {
        return (long) (cluster.ring.sizeOf(keyspace) * cluster.ring.shareOf(server, keyspace));
    }

    private long readMetric(Server server, ObjectName metric) {
        MetricName parsed = METRIC_NAMES.computeIfAbsent(metric, MetricName::parse);
        String name = parsed.name();
        String scope = parsed.scope();
        String keyspace = parsed.keyspace();
        if (keyspace != null && STORAGE_METRICS.contains(name)) {
            ServerRing.Storage storage = cluster.ring.describeStorage(keyspace, scope == null ? "" : scope);
            if (name.equals("LiveDiskSpaceUsed")) {
                return (long) (storage.bytes() * cluster.ring.shareOf(server, keyspace));
            }
            return storage.withTransactions().isEmpty()
                    ? 0
                    : storage.withTransactions().stream()
                            .mapToLong(server::countRequests)
                            .sum();
        }
        if (name.equals("LiveSSTableCount")) {
            return cluster.rows
                    .listIn(keyspace, Span.RING)
                    .filter(row ->
                            row.cells.containsKey(server) && row.table.name().equals(scope))
                    .count();
        }
        if (parsed.type().equals("ClientRequest")) {
            boolean isUsed = USED_SCOPES.contains(scope)
                    || (scope.equals("CASWrite")
                            && cluster.listUserTables().stream().anyMatch(ServerRing.Table::hasTransactions));
            return isUsed ? server.countRequests() * (name.equals("TotalLatency") ? 1_000 : 1) : 0;
        }
        cluster.backlogs.settle();
        return server.counters.getOrDefault(parsed.properties(), 0L);
    }

    private Set<ObjectName> listMetrics(Server server, ObjectName pattern) {
        if ("Repair#*".equals(pattern.getKeyProperty("type"))) {
            return cluster.repairs
                    .listNumbersCoordinatedBy(server)
                    .map(number -> StorageService.toObjectName(pattern.getDomain() + ":type=Repair#" + number))
                    .collect(Collectors.toSet());
        }
        if (!pattern.isPattern()) {
            return Set.of(pattern);
        }
        if (pattern.getKeyProperty("keyspace") == null) {
            cluster.backlogs.settle();
            return select(Stream.concat(Stream.of(Hints.TOTAL), server.counters.keySet().stream()), pattern);
        }
        return cluster.ring.bySchema.get(
                pattern,
                () -> select(
                        cluster.ring.listTables().stream()
                                .filter(table ->
                                        List.of("*", table.keyspace()).contains(pattern.getKeyProperty("keyspace")))
                                .flatMap(table -> Stream.of(
                                        "type=Keyspace,keyspace=" + table.keyspace(),
                                        "type=Table,keyspace=" + table.keyspace() + ",scope=" + table.name()))
                                .distinct()
                                .map(prefix -> prefix + ",name=" + pattern.getKeyProperty("name")),
                        pattern));
    }

    private static Set<ObjectName> select(Stream<String> metrics, ObjectName pattern) {
        Map<String, Optional<ObjectName>> matches = MATCHES.computeIfAbsent(pattern, key -> new HashMap<>());
        return metrics.map(metric ->
                        matches.computeIfAbsent(metric, key -> Optional.of(StorageService.toObjectName(METRICS + key))
                                .filter(pattern::apply)))
                .filter(Optional::isPresent)
                .map(Optional::get)
                .collect(Collectors.toSet());
    }

    private @Nullable Object invoke(Server server, String operation, Object[] arguments) throws IOException {
        return switch (operation) {
            case "getRangeToEndpointMap" -> listRanges((String) arguments[0]);
            case "reloadSeeds" ->
                server.seeds.stream()
                        .filter(seed -> !seed.equals(address))
                        .map(seed -> "/" + seed + ":7000")
                        .toList();
            case "repairAsync" ->
                acknowledge(
                        "repairAsync " + arguments[0],
                        cluster.repairs.start(server, (String) arguments[0], (Map<?, ?>) arguments[1]));
            case "getParentRepairStatus" -> server.repairs.get((Integer) arguments[0]);
            case "forceTerminateAllRepairSessions" -> acknowledge(operation, cluster.repairs.terminateAll(server));
            case "forceKeyspaceFlush" -> null;
            default -> acknowledge(operation, startOperation(server, operation, arguments));
        };
    }

    private int startOperation(Server server, String operation, Object[] arguments) {
        switch (operation) {
            case "rebuild" -> {
                List<Span> spans = Span.parseAll((String) arguments[2]);
                List<String> sources = List.of(((String) arguments[3]).split(","));
                cluster.block(new PaxosCleanups(cluster)
                        .runBefore(
                                server, () -> cluster.streams.rebuild(server, (String) arguments[1], spans, sources)));
            }
            case "verify" ->
                cluster.block(
                        server,
                        Duration.ofSeconds((long) (sizeOn(server, (String) arguments[6]) / CHECKSUM_BYTES_PER_SECOND)),
                        () -> {});
            case "forceKeyspaceCleanup" ->
                cluster.block(
                        server,
                        Duration.ofSeconds(1),
                        () -> cluster.rows.cleanUp(server, (String) arguments[0], List.of((String[]) arguments[1])));
            case "takeSnapshot" ->
                cluster.block(
                        server, Duration.ofSeconds(5), () -> server.wasSnapshotted |= sizeOn(server, "data1") > 0);
            case "decommission" -> {
                server.mode = "LEAVING";
                cluster.block(
                        server,
                        DECOMMISSION_TIME.plus(cluster.decommissionDelay),
                        () -> cluster.membership.decommission(server));
                cluster.decommissionDelay = Duration.ZERO;
            }
            case "removeNode" ->
                cluster.block(server, DECOMMISSION_TIME, () -> cluster.ring
                        .findMember(UUID.fromString((String) arguments[0]))
                        .ifPresent(cluster.membership::remove));
            default -> throw new AssertionError("The simulation has no operation " + operation);
        }
        return 0;
    }

    private Map<List<String>, List<String>> listRanges(String keyspace) {
        ServerRing ring = cluster.ring;
        return ring.byAddresses.get(ring.replicationOf(keyspace), () -> {
            Map<List<String>, List<String>> ranges = new LinkedHashMap<>();
            String left = ring.listOwners().lastKey().toString();
            for (long token : ring.listOwners().keySet()) {
                String right = Long.toString(token);
                ranges.put(
                        List.of(left, right),
                        ring.listReplicas(keyspace, token).stream()
                                .map(Server::toString)
                                .toList());
                left = right;
            }
            return ranges;
        });
    }
}
