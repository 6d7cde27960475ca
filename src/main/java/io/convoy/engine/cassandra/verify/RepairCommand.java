package io.convoy.engine.cassandra.verify;

import io.convoy.engine.cassandra.model.TokenRange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * One repair of some ranges of a keyspace. Its coordinator is a replica of all of these ranges.
 *
 * @param nodes the nodes that read their data for the command
 * @param bytesPerNode the approximate amount that each of them reads
 * @param treeCount the number of Merkle trees that are built
 */
record RepairCommand(
        String coordinator,
        String keyspace,
        List<TokenRange> ranges,
        Set<String> nodes,
        long bytesPerNode,
        int treeCount) {

    /** The kinds of repair that a command can run. */
    enum Kind {
        REPAIR,
        /** A Paxos-only repair, which finishes incomplete lightweight transactions and compares no data. */
        TRANSACTIONS,
        /** A repair between two nodes that streams only to its coordinator. */
        PULL
    }

    RepairCommand {
        ranges = List.copyOf(ranges);
        nodes = Set.copyOf(nodes);
    }

    /**
     * Returns the options for the JMX operation {@code repairAsync}.
     *
     * @param tables the tables to repair; empty means all
     */
    Map<String, String> toRepairOptions(Kind kind, Set<String> datacenters, List<String> tables) {
        Map<String, String> options = new HashMap<>();
        options.put("parallelism", "parallel");
        options.put("primaryRange", "false");
        options.put("incremental", "false");
        options.put("jobThreads", "1");
        if (kind == Kind.PULL) {
            options.put("pullRepair", "true");
            options.put("hosts", String.join(",", new TreeSet<>(nodes)));
        } else {
            options.put("dataCenters", String.join(",", new TreeSet<>(datacenters)));
        }
        options.put(
                "ranges",
                String.join(
                        ",", ranges.stream().map(TokenRange::toRepairArgument).toList()));
        if (kind == Kind.TRANSACTIONS) {
            options.put("paxosOnly", "true");
        }
        if (!tables.isEmpty()) {
            options.put("columnFamilies", String.join(",", tables));
        }
        return options;
    }
}
