package io.convoy.engine.cassandra.ring;

import com.datastax.oss.driver.api.core.cql.Row;
import io.convoy.common.base.Digest;
import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.migration.plan.model.Replication;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the keyspaces and tables of a cluster from one node. Cassandra's node-local keyspaces are omitted unless a
 * method says otherwise.
 */
public final class SchemaReader {

    private static final Set<String> SUPPORTED_STRATEGIES = Set.of(Replication.NETWORK_TOPOLOGY, Replication.SIMPLE);
    private static final Set<String> LOCAL_SYSTEM_KEYSPACES = Set.of("system", "system_schema");

    private SchemaReader() {}

    public static List<Keyspace> readKeyspaces(CqlNode node) {
        Map<String, List<Keyspace.Table>> tables = readTablesByKeyspace(node);
        return node.queryRequiredRows("SELECT keyspace_name, replication FROM system_schema.keyspaces").stream()
                .map(row -> new Keyspace(
                        requireText(row, "keyspace_name"),
                        parseReplication(row),
                        tables.getOrDefault(requireText(row, "keyspace_name"), List.of())))
                .filter(keyspace -> !isLocalSystemKeyspace(keyspace.name(), keyspace.replication()))
                .sorted(Comparator.comparing(Keyspace::name))
                .toList();
    }

    /** Reads a keyspace's replication, or returns empty if the keyspace does not exist. */
    public static Optional<Replication> readReplication(CqlNode node, String keyspace) {
        return node
                .queryRows("SELECT replication FROM system_schema.keyspaces WHERE keyspace_name = ?", keyspace)
                .stream()
                .map(SchemaReader::parseReplication)
                .findFirst()
                // The full list tells a dropped keyspace from an empty answer.
                .or(() -> Optional.ofNullable(readAllReplications(node).get(keyspace)));
    }

    /**
     * Returns a digest of the keyspace's tables. It changes whenever a table is created, dropped, or dropped and
     * created again.
     */
    public static String readTablesFingerprint(CqlNode node, String keyspace) {
        return Digest.of(
                        node
                                .queryRows(
                                        "SELECT table_name, id FROM system_schema.tables WHERE keyspace_name = ?",
                                        keyspace)
                                .stream()
                                .map(row -> requireText(row, "table_name") + row.getUuid("id"))
                                .sorted()
                                .collect(Collectors.joining(",")))
                .brief();
    }

    /** Reads the replication of each keyspace, by name. */
    public static Map<String, Replication> readReplications(CqlNode node) {
        Map<String, Replication> replications = new HashMap<>(readAllReplications(node));
        replications.entrySet().removeIf(keyspace -> isLocalSystemKeyspace(keyspace.getKey(), keyspace.getValue()));
        return replications;
    }

    /** Reads the replication of each keyspace, including the node-local ones. */
    public static Map<String, Replication> readAllReplications(CqlNode node) {
        return node.queryRequiredRows("SELECT keyspace_name, replication FROM system_schema.keyspaces").stream()
                .collect(Collectors.toMap(row -> requireText(row, "keyspace_name"), SchemaReader::parseReplication));
    }

    private static Map<String, List<Keyspace.Table>> readTablesByKeyspace(CqlNode node) {
        return Stream.concat(
                        node.queryRequiredRows("SELECT * FROM system_schema.tables").stream(),
                        node.queryRows("SELECT * FROM system_schema.views").stream())
                .collect(Collectors.groupingBy(
                        row -> requireText(row, "keyspace_name"),
                        Collectors.mapping(SchemaReader::parseTable, Collectors.toList())));
    }

    private static Keyspace.Table parseTable(Row row) {
        // The cdc column exists only if change data capture is enabled on some node.
        boolean cdcEnabled = row.getColumnDefinitions().contains("cdc") && row.getBoolean("cdc");
        boolean isView = row.getColumnDefinitions().contains("view_name");
        return new Keyspace.Table(
                requireText(row, isView ? "view_name" : "table_name"),
                row.getInt("gc_grace_seconds"),
                cdcEnabled,
                isView,
                row.getColumnDefinitions().contains("read_repair_chance") && row.getDouble("read_repair_chance") > 0);
    }

    private static Replication parseReplication(Row row) {
        return parseReplication(Objects.requireNonNull(row.getMap("replication", String.class, String.class)));
    }

    /**
     * Parses the {@code replication} column of {@code system_schema.keyspaces}. For a strategy whose replicas Convoy
     * cannot count, the result holds only the strategy's name.
     */
    static Replication parseReplication(Map<String, String> row) {
        Map<String, String> options = new HashMap<>(row);
        String className = Objects.requireNonNull(options.remove("class"));
        String strategy = className.substring(className.lastIndexOf('.') + 1);
        if (!SUPPORTED_STRATEGIES.contains(strategy)) {
            return new Replication(strategy, Map.of());
        }
        // "3/1" means three replicas, one of which is transient: it drops its data once the others are repaired.
        if (options.values().stream().anyMatch(factor -> factor.contains("/"))) {
            return new Replication(strategy + " with transient replicas", Map.of());
        }
        Map<String, Integer> factors = new TreeMap<>();
        options.forEach((datacenter, factor) -> factors.put(datacenter, Integer.valueOf(factor)));
        return new Replication(strategy, factors);
    }

    /**
     * Returns whether this is one of Cassandra's own LocalStrategy keyspaces, which are ignored. LocalStrategy
     * keyspaces created by add-ons return false, because the operator must be warned that a migration does not copy
     * them.
     */
    static boolean isLocalSystemKeyspace(String keyspace, Replication replication) {
        return replication.strategy().equals(Replication.LOCAL) && LOCAL_SYSTEM_KEYSPACES.contains(keyspace);
    }

    private static String requireText(Row row, String column) {
        return Objects.requireNonNull(row.getString(column), column);
    }
}
