package io.convoy.engine.cassandra.baseline;

import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.TransactionTables;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/**
 * The tables in which a node has counted a lightweight transaction at any reading during the run. A restart resets a
 * node's counts.
 *
 * @param tables the names as {@code keyspace.table}
 */
public record SeenTransactions(Set<String> tables) {
    private static final NoteKey<SeenTransactions> NOTE = new NoteKey<>("seen-transactions", SeenTransactions.class);

    /** Adds what the nodes report now. It throws if one of them does not respond. */
    public static SeenTransactions update(
            RunNotes notes, ClusterConnections connections, Collection<String> nodes, Executor executor) {
        Set<String> tables =
                new TreeSet<>(notes.find(NOTE).map(SeenTransactions::tables).orElse(Set.of()));
        TransactionTables.read(connections, nodes, executor)
                .forEach((keyspace, names) -> names.forEach(table -> tables.add(keyspace + "." + table)));
        SeenTransactions seen = new SeenTransactions(tables);
        notes.put(NOTE, seen);
        return seen;
    }

    /** Returns the simple names by keyspace. */
    public Map<String, Set<String>> groupByKeyspace() {
        return tables.stream()
                .map(name -> name.split("\\.", 2))
                .collect(Collectors.groupingBy(
                        parts -> parts[0], Collectors.mapping(parts -> parts[1], Collectors.toSet())));
    }

    /** Lists the simple names of those that the keyspace still has. */
    public static Set<String> listIn(RunNotes notes, Keyspace keyspace) {
        Set<String> seen = notes.find(NOTE).map(SeenTransactions::tables).orElse(Set.of());
        return keyspace.tables().stream()
                .map(Keyspace.Table::name)
                .filter(table -> seen.contains(keyspace.name() + "." + table))
                .collect(Collectors.toSet());
    }
}
