package io.convoy.engine.cassandra.simulation;

import io.convoy.migration.plan.model.Replication;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;

/** The members and the schema of a simulated cluster. Gossip and schema changes reach all nodes at once. */
final class ServerRing {

    /** A table, with the size of one copy of its data. */
    record Table(String keyspace, String name, UUID id, double bytes, Duration gcGrace) {

        boolean hasTransactions() {
            return name.equals("locks");
        }

        boolean hasCounters() {
            return name.equals("tallies");
        }

        boolean isView() {
            return name.equals("by_value");
        }

        boolean hasTtl() {
            return name.equals("sessions");
        }
    }

    record Storage(double bytes, List<Table> withTransactions) {}

    final Random random;
    final List<Server> members = new ArrayList<>();

    final List<Server> departed = new ArrayList<>();

    /** The machines by address, including those that have left the ring and still run. */
    final Map<String, Server> machines = new HashMap<>();

    final Map<String, Replication> keyspaces = new TreeMap<>();
    final Set<String> superusers = new TreeSet<>(Set.of("operator"));
    final DerivedValues byRing = new DerivedValues();
    final DerivedValues byAddresses = new DerivedValues();
    final DerivedValues bySchema = new DerivedValues();
    UUID schemaVersion = new UUID(0, 0);

    /** Changes whenever a row may have other replicas. */
    int placementVersion;

    /** Since when the old and the new nodes cannot reach each other. */
    Instant partitionedSince = Instant.MAX;

    private final Map<String, List<Table>> tables = new TreeMap<>();
    private final Map<String, Map<String, Storage>> storages = new HashMap<>();

    /** The placements by datacenter and replication factor. */
    private final Map<String, Map<Integer, Placement>> placements = new HashMap<>();

    /** Keeps answers until what they are derived from changes. */
    static final class DerivedValues {

        private final Map<Object, Object> values = new HashMap<>();

        @SuppressWarnings("unchecked") // Each key has one caller.
        <T> T get(Object key, Supplier<T> computation) {
            T value = (T) values.get(key);
            if (value == null) {
                value = computation.get();
                values.put(key, value);
            }
            return value;
        }
    }

    ServerRing(Random random) {
        this.random = random;
    }

    Server join(String address, String datacenter, String rack, Collection<String> tokens) {
        return join(new Server(createId(), address, datacenter, rack, tokens));
    }

    Server join(Server server) {
        machines.put(server.address, server);
        members.add(server);
        forgetRing(server);
        return server;
    }

    void leave(Server server) {
        members.remove(server);
        departed.add(server);
        server.mode = "DECOMMISSIONED";
        forgetRing(server);
    }

    void changeAddress(Server server, String address) {
        machines.remove(server.address);
        machines.put(address, server);
        server.address = address;
        forgetAddresses();
    }

    private void forgetRing(Server changed) {
        placements.remove(changed.datacenter);
        placementVersion++;
        byRing.values.clear();
        forgetAddresses();
    }

    private void forgetAddresses() {
        byAddresses.values.clear();
        bySchema.values.clear();
    }

    void replicate(String keyspace, Replication replication) {
        placementVersion++;
        keyspaces.put(keyspace, replication);
        changeSchema();
    }

    void dropKeyspace(String keyspace) {
        keyspaces.remove(keyspace);
        changeSchema();
    }

    Table createTable(String keyspace, String name, double bytes, Duration gcGrace) {
        Table table = new Table(keyspace, name, createId(), bytes, gcGrace);
        tables.computeIfAbsent(keyspace, key -> new ArrayList<>()).add(table);
        members.forEach(server -> server.requestsBeforeTable.put(table.id(), server.countRequests()));
        changeSchema();
        return table;
    }

    void dropTable(Table table) {
        listTables(table.keyspace()).remove(table);
        changeSchema();
    }

    private void changeSchema() {
        storages.clear();
        schemaVersion = new UUID(0, schemaVersion.getLeastSignificantBits() + 1);
        bySchema.values.clear();
    }

    UUID createId() {
        return new UUID(random.nextLong(), random.nextLong());
    }

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    List<Table> listTables(String keyspace) {
        return tables.getOrDefault(keyspace, List.of());
    }

    List<Table> listTables() {
        return bySchema.get(
                "tables", () -> tables.values().stream().flatMap(List::stream).toList());
    }

    Optional<Server> findMember(UUID hostId) {
        return members.stream().filter(member -> member.hostId.equals(hostId)).findFirst();
    }

    /** Returns since when a node has seen another as down, or {@link Instant#MAX} if it sees it as up. */
    Instant findUnreachableSince(Server observer, Server other) {
        return observer.isNew() != other.isNew() && partitionedSince.isBefore(other.downSince)
                ? partitionedSince
                : other.downSince;
    }

    boolean canReach(Server from, Server to) {
        return from.isUp && findUnreachableSince(from, to).equals(Instant.MAX);
    }

    boolean areConnected(Collection<Server> servers) {
        return servers.stream().allMatch(server -> canReach(servers.iterator().next(), server));
    }

    List<Server> listMembers(String datacenter) {
        return members.stream()
                .filter(server -> server.datacenter.equals(datacenter))
                .toList();
    }

    double sizeOf(String keyspace) {
        return describeStorage(keyspace, "").bytes();
    }

    /** Describes one table, or the whole keyspace if the name is empty. */
    Storage describeStorage(String keyspace, String name) {
        return storages.computeIfAbsent(keyspace, key -> new HashMap<>()).computeIfAbsent(name, key -> {
            List<Table> selected = listTables(keyspace).stream()
                    .filter(table -> name.isEmpty() || name.equals(table.name()))
                    .toList();
            return new Storage(
                    selected.stream().mapToDouble(Table::bytes).sum(),
                    selected.stream().filter(Table::hasTransactions).toList());
        });
    }

    Replication replicationOf(String keyspace) {
        return Objects.requireNonNull(keyspaces.get(keyspace), () -> "Unknown keyspace " + keyspace);
    }

    /** Returns the share of a keyspace's data that a node owns. */
    double shareOf(Server server, String keyspace) {
        int factor = replicationOf(keyspace).replicasIn(server.datacenter);
        return placeReplicas(server.datacenter, factor).shareOf(server);
    }

    static Span spanTo(long token, NavigableMap<Long, ?> ring) {
        return new Span(Objects.requireNonNullElse(ring.lowerKey(token), ring.lastKey()), token);
    }

    NavigableMap<Long, Server> listOwners() {
        return byRing.get("owners", () -> Placement.indexByToken(members));
    }

    int quorumOf(SampleRow row, String datacenter) {
        return replicationOf(row.table.keyspace()).replicasIn(datacenter) / 2 + 1;
    }

    List<Server> listReplicas(SampleRow row, String datacenter) {
        return listReplicas(row.table.keyspace(), row.token, List.of(datacenter));
    }

    List<Server> listReplicas(String keyspace, long token) {
        return listReplicas(keyspace, token, replicationOf(keyspace).factors().keySet());
    }

    List<Server> listReplicas(String keyspace, long token, Collection<String> datacenters) {
        List<Server> replicas = new ArrayList<>(ClusterShape.REPLICAS * datacenters.size());
        Replication replication = replicationOf(keyspace);
        for (String datacenter : datacenters) {
            replicas.addAll(placeReplicas(datacenter, replication.replicasIn(datacenter))
                    .listReplicas(token));
        }
        return replicas;
    }

    private Placement placeReplicas(String datacenter, int factor) {
        return placements
                .computeIfAbsent(datacenter, key -> new HashMap<>())
                .computeIfAbsent(factor, key -> new Placement(listMembers(datacenter), factor));
    }
}
