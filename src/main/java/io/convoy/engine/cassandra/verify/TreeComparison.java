package io.convoy.engine.cassandra.verify;

import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.function.Function;

/**
 * The preview repairs for some ranges of some tables of a keyspace.
 *
 * @param key the name under which their progress is stored
 * @param share supplies the tables' share of the keyspace's data
 */
record TreeComparison(String key, LedgerPlanner planner, List<String> tables, DoubleSupplier share) {

    static List<TreeComparison> listFor(
            List<Keyspace> keyspaces, VerifyDatacenter step, ComparisonScope scope, RepairClusterSnapshot snapshot) {
        Set<String> nodes = snapshot.addressesIn(List.of(step.source(), step.datacenter()));
        Set<String> coordinators = snapshot.addressesIn(List.of(step.datacenter()));
        return keyspaces.stream()
                .flatMap(keyspace -> listFor(keyspace, step, scope, snapshot, nodes, coordinators).stream())
                .toList();
    }

    /** Lists one for the ranges in the scope, and another if further tables are compared in full. */
    private static List<TreeComparison> listFor(
            Keyspace keyspace,
            VerifyDatacenter step,
            ComparisonScope scope,
            RepairClusterSnapshot snapshot,
            Set<String> nodes,
            Set<String> coordinators) {
        String name = keyspace.name();
        PartSelection selection = PartSelection.of(step, Optional.of(scope), name);
        // A commit that a replacement lacks must be found before the clients repeat their transactions.
        boolean repeatsReplacedNodes = step.standstill().orElse(false);
        Function<PartSelection, LedgerPlanner> plannerFor = parts -> new LedgerPlanner(
                snapshot, keyspace, nodes, coordinators, parts, Optional.empty(), repeatsReplacedNodes);
        List<String> tables = RepairClusterSnapshot.tableNames(keyspace)
                .filter(table -> !scope.isScanned(name, table))
                .toList();
        List<String> fullyCompared = tables.stream()
                .filter(table -> scope.isFullyCompared(name, table))
                .toList();
        boolean areAllScanned = tables.isEmpty() && !keyspace.tables().isEmpty();
        TreeComparison main = new TreeComparison(
                name,
                plannerFor.apply(
                        areAllScanned ? new PartSelection(selection.percent(), Optional.of(Set.of())) : selection),
                tables,
                () -> 1);
        // Tables with transactions are never sampled here, because no later comparison could find a missed commit.
        PartSelection ofAllNodes = step.standstill().orElse(false)
                ? PartSelection.ALL
                : new PartSelection(selection.percent(), Optional.empty());
        return selection.nodes().isEmpty() || fullyCompared.isEmpty()
                ? List.of(main)
                : List.of(
                        main,
                        new TreeComparison(
                                keyOfTables(name), plannerFor.apply(ofAllNodes), fullyCompared, () -> new TableSizes(
                                                snapshot, step.source())
                                        .computeShare(keyspace, fullyCompared)));
    }

    static String keyOfTables(String keyspace) {
        return keyspace + "/tables";
    }

    boolean isCompleteIn(Map<String, KeyspaceRepairProgress> progress) {
        return Optional.ofNullable(progress.get(key))
                .filter(planner::isComplete)
                .isPresent();
    }

    RepairLedger createLedger(Map<String, KeyspaceRepairProgress> progress) {
        RepairLedger ledger = planner.snapshot()
                .createLedger(
                        planner,
                        planner.snapshot().selectLiveNode(planner.coordinators()),
                        tables.size(),
                        size -> size.scaleBytes(share.getAsDouble()),
                        Optional.ofNullable(progress.get(key)));
        if (tables.size() < planner.keyspace().tables().size()) {
            ledger.restrictTo(tables);
        }
        return ledger;
    }
}
