package io.convoy.kafka.sharedcluster;

import io.convoy.base.ByteSize;
import io.convoy.kafka.model.Objection;
import io.convoy.kafka.placement.Balance;
import io.convoy.kafka.reassignment.ReassignmentPreview;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.Finding.Severity;
import io.convoy.plan.model.PlannedNode;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;

/** Produces plan findings about replica placement: partition health, racks and disk space. */
final class PlacementFindings {

    private PlacementFindings() {}

    static List<Finding> of(SharedClusterMigration move, ReassignmentPreview preview) {
        List<Finding> findings = new ArrayList<>(ofDown(move));
        preview.objections()
                .forEach(objection -> findings.add(
                        new Finding(Severity.BLOCKER, "partitions", objection.reason(), objection.remedy())));
        preview.result()
                .match(plan -> ofRoom(plan.balance()), refused -> List.<Finding>of())
                .forEach(findings::add);
        if (!move.hasRacks()) {
            findings.add(ofRacks(move));
        }
        return findings;
    }

    private static List<Finding> ofDown(SharedClusterMigration move) {
        return move.down().isEmpty()
                ? List.of()
                : List.of(new Finding(
                        Severity.BLOCKER,
                        "brokers",
                        "Brokers of " + move.nodes().source().name() + " that are down: "
                                + Objection.names(move.down().stream()
                                        .map(PlannedNode::name)
                                        .toList()),
                        "Start them again. If one is lost for good, give its partitions to other brokers, unregister"
                                + " it and remove it from the inventory."));
    }

    private static List<Finding> ofRoom(Balance balance) {
        List<Finding> findings = new ArrayList<>();
        LongSummaryStatistics bytes =
                balance.loads().stream().mapToLong(load -> load.bytes().bytes()).summaryStatistics();
        findings.add(new Finding(
                Severity.NOTE,
                "disks",
                "With today's data each new broker will hold up to " + new ByteSize(bytes.getMax()) + " of replicas.",
                "Give them disks with room to grow. Convoy checks their free space before and while partitions move."));
        balance.partialRacks()
                .ifPresent(uneven -> findings.add(new Finding(
                        Severity.WARNING,
                        "racks",
                        uneven + ".",
                        "Put equally many brokers into each rack, or give this one a larger disk.")));
        return findings;
    }

    private static Finding ofRacks(SharedClusterMigration move) {
        return new Finding(
                Severity.NOTE,
                "racks",
                "The brokers of " + move.nodes().source().name()
                        + " have no broker.rack, so the new ones get none either: Kafka does not know which brokers"
                        + " fail together.",
                "Set broker.rack on every old broker and restart them one by one before the move, if replicas shall be"
                        + " spread over racks.");
    }
}
