package io.convoy.engine.kafka.sharedcluster;

import io.convoy.common.base.ByteSize;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.placement.PlacementBalance;
import io.convoy.engine.kafka.reassignment.ReassignmentPreview;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import io.convoy.migration.plan.model.PlannedNode;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;

/** Produces plan findings about replica placement: partition health, racks and disk space. */
final class PlacementFindings {

    private PlacementFindings() {}

    static List<Finding> of(SharedClusterMigration migration, ReassignmentPreview preview) {
        List<Finding> findings = new ArrayList<>(checkDownBrokers(migration));
        preview.findBlockers()
                .forEach(blocker ->
                        findings.add(new Finding(Severity.BLOCKER, "partitions", blocker.reason(), blocker.remedy())));
        preview.result()
                .match(plan -> describeDiskUsage(plan.balance()), blockers -> List.<Finding>of())
                .forEach(findings::add);
        if (!migration.hasRacks()) {
            findings.add(missingRacksNote(migration));
        }
        return findings;
    }

    static List<Finding> checkDownBrokers(SharedClusterMigration migration) {
        return migration.downSourceNodes().isEmpty()
                ? List.of()
                : List.of(new Finding(
                        Severity.BLOCKER,
                        "brokers",
                        "Brokers of " + migration.nodes().source().name() + " that are down: "
                                + MigrationBlocker.abbreviateList(migration.downSourceNodes().stream()
                                        .map(PlannedNode::name)
                                        .toList()),
                        "Start them again. If one is lost for good, give its partitions to other brokers, unregister"
                                + " it and remove it from the inventory."));
    }

    private static List<Finding> describeDiskUsage(PlacementBalance balance) {
        List<Finding> findings = new ArrayList<>();
        LongSummaryStatistics bytes =
                balance.loads().stream().mapToLong(load -> load.bytes().bytes()).summaryStatistics();
        findings.add(new Finding(
                Severity.NOTE,
                "disks",
                "With today's data each new broker will hold up to " + new ByteSize(bytes.getMax()) + " of replicas.",
                "Give them disks with room to grow. Convoy checks their free space before and while partitions move."));
        balance.rackImbalance()
                .ifPresent(imbalance -> findings.add(new Finding(
                        Severity.WARNING,
                        "racks",
                        imbalance + ".",
                        "Put equally many brokers into each rack, or give this one a larger disk.")));
        return findings;
    }

    private static Finding missingRacksNote(SharedClusterMigration migration) {
        return new Finding(
                Severity.NOTE,
                "racks",
                "The brokers of " + migration.nodes().source().name()
                        + " have no broker.rack, so the new ones get none either: Kafka does not know which brokers"
                        + " fail together.",
                "Set broker.rack on every old broker and restart them one by one before the move, if replicas shall be"
                        + " spread over racks.");
    }
}
