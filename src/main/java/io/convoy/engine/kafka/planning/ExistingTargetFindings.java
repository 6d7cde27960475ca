package io.convoy.engine.kafka.planning;

import io.convoy.common.base.Plurals;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.existing.ExistingClusterPreflight;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ExistingTarget;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import io.convoy.migration.plan.model.TwoClusterStep.CheckExistingCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The findings of a move into a cluster that already runs. */
final class ExistingTargetFindings {

    private ExistingTargetFindings() {}

    /** Describes what the inventory's options change. */
    static List<Finding> describeOptions(ExistingTarget target) {
        List<Finding> findings = new ArrayList<>();
        findings.add(
                new Finding(
                        Severity.NOTE,
                        "existing target",
                        "Convoy creates only topics and ACLs there. Settings that the source's topics inherit from its brokers, such as retention, become topic settings."
                                + (target.principals().isEmpty()
                                        ? ""
                                        : " Principals are mapped: " + target.principals() + ".")
                                + (target.reservedPrefixes().isEmpty()
                                        ? ""
                                        : " ACLs may cover all names that start with "
                                                + String.join(", ", target.reservedPrefixes()) + ".")
                                + target.replicationFactor()
                                        .map(factor -> " Every topic gets " + Plurals.format(factor, "replica") + ".")
                                        .orElse(""),
                        "Ask the destination's owner for the disk space, the quotas and the clients' logins; Convoy checks neither space nor quotas."));
        if (!target.topicSettings().isEmpty()) {
            findings.add(new Finding(
                    Severity.WARNING,
                    "target.topicSettings",
                    "Every topic gets these settings instead of the source's: " + target.topicSettings() + ".",
                    "Check that they delete no record that the source keeps, and refuse none that it accepts."));
        }
        return findings;
    }

    /** Asks the destination, if the plan has an existing one. It also blocks the move of a cluster that is itself a tenant. */
    static List<Finding> observe(ChangePlan plan, TwoClusterMigration migration, KafkaConnections connections) {
        Cluster cluster = migration.nodes().cluster();
        if (ExistingTarget.isTenant(cluster) && migration.part().isEmpty()) {
            return List.of(new Finding(
                    Severity.BLOCKER,
                    "other tenants",
                    "This cluster has moved into an existing one. Another move would take every tenant's topics, and delete the brokers.",
                    "Select its own topics in target.topics. Remove the label " + ExistingTarget.TENANT_LABEL
                            + " only if the whole cluster is to move."));
        }
        if (!migration.isIntoExisting() || migration.sourceState().isEmpty()) {
            return List.of();
        }
        try {
            List<Finding> findings = plan.steps().stream()
                    .flatMap(step -> step.apply() instanceof CheckExistingCluster check
                            ? ExistingClusterPreflight.check(connections, cluster, check).findings().stream()
                            : Stream.empty())
                    .toList();
            return migration.existingBrokers().isPresent()
                    ? findings
                    : reportUnobserved("It did not report its cluster id");
        } catch (UnreachableKafkaException e) {
            return reportUnobserved(String.valueOf(e.getMessage()));
        }
    }

    private static List<Finding> reportUnobserved(String reason) {
        return List.of(new Finding(
                Severity.BLOCKER,
                "target.access",
                "Convoy could not check the existing cluster. " + reason + ".",
                "Check its contact points, its security protocol, the login and its rights. Then plan again."));
    }
}
