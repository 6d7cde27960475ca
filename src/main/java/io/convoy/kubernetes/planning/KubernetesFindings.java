package io.convoy.kubernetes.planning;

import io.convoy.base.Plurals;
import io.convoy.kubernetes.model.CassandraDatacenter;
import io.convoy.kubernetes.model.GitOpsOwner;
import io.convoy.kubernetes.model.InstalledOperator;
import io.convoy.kubernetes.model.K8ssandraCluster;
import io.convoy.kubernetes.model.K8ssandraDatacenter;
import io.convoy.kubernetes.model.Resource;
import io.convoy.kubernetes.planning.KubernetesSnapshot.SideSnapshot;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.Finding.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects the findings of a K8ssandra migration: conditions on Kubernetes that block it, and risks that a reviewer
 * must know. This class performs no I/O.
 *
 * <p>The old (source) side is the Kubernetes cluster that runs the K8ssandraCluster now, and the new (target) side is
 * the one that it moves to. Each finding has a subject, which names what it is about, a message and a remedy.
 */
final class KubernetesFindings {

    /**
     * The fewest nodes with which logins work in a datacenter. k8ssandra-operator gives {@code system_auth} three
     * replicas whatever the datacenter's size, and a login needs a quorum of two.
     */
    private static final int MIN_NODES = 2;

    private static final int AUTH_REPLICAS = 3;

    private final KubernetesMigration migration;
    private final List<Finding> findings = new ArrayList<>();

    private KubernetesFindings(KubernetesMigration migration) {
        this.migration = migration;
    }

    static List<Finding> of(KubernetesMigration migration) {
        KubernetesFindings checks = new KubernetesFindings(migration);
        migration.snapshot().ifPresent(snapshot -> {
            checks.checkPermissions(snapshot.source(), migration.sourceAccess() + "");
            checks.checkPermissions(snapshot.target(), migration.targetAccess() + "");
            checks.checkOperators(snapshot);
            checks.checkSourceCluster();
            checks.checkTargetSide(snapshot);
        });
        return List.copyOf(checks.findings);
    }

    private void checkPermissions(SideSnapshot side, String location) {
        if (!side.missingPermissions().isEmpty()) {
            addBlocker(
                    "permissions",
                    "For " + location + " Convoy may not: " + String.join(", ", side.missingPermissions()) + ".",
                    "Bind the role of k8s/rbac to Convoy's user there.");
        }
    }

    private void checkOperators(KubernetesSnapshot snapshot) {
        if (snapshot.source().operators().isEmpty()) {
            addBlocker(
                    "operators",
                    "Convoy sees no operator of K8ssandra on the old side, so it cannot pause it. It would undo the"
                            + " changes of this plan.",
                    "Let Convoy list Deployments in the operators' namespace (k8s/rbac), or in all.");
        }
        if (snapshot.target().operators().stream()
                .noneMatch(operator ->
                        operator.software().equals(InstalledOperator.K8SSANDRA_OPERATOR) && operator.replicas() > 0)) {
            addBlocker(
                    "operators",
                    "Convoy sees no running k8ssandra-operator on the new side.",
                    "Install k8ssandra-operator there, with cass-operator, or let Convoy list Deployments in its"
                            + " namespace.");
        }
        String gitOpsTools = snapshot.source().operators().stream()
                .flatMap(operator -> operator.gitOpsOwner().stream())
                .map(GitOpsOwner::toString)
                .distinct()
                .collect(Collectors.joining(" and "));
        if (!gitOpsTools.isEmpty()) {
            addWarning(
                    "operators",
                    gitOpsTools
                            + " may scale the old operators up again while they are paused. They would undo changes of"
                            + " this run until Convoy pauses them anew.",
                    "Switch its automatic sync off, or have it ignore their replicas, until the run has ended.");
        }
        if (!snapshot.source().otherClusters().isEmpty()) {
            addWarning(
                    "operators",
                    "The old operators also look after "
                            + String.join(", ", snapshot.source().otherClusters())
                            + ". While they are paused, nobody restarts failed nodes of these clusters, and changes of"
                            + " their resources are refused.",
                    "Move clusters that share operators in one wave, one after the other, so that the time is short.");
        }
    }

    private void checkSourceCluster() {
        Optional<K8ssandraCluster> sourceCluster = migration.sourceCluster();
        if (sourceCluster.isEmpty()) {
            addBlocker(
                    "cluster " + migration.sourceAccess(),
                    "There is no such K8ssandraCluster.",
                    "Correct access.kubernetes in the inventory.");
            return;
        }
        K8ssandraCluster cluster = sourceCluster.get();
        for (String source : migration.sourceDatacenterNames()) {
            if (cluster.findDatacenter(source).isPresent()) {
                continue;
            }
            addBlocker(
                    "datacenter " + source,
                    "The K8ssandraCluster has no such datacenter, but "
                            + String.join(
                                    ", ",
                                    cluster.datacenters().stream()
                                            .map(K8ssandraDatacenter::cassandraName)
                                            .toList())
                            + ".",
                    "Correct 'replaces' in the inventory; names are case-sensitive.");
        }
        cluster.datacenters().stream()
                .map(K8ssandraDatacenter::cassandraName)
                .filter(name -> !migration.sourceDatacenterNames().contains(name))
                .forEach(name -> addBlocker(
                        "datacenter " + name,
                        "The plan leaves it where it is, so the old K8ssandraCluster could not be deleted afterwards.",
                        "Name a datacenter in the target that replaces it, and plan again."));
        GitOpsOwner.detect(cluster.resource())
                .ifPresent(gitOpsTool -> addWarning(
                        "cluster " + cluster.name(),
                        gitOpsTool
                                + " creates the old K8ssandraCluster anew after this run has deleted it, and takes back"
                                + " other changes of it.",
                        "Remove it from that repository, without pruning, before the run passes its point of no"
                                + " return. Add the new one, which stands in this plan."));
        cluster.error()
                .ifPresent(error -> addBlocker(
                        "cluster " + cluster.name(),
                        "Its operator reports: " + error,
                        "Solve that first: paused, the operator will not."));
        cluster.datacenters().forEach(this::checkSourceDatacenter);
        migration.sourceDatacenters().forEach(this::checkDatacenterReady);
        checkCarriedOverFeatures(cluster);
    }

    private void checkSourceDatacenter(K8ssandraDatacenter datacenter) {
        String subject = "datacenter " + datacenter.cassandraName();
        datacenter
                .context()
                .ifPresent(context -> addBlocker(
                        subject,
                        "It is on another Kubernetes cluster, context '" + context + "' of its operator.",
                        "Convoy does not reach datacenters of several Kubernetes clusters in one plan yet."));
        if (datacenter.isStopped()) {
            addBlocker(subject, "It is stopped.", "Start it, or remove it from the K8ssandraCluster.");
        }
        if (datacenter.size() < MIN_NODES) {
            addBlocker(
                    subject,
                    "It has " + Plurals.format(datacenter.size(), "node") + ". The new operator sets three replicas of"
                            + " system_auth for it whatever its size, and a login needs two of them.",
                    "Scale it to " + AUTH_REPLICAS + " nodes, and plan again.");
        } else if (datacenter.size() < AUTH_REPLICAS) {
            addWarning(
                    subject,
                    "It has " + Plurals.format(datacenter.size(), "node")
                            + ". The new operator sets three replicas of system_auth for it whatever its size, so that"
                            + " nobody can log in there while a node is down.",
                    "Scale it to " + AUTH_REPLICAS + " nodes, or accept this by approving the plan.");
        }
        if (datacenter.datacenterSpec().hasValueAt("perNodeConfigMapRef")) {
            addWarning(
                    subject,
                    "Its nodes have settings of their own (perNodeConfigMapRef), such as initial_token. The new nodes"
                            + " do not get them.",
                    "Name a ConfigMap for the new nodes in the template of target.access.kubernetes, if they need"
                            + " one.");
        }
    }

    private void checkDatacenterReady(CassandraDatacenter datacenter) {
        datacenter
                .findNotReadyReason()
                .ifPresent(reason -> addBlocker(
                        "datacenter " + datacenter.cassandraName(),
                        "It is not ready: " + reason + ".",
                        "Wait until its operator is done, or correct what holds it up."));
        if (datacenter.nodes().isEmpty()) {
            addBlocker(
                    "datacenter " + datacenter.cassandraName(),
                    "cass-operator names no address of its nodes.",
                    "Check status.nodeStatuses of the CassandraDatacenter.");
        }
    }

    /**
     * Checks the features that are copied to the new cluster (Medusa, Reaper, Stargate, inline secrets) and reports
     * their limitations.
     */
    private void checkCarriedOverFeatures(K8ssandraCluster cluster) {
        Resource spec = cluster.resource().childAt("spec");
        if (cluster.hasMedusa()) {
            addWarning(
                    "backups",
                    "Medusa comes along. Backups of " + String.join(" and ", migration.sourceDatacenterNames())
                            + " cannot be restored under another datacenter" + " name.",
                    "Keep the old ones until this run has made its backup on the new side, at its end. To restore"
                            + " one later, create a datacenter with the old datacenterName.");
        }
        if (spec.hasValueAt("reaper")) {
            addWarning(
                    "repairs",
                    "Reaper comes along with its schedules, if it keeps them in Cassandra. The new one may begin a"
                            + " repair while data is copied.",
                    "Name the old one in access.reaper and the new one in target.access.reaper: Convoy then pauses the"
                            + " schedules, and resumes them on the new side.");
        }
        spec.textAt("reaper", "keyspace")
                .filter(name -> !name.equals("reaper_db"))
                .ifPresent(
                        name -> addBlocker(
                                "repairs",
                                "Reaper keeps its data in " + name
                                        + ". The new operator would change the replicas of that keyspace,"
                                        + " which Convoy plans for only in reaper_db.",
                                "Take spec.reaper out for the move, and put it back on the new side; its keyspace moves along."));
        if (spec.hasValueAt("stargate")
                || cluster.datacenters().stream()
                        .anyMatch(datacenter -> datacenter.datacenterSpec().hasValueAt("stargate"))) {
            addWarning(
                    "stargate",
                    "The cluster has Stargate, which K8ssandra no longer develops. It comes along as it is.",
                    "Move its clients to a CQL driver, or accept this by approving the plan.");
        }
        List<String> plainTextSecrets = PlainTextSecretFinder.findPaths(spec);
        if (!plainTextSecrets.isEmpty()) {
            addBlocker(
                    "secrets",
                    "The K8ssandraCluster has secrets in plain text: " + String.join(", ", plainTextSecrets)
                            + ". They would stand in this plan.",
                    "Move them to Kubernetes secrets, or leave them out with the template of target.access.kubernetes"
                            + " and set them yourself.");
        }
    }

    private void checkTargetSide(KubernetesSnapshot snapshot) {
        snapshot.target()
                .cluster()
                .ifPresent(existingCluster -> addBlocker(
                        "cluster " + migration.targetAccess(),
                        "There is already a K8ssandraCluster of this name.",
                        "Roll back the run that created it, delete it, or choose another name in"
                                + " target.access.kubernetes."));
        migration.manifest().ifPresent(manifest -> {
            checkStorageClasses(snapshot, manifest);
            findings.addAll(RingCompatibilityChecks.findIncompatibilities(
                    migration, migration.sourceCluster().orElseThrow(), new K8ssandraCluster(manifest)));
            if (migration.targetAccess().hasSameNamespaceAndContext(migration.sourceAccess())) {
                addBlocker(
                        "cluster " + migration.targetAccess(),
                        "Old and new cluster are in the same namespace of the same Kubernetes cluster, and share their"
                                + " operators.",
                        "Name another context or namespace in target.access.kubernetes.");
            }
        });
        if (migration.targetAccess().standardRebuild()) {
            addWarning(
                    "rebuild",
                    "A standard rebuild reads each range from one replica, and can miss rows that only a quorum has."
                            + " The comparison then stops the run. The new nodes get -Dcassandra.reset_bootstrap_progress=false,"
                            + " so that a failed rebuild can go on; remove it after the move.",
                    "Repair the cluster before, or remove 'rebuild: standard' from target.access.kubernetes.");
        }
        addNote(
                "network",
                "Convoy cannot see whether the new pods reach the old ones on the storage port (7000, or 7001 with"
                        + " encryption), and the other way round.",
                "Try it from a pod of the new side before you approve: nc -vz "
                        + migration.chooseSeeds().stream().findFirst().orElse("ADDRESS") + " 7000");
    }

    private void checkStorageClasses(KubernetesSnapshot snapshot, Resource manifest) {
        Resource cassandra = manifest.childAt("spec", "cassandra");
        cassandra.listAt("datacenters").stream()
                .flatMap(datacenter -> new K8ssandraDatacenter(datacenter, cassandra, "").storageClass().stream())
                .distinct()
                .filter(name -> !snapshot.storageClasses().isEmpty()
                        && !snapshot.storageClasses().contains(name))
                .forEach(name -> addBlocker(
                        "storage",
                        "The new side has no storage class '" + name + "', but "
                                + String.join(
                                        ", ",
                                        snapshot.storageClasses().stream()
                                                .sorted()
                                                .toList()) + ".",
                        "Name one of them in a template: target.access.kubernetes.template with"
                                + " spec.cassandra.storageConfig.cassandraDataVolumeClaimSpec.storageClassName."));
    }

    private void addBlocker(String subject, String message, String remedy) {
        findings.add(new Finding(Severity.BLOCKER, subject, message, remedy));
    }

    private void addWarning(String subject, String message, String remedy) {
        findings.add(new Finding(Severity.WARNING, subject, message, remedy));
    }

    private void addNote(String subject, String message, String remedy) {
        findings.add(new Finding(Severity.NOTE, subject, message, remedy));
    }

    /** Joins all blocking findings into one text, which is empty if there are none. */
    static String describeBlockers(List<Finding> findings) {
        return String.join(
                " ",
                findings.stream()
                        .filter(finding -> finding.severity() == Severity.BLOCKER)
                        .flatMap(finding ->
                                Stream.of(finding.subject() + ": " + finding.message() + " " + finding.remedy()))
                        .toList());
    }
}
