package io.convoy.engine.k8ssandra.planning;

import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.model.K8ssandraDatacenter;
import io.convoy.engine.k8ssandra.model.PlainTextSecretFinder;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.review.RingDescription;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Checks a ring on machines, and that the user has supplied what no old resource can. This class performs no I/O. */
final class MachineSourceChecks {

    private static final String TEMPLATE = "the template of target.access.kubernetes";

    private final KubernetesMigration migration;
    private final List<Finding> findings = new ArrayList<>();

    private MachineSourceChecks(KubernetesMigration migration) {
        this.migration = migration;
    }

    static List<Finding> findProblems(KubernetesMigration migration) {
        MachineSourceChecks checks = new MachineSourceChecks(migration);
        migration
                .ring()
                .ifPresentOrElse(
                        checks::checkRing,
                        () -> checks.addBlocker(
                                "settings",
                                "Convoy cannot read the old nodes' settings, from which it builds the K8ssandraCluster.",
                                "Check access and 'replaces' in the inventory. If an operator runs the old nodes, add access.kubernetes."));
        migration.manifest().map(K8ssandraCluster::new).ifPresent(checks::checkCluster);
        return checks.findings;
    }

    private void checkRing(RingDescription ring) {
        if (ring.isOperatorManaged()) {
            addBlocker(
                    "operators",
                    "The old nodes have cass-operator's seed provider. An operator that is not paused would undo the changes of this plan.",
                    "Add access.kubernetes to the inventory.");
        }
        ring.datacenters().stream()
                .filter(name -> !migration.sourceDatacenterNames().contains(name))
                .forEach(name -> addBlocker(
                        "datacenter " + name,
                        "The plan leaves it on machines, where it would share no seed with the pods after the move.",
                        "Name a datacenter in the target that replaces it, and plan again."));
        List<String> unconverted = RingConverter.listUnconvertedSettings(ring);
        if (!unconverted.isEmpty()) {
            addWarning(
                    "settings",
                    "The K8ssandraCluster does not get these settings, which refer to secrets, files or single nodes: "
                            + String.join(", ", unconverted) + ".",
                    "Supply those that the pods need through " + TEMPLATE + ".");
        }
        if (migration
                .cluster()
                .target()
                .flatMap(MigrationTarget::access)
                .flatMap(Access::jmx)
                .isEmpty()) {
            addWarning(
                    "JMX",
                    "Convoy would reach the pods' JMX as it reaches the machines', but K8ssandra binds it to the loopback by default.",
                    "Add 'jmx: {command: port-forward}' to target.access.");
        }
    }

    private void checkCluster(K8ssandraCluster cluster) {
        Resource spec = cluster.resource().childAt("spec");
        Stream.of("reaper", "stargate")
                .filter(tool -> spec.hasValueAt(tool)
                        || cluster.datacenters().stream()
                                .anyMatch(datacenter ->
                                        datacenter.datacenterSpec().hasValueAt(tool)))
                .forEach(tool -> addBlocker(
                        tool,
                        "The operator would create its keyspace during the move, and creates no role until the old datacenters are detached.",
                        "Leave it out of " + TEMPLATE + ", and add it after the move."));
        List<String> secrets = PlainTextSecretFinder.findSuspectPaths(cluster.resource());
        if (!secrets.isEmpty()) {
            addBlocker(
                    "secrets",
                    "The template has secrets in plain text: " + String.join(", ", secrets) + ".",
                    "Keep them in Kubernetes secrets.");
        }
        cluster.datacenters().forEach(this::checkDatacenter);
    }

    private void checkDatacenter(K8ssandraDatacenter datacenter) {
        String name = datacenter.cassandraName();
        if (datacenter.storageClass().isEmpty()
                || datacenter
                        .findText("storageConfig", "cassandraDataVolumeClaimSpec", "resources", "requests", "storage")
                        .isEmpty()) {
            addBlocker(
                    "storage",
                    "The volumes of " + name + " need a storage class and a size.",
                    "Set storageClass and storage in target.access.kubernetes.datacenters." + name
                            + ", or storageConfig in the template.");
        }
        if (Stream.of("heapSize", "heap_max_size")
                .allMatch(
                        key -> datacenter.findText("config", "jvmOptions", key).isEmpty())) {
            addWarning(
                    "heap",
                    "The pods of " + name + " do not inherit the machines' heap size and JVM options.",
                    "Set config.jvmOptions.heapSize and resources in " + TEMPLATE + ".");
        }

        checkKeyStores(datacenter, "server", "internode_encryption", "none");
        checkKeyStores(datacenter, "client", "enabled", "false");
    }

    private void checkKeyStores(K8ssandraDatacenter datacenter, String kind, String switchKey, String offValue) {
        String options = kind + "_encryption_options";
        String stores = kind + "EncryptionStores";
        if (!datacenter
                        .findText("config", "cassandraYaml", options, switchKey)
                        .orElse(offValue)
                        .equals(offValue)
                && datacenter.findOption(stores).isEmpty()
                && datacenter
                        .findText("config", "cassandraYaml", options, "keystore")
                        .isEmpty()) {
            addBlocker(
                    stores,
                    "The pods of " + datacenter.cassandraName() + " have encryption on (" + options
                            + "), but no key stores.",
                    "Create secrets with stores that the old nodes and the clients trust, and name them in spec.cassandra."
                            + stores + " of " + TEMPLATE + ".");
        }
    }

    private void addBlocker(String subject, String message, String remedy) {
        findings.add(new Finding(Finding.Severity.BLOCKER, subject, message, remedy));
    }

    private void addWarning(String subject, String message, String remedy) {
        findings.add(new Finding(Finding.Severity.WARNING, subject, message, remedy));
    }
}
