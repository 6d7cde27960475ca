package io.convoy.engine.kafka.planning;

import io.convoy.engine.kafka.sharedcluster.StrategyInputs;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Provisioning;
import io.convoy.migration.plan.model.Finding;
import java.util.ArrayList;
import java.util.List;

/** Tells a plan's reviewer what Convoy cannot see in the source of a two-cluster move, and whether that source keeps running. */
final class SourceFindings {
    private SourceFindings() {}

    static List<Finding> of(TwoClusterMigration migration) {
        List<Finding> findings = new ArrayList<>();
        Cluster cluster = migration.nodes().cluster();
        if (StrategyInputs.KafkaVersion.parse(cluster.version()).isBefore(2, 4)) {
            findings.add(new Finding(
                    Finding.Severity.BLOCKER,
                    "version",
                    "Convoy needs Kafka 2.4 or later, but the inventory names " + cluster.version() + ".",
                    "Upgrade the cluster first."));
        }
        migration
                .refusedCalls()
                .forEach(
                        call -> findings.add(
                                new Finding(
                                        Finding.Severity.WARNING,
                                        "blind spot",
                                        call.describeRefusal(migration.source()),
                                        "If the login only lacks a right, grant it and plan again. Otherwise have the source's owner check this.")));
        if (migration.keepsSource()) {
            findings.add(
                    new Finding(
                            Finding.Severity.WARNING,
                            "source stays",
                            "Convoy stops no broker and deletes nothing in " + migration.source()
                                    + (Provisioning.of(cluster).keepOldData().isPresent()
                                            ? ", so target.keepOldData has no effect"
                                            : "")
                                    + ". A forgotten producer can still write there after the move, and gets no error.",
                            "After the move, revoke the moved clients' rights there. The source's owner deletes the old topics, and confirms that in the aftercare."));
        }
        return findings;
    }
}
