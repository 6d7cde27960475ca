package io.convoy.engine.k8ssandra.planning;

import io.convoy.engine.k8ssandra.model.CassandraDatacenter;
import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.model.PlainDatacenterConverter;
import io.convoy.engine.k8ssandra.model.PlainTextSecretFinder;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import java.util.ArrayList;
import java.util.List;

/** Reports the features of the old resource that the new K8ssandraCluster gets with limits, or not at all. */
final class CarriedOverFeatures {

    private CarriedOverFeatures() {}

    /**
     * Checks the features that are copied to the new cluster (Medusa, Reaper, Stargate, inline secrets) and reports
     * their limitations.
     */
    static List<Finding> check(KubernetesMigration migration, K8ssandraCluster cluster) {
        List<Finding> findings = new ArrayList<>();
        Resource spec = cluster.resource().childAt("spec");
        if (cluster.hasMedusa()) {
            findings.add(new Finding(
                    Severity.WARNING,
                    "backups",
                    "Medusa comes along. Backups of " + String.join(" and ", migration.sourceDatacenterNames())
                            + " cannot be restored under another datacenter" + " name.",
                    "Keep the old ones until this run has made its backup on the new side, at its end. To restore"
                            + " one later, create a datacenter with the old datacenterName."));
        }
        if (spec.hasValueAt("reaper")) {
            findings.add(new Finding(
                    Severity.WARNING,
                    "repairs",
                    "Reaper comes along with its schedules, if it keeps them in Cassandra. The new one may begin a"
                            + " repair while data is copied.",
                    "Name the old one in access.reaper and the new one in target.access.reaper: Convoy then pauses the"
                            + " schedules, and resumes them on the new side."));
        }
        spec.textAt("reaper", "keyspace")
                .filter(name -> !name.equals("reaper_db"))
                .ifPresent(
                        name -> findings.add(
                                new Finding(
                                        Severity.BLOCKER,
                                        "repairs",
                                        "Reaper keeps its data in " + name
                                                + ". The new operator would change the replicas of that keyspace,"
                                                + " which Convoy plans for only in reaper_db.",
                                        "Take spec.reaper out for the move, and put it back on the new side; its keyspace moves along.")));
        if (spec.hasValueAt("stargate")
                || cluster.datacenters().stream()
                        .anyMatch(datacenter -> datacenter.datacenterSpec().hasValueAt("stargate"))) {
            findings.add(new Finding(
                    Severity.WARNING,
                    "stargate",
                    "The cluster has Stargate, which K8ssandra no longer develops. It comes along as it is.",
                    "Move its clients to a CQL driver, or accept this by approving the plan."));
        }
        List<String> plainTextSecrets = PlainTextSecretFinder.findPaths(spec);
        if (!plainTextSecrets.isEmpty()) {
            findings.add(new Finding(
                    Severity.BLOCKER,
                    "secrets",
                    "The K8ssandraCluster has secrets in plain text: " + String.join(", ", plainTextSecrets) + ".",
                    "Move them to Kubernetes secrets, or leave them out with the template of target.access.kubernetes"
                            + " and set them yourself."));
        }
        return findings;
    }

    /**
     * Reports the settings that are lost when a standalone CassandraDatacenter is converted into a K8ssandraCluster.
     */
    static List<Finding> checkConversion(CassandraDatacenter datacenter) {
        List<Finding> findings = new ArrayList<>();
        String subject = "datacenter " + datacenter.cassandraName();
        List<String> settings = PlainDatacenterConverter.listUnconvertedSettings(datacenter);
        if (settings.contains("configSecret")) {
            findings.add(new Finding(
                    Severity.BLOCKER,
                    subject,
                    "Its Cassandra settings are in a secret (configSecret), which a K8ssandraCluster cannot use.",
                    "Move them to spec.config of the CassandraDatacenter, and plan again."));
        } else if (!settings.isEmpty()) {
            findings.add(new Finding(
                    Severity.WARNING,
                    subject,
                    "The new K8ssandraCluster does not get these settings of its CassandraDatacenter: "
                            + String.join(", ", settings) + ".",
                    "Write those that the new nodes need into the template of target.access.kubernetes."));
        }
        return findings;
    }
}
