package io.convoy.engine.cassandra.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlIdentifier;
import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.NoNodeAvailableException;
import com.datastax.oss.driver.api.core.cql.ColumnDefinition;
import com.datastax.oss.driver.api.core.cql.ColumnDefinitions;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.google.common.base.Suppliers;
import io.convoy.Stubs;
import io.convoy.migration.plan.model.Replication;
import io.convoy.simulation.VirtualTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The CQL session to one address of a simulated cluster. A statement that it does not know fails the test. */
record SimulatedSession(SimulatedCluster cluster, String address) implements Stubs.Behavior {

    private static final Pattern SELECT =
            Pattern.compile("(?s)SELECT (.*?)\\s+FROM (\\w+\\.\\w+)(?: WHERE keyspace_name = '(\\w+)')?");
    private static final Pattern FACTOR = Pattern.compile("'(\\w+)': (\\d+)");
    private static final List<String> KEY_COLUMNS = List.of("keyspace_name", "table_name");
    private static final Map<String, Query> QUERIES = new HashMap<>();

    private record Query(List<String> columns, String table, List<Object> literalKeys) {

        static Query parse(String text) {
            Matcher select = SELECT.matcher(text);
            assertThat(select.find()).as(text).isTrue();
            return new Query(
                    List.of(select.group(1).split(",\\s*")),
                    select.group(2),
                    Stream.<Object>ofNullable(select.group(3)).toList());
        }
    }

    @Override
    public @Nullable Object answer(String method, Object[] arguments) {
        return switch (method) {
            case "isClosed" -> false;
            case "closeAsync" -> null;
            case "execute" -> {
                VirtualTime.spend(ClusterShape.ROUND_TRIP);
                List<Row> rows = execute(requireServer(), (SimpleStatement) arguments[0]);
                yield Stubs.create(ResultSet.class, (all, none) -> rows);
            }
            case "prepare" ->
                Stubs.create(PreparedStatement.class, (bind, none) -> new RowQuery(cluster, (String) arguments[0])
                        .statement);
            case "executeAsync" ->
                CompletableFuture.supplyAsync(
                        () -> ((RowQuery.Statement) arguments[0]).executeOn(requireServer()), Runnable::run);
            default -> throw new AssertionError("The simulation has no session method " + method);
        };
    }

    private Server requireServer() {
        return cluster.findRunning(address)
                .filter(server -> cluster.link.isOpen() && !server.mode.equals("DECOMMISSIONED"))
                .filter(server -> !server.attributes.containsKey(Server.NATIVE_TRANSPORT))
                .orElseThrow(NoNodeAvailableException::new);
    }

    private List<Row> execute(Server server, SimpleStatement statement) {
        String text = statement.getQuery();
        if (!text.startsWith("SELECT")) {
            change(server, text, statement.getPositionalValues());
            // The rest of a role's statement has its password.
            if (!cluster.link.acknowledge(text.contains(" ROLE ") ? "changes a role" : text)) {
                throw new DriverTimeoutException("Query timed out");
            }
            return List.of();
        }
        int ids = text.indexOf(" WHERE id IN ");
        if (ids >= 0) {
            return execute(server, statement.setQuery(text.substring(0, ids))).stream()
                    .filter(row -> text.contains(String.valueOf(row.getUuid("id"))))
                    .toList();
        }
        Query query = QUERIES.computeIfAbsent(text, Query::parse);
        List<Object> keys =
                query.literalKeys().isEmpty() ? List.copyOf(statement.getPositionalValues()) : query.literalKeys();
        Supplier<Map<List<?>, List<Row>>> read = () -> new SystemTables(cluster, server)
                .listRows(query.table())
                .collect(Collectors.groupingBy(
                        row -> keys.isEmpty()
                                ? keys
                                : KEY_COLUMNS.stream()
                                        .limit(keys.size())
                                        .map(row::get)
                                        .toList(),
                        Collectors.mapping(row -> toRow(query.columns(), row), Collectors.toList())));
        if (query.table().startsWith("system_schema.")) {
            return cluster.ring.bySchema.get(text, read).getOrDefault(keys, List.of());
        }
        boolean isStable = query.table().equals("system.peers_v2")
                || query.table().equals("system_views.settings")
                || (query.table().equals("system.local")
                        && !text.contains("now")
                        && !text.contains("truncated_at")
                        && !text.contains("*"));
        return (isStable ? cluster.ring.bySchema.get(List.of(text, server), read) : read.get())
                .getOrDefault(keys, List.of());
    }

    private void change(Server server, String statement, List<Object> values) {
        String[] quoted = statement.split("\"", -1);
        switch (quoted[0].strip()) {
            case "CREATE ROLE", "ALTER ROLE" -> {
                if (quoted[2].startsWith(" WITH ACCESS TO")) {
                    cluster.roles.alter(quoted[1], quoted[2]);
                } else {
                    cluster.ring.superusers.add(quoted[1]);
                }
            }
            case "DROP ROLE IF EXISTS" -> cluster.ring.superusers.remove(quoted[1]);
            case "ALTER KEYSPACE" ->
                cluster.ring.replicate(
                        requireKeyspace(quoted[1]),
                        Replication.perDatacenter(FACTOR.matcher(statement)
                                .results()
                                .collect(Collectors.toMap(
                                        factor -> factor.group(1), factor -> Integer.valueOf(factor.group(2))))));
            case "DELETE FROM system.available_ranges_v2 WHERE keyspace_name = ?" ->
                server.availableRanges.remove((String) values.get(0));
            default -> throw new AssertionError("The simulation has no statement " + statement);
        }
    }

    private String requireKeyspace(String name) {
        if (!cluster.ring.keyspaces.containsKey(name)) {
            throw new DriverTimeoutException("Keyspace " + name + " does not exist");
        }
        return name;
    }

    private static Row toRow(List<String> selected, Map<String, Object> columns) {
        Supplier<ColumnDefinitions> definitions = Suppliers.memoize(() -> describeColumns(columns.keySet()));
        return Stubs.create(Row.class, (method, arguments) -> switch (method) {
            case "getColumnDefinitions" -> definitions.get();
            case "isNull" -> !columns.containsKey((String) arguments[0]);
            default -> columns.get(arguments[0] instanceof Integer index ? selected.get(index) : (String) arguments[0]);
        });
    }

    private static ColumnDefinitions describeColumns(Set<String> names) {
        return Stubs.create(
                ColumnDefinitions.class,
                (method, arguments) -> method.equals("contains")
                        ? names.contains((String) arguments[0])
                        : names.stream()
                                .map(name -> Stubs.create(
                                        ColumnDefinition.class, (getName, none) -> CqlIdentifier.fromInternal(name)))
                                .spliterator());
    }
}
