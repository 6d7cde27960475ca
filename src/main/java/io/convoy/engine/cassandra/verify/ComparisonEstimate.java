package io.convoy.engine.cassandra.verify;

import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.model.NodeFeature;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Estimates the duration of a comparison from its scope and the tables' present sizes. */
final class ComparisonEstimate {
    /** The rate at which a node builds Merkle trees and Convoy reads rows, including waits for other nodes. */
    private static final double BYTES_PER_SECOND = 20 << 20;

    /** The time in which a command or a scan without data is started and seen to end. */
    private static final double OVERHEAD_SECONDS = 1;

    private ComparisonEstimate() {}

    static Duration of(VerifyDatacenter step, ComparisonScope scope, RepairClusterSnapshot snapshot) {
        TableSizes sizes = new TableSizes(snapshot, step.source());
        double seconds = 0;
        for (Keyspace keyspace : step.keyspaces().stream()
                .flatMap(name -> snapshot.findKeyspace(name).stream())
                .toList()) {
            List<String> scanned = RepairClusterSnapshot.tableNames(keyspace)
                    .filter(table -> scope.isScanned(keyspace.name(), table))
                    .toList();
            seconds += scanned.size() * OVERHEAD_SECONDS
                    + sizes.toSingleCopy(sizes.sumBytesPerNode(keyspace, scanned), keyspace) / BYTES_PER_SECOND;
            for (TreeComparison trees : TreeComparison.listFor(List.of(keyspace), step, scope, snapshot)) {
                seconds += estimateSeconds(trees, sizes);
            }
        }
        return Duration.ofSeconds((long) Math.ceil(seconds));
    }

    /** Estimates a comparison of all the source's data, without sampling. */
    static Duration ofAllData(String source, RepairClusterSnapshot snapshot) {
        TableSizes sizes = new TableSizes(snapshot, source);
        boolean comparesTrees = snapshot.has(NodeFeature.PREVIEW_REPAIR);
        double seconds = 0;
        for (Keyspace keyspace : snapshot.keyspaces().values()) {
            if (!keyspace.isSystem() && keyspace.replication().replicasIn(source) > 0) {
                List<String> tables = RepairClusterSnapshot.tableNames(keyspace).toList();
                long bytes = sizes.sumBytesPerNode(keyspace, tables);
                seconds += tables.size() * OVERHEAD_SECONDS
                        + (comparesTrees ? bytes : sizes.toSingleCopy(bytes, keyspace)) / BYTES_PER_SECOND;
            }
        }
        return Duration.ofSeconds((long) Math.ceil(seconds));
    }

    /** The busiest node sets the pace: it reads all its data even if only its own ranges are compared. */
    private static double estimateSeconds(TreeComparison trees, TableSizes sizes) {
        LedgerPlanner planner = trees.planner();
        if (planner.selection().nodes().filter(Set::isEmpty).isPresent()) {
            return 0;
        }
        Map<String, Integer> commandsByNode = new HashMap<>();
        trees.createLedger(Map.of()).commands().forEach(command -> command.nodes()
                .forEach(node -> commandsByNode.merge(node, 1, Integer::sum)));
        long bytesPerNode = sizes.sumBytesPerNode(planner.keyspace(), trees.tables());
        long bytes = planner.snapshot().has(NodeFeature.PREVIEW_REPAIR)
                ? bytesPerNode
                : sizes.toSingleCopy(bytesPerNode, planner.keyspace());
        return commandsByNode.values().stream().reduce(0, Math::max) * OVERHEAD_SECONDS
                + bytes / BYTES_PER_SECOND * planner.selection().percent().orElse(100) / 100;
    }
}
