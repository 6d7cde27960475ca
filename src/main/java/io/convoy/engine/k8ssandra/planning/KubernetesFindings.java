package io.convoy.engine.k8ssandra.planning;

import io.convoy.common.base.Plurals;
import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.model.K8ssandraDatacenter;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.planning.KubernetesSnapshot.DatacenterSnapshot;
import io.convoy.engine.k8ssandra.planning.KubernetesSnapshot.SideSnapshot;
import io.convoy.inventory.model.KubernetesAccess;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import io.convoy.migration.plan.model.GeneralWarning;
import io.convoy.migration.plan.model.KubernetesStep.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
            if (!migration.isFromMachines()) {
                checks.checkPermissions(snapshot.source(), migration.sourceAccess() + "");
            }
            checks.checkPermissions(snapshot.target(), migration.targetAccess() + "");
            checks.findings.addAll(OperatorChecks.findProblems(migration, snapshot));
            if (migration.isFromMachines()) {
                checks.checkMachines();
            } else {
                checks.checkSourceCluster();
            }
            checks.checkTargetSide(snapshot);
            checks.findings.addAll(snapshot.prerequisites().findings());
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

    private void checkMachines() {
        findings.addAll(MachineSourceChecks.findProblems(migration));
        migration.sourceCluster().ifPresent(ring -> ring.datacenters().forEach(this::checkSourceDatacenter));
    }

    private void checkSourceCluster() {
        Optional<K8ssandraCluster> sourceCluster = migration.sourceCluster();
        if (sourceCluster.isEmpty()) {
            addBlocker(
                    "cluster " + migration.sourceAccess(),
                    "There is no such K8ssandraCluster, and no CassandraDatacenter of a cluster of that name.",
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
        findings.add(
                GeneralWarning.GITOPS.toFinding(
                        "If Argo CD or Flux manages the old side, it would resume the paused operators, and create the old cluster again after its deletion."));
        cluster.error()
                .ifPresent(error -> addBlocker(
                        "cluster " + cluster.name(),
                        "Its operator reports: " + error,
                        "Solve that first: paused, the operator will not."));
        cluster.datacenters().forEach(this::checkSourceDatacenter);
        checkContexts(cluster, migration.sourceAccess(), "access.kubernetes.contexts");
        migration.sourceDatacenters().forEach(this::checkDatacenterReady);
        if (!cluster.existsAsResource()) {
            migration.sourceDatacenters().stream()
                    .flatMap(datacenter -> datacenter.resource().stream())
                    .map(CarriedOverFeatures::checkConversion)
                    .forEach(findings::addAll);
        }
        findings.addAll(CarriedOverFeatures.check(migration, cluster));
    }

    private void checkSourceDatacenter(K8ssandraDatacenter datacenter) {
        String subject = "datacenter " + datacenter.cassandraName();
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
                            + " no role can log in there while a node is down.",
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

    private void checkContexts(K8ssandraCluster cluster, KubernetesAccess access, String key) {
        cluster.datacenters().stream()
                .filter(datacenter -> datacenter.findLocation(access).isEmpty())
                .forEach(datacenter -> addBlocker(
                        "datacenter " + datacenter.cassandraName(),
                        "It has the k8sContext '" + datacenter.context().orElse("")
                                + "', and the inventory does not say which Kubernetes cluster that is.",
                        "Add it to " + key + ", with its context in Convoy's kubeconfig."));
    }

    private void checkDatacenterReady(DatacenterSnapshot datacenter) {
        String subject = "datacenter " + datacenter.spec().cassandraName();
        if (datacenter.resource().isEmpty()) {
            addBlocker(
                    subject,
                    "Convoy sees no CassandraDatacenter "
                            + datacenter.location().name() + " in "
                            + datacenter.location().place() + ".",
                    "Correct access.kubernetes.contexts in the inventory.");
            return;
        }
        datacenter
                .resource()
                .get()
                .findNotReadyReason()
                .ifPresent(reason -> addBlocker(
                        subject,
                        "It is not ready: " + reason + ".",
                        "Wait until its operator is done, or correct what holds it up."));
        if (datacenter.nodes().isEmpty()) {
            addBlocker(
                    subject,
                    "Convoy sees no pod of it with an address.",
                    "Let Convoy list pods in " + datacenter.location().place() + " (k8s/rbac).");
        }
    }

    private void checkTargetSide(KubernetesSnapshot snapshot) {
        snapshot.target()
                .cluster()
                .ifPresent(existingCluster -> addBlocker(
                        "cluster " + migration.targetAccess(),
                        "There is already a K8ssandraCluster of this name.",
                        "Choose another name in target.access.kubernetes, or roll back the run that created it."));
        migration.manifest().ifPresent(manifest -> {
            checkContexts(
                    new K8ssandraCluster(manifest), migration.targetAccess(), "target.access.kubernetes.contexts");
            snapshot.target()
                    .datacenters()
                    .forEach(datacenter -> checkTargetDatacenter(
                            datacenter, snapshot.target().cluster().isPresent()));
            new K8ssandraCluster(manifest)
                    .findSharedDatacenter(snapshot.target().otherClusters())
                    .ifPresent(conflict -> addBlocker(
                            "cluster " + migration.targetAccess(),
                            conflict + ".",
                            "Choose another 'resource' for it in target.access.kubernetes.datacenters."));
            checkDatacenterKeys();
            findings.addAll(RingCompatibilityChecks.findIncompatibilities(
                    migration, migration.sourceCluster().orElseThrow(), new K8ssandraCluster(manifest)));
            findings.addAll(PlacementChecks.findProblems(migration, new K8ssandraCluster(manifest)));
            checkPruning(manifest);
            if (!migration.isFromMachines()
                    && migration.targetAccess().hasSameNamespaceAndContext(migration.sourceAccess())) {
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
                            + " A pass before the cutover brings them."
                            + " The new nodes get -Dcassandra.reset_bootstrap_progress=false,"
                            + " so that a failed rebuild can go on; remove it after the move.",
                    "Repair the cluster before, or remove 'rebuild: standard' from target.access.kubernetes.");
        }
        addNote(
                "network",
                "Convoy cannot see whether the new pods reach the old "
                        + (migration.isFromMachines() ? "nodes" : "ones") + " on the storage port (7000, or 7001 with"
                        + " encryption), and the other way round. Behind a closed port, the first pod starts a ring of its own.",
                "Try it from a pod of the new side before you approve: nc -vz "
                        + migration.chooseSeeds().stream().findFirst().orElse("ADDRESS") + " 7000");
    }

    /** Before version 3, Argo CD tracks its resources by {@code app.kubernetes.io/instance}. */
    private void checkPruning(Resource manifest) {
        boolean isTracked = manifest.findAnnotation("argocd.argoproj.io/tracking-id")
                .or(() -> manifest.findLabel("argocd.argoproj.io/instance"))
                .or(() -> manifest.findLabel("app.kubernetes.io/instance"))
                .isPresent();
        if (isTracked
                && !manifest.findAnnotation("argocd.argoproj.io/sync-options")
                        .orElse("")
                        .contains("Prune=false")) {
            addWarning(
                    "pruning",
                    "By the template's labels or annotations, Argo CD may take the new K8ssandraCluster for its own, and delete it with its data while the repository lacks it.",
                    "If you use Argo CD, add the annotation argocd.argoproj.io/sync-options: Prune=false to the template.");
        }
    }

    private void checkTargetDatacenter(DatacenterSnapshot datacenter, boolean clusterExists) {
        Place place = datacenter.location().place();
        List<String> storageClasses = datacenter.storageClasses();
        datacenter
                .spec()
                .storageClass()
                .filter(name -> !storageClasses.isEmpty() && !storageClasses.contains(name))
                .ifPresent(name -> addBlocker(
                        "storage",
                        "The new side"
                                + place.context()
                                        .map(context -> " (context " + context + ")")
                                        .orElse("") + " has no storage class '" + name + "', but "
                                + String.join(", ", storageClasses) + ".",
                        "Name one of them in target.access.kubernetes.datacenters."
                                + datacenter.spec().cassandraName() + ".storageClass."));
        if (datacenter.hasVolumeClaims() && !clusterExists) {
            addBlocker(
                    "datacenter " + datacenter.spec().cassandraName(),
                    "There are volume claims of an earlier datacenter of this name in " + place
                            + ". The new nodes would start with their data, and a rollback would delete them.",
                    "Give the datacenter another name or namespace. The claims may hold another cluster's data.");
        }
        if (datacenter.resource().isPresent() && !clusterExists) {
            addBlocker(
                    "datacenter " + datacenter.spec().cassandraName(),
                    "There is already a CassandraDatacenter "
                            + datacenter.location().name() + " in " + place + ".",
                    "Choose another 'resource' or 'namespace' for it in target.access.kubernetes.datacenters.");
        }
    }

    /**
     * Reports settings in the inventory or the template for a datacenter that the plan does not create. A misspelled
     * name would otherwise go unnoticed.
     */
    private void checkDatacenterKeys() {
        List<String> planned = migration.targetDatacenters().stream()
                .map(target -> target.datacenter().name())
                .toList();
        Stream.concat(
                        migration.targetAccess().datacenters().keySet().stream(),
                        migration.template().entriesAt("spec", "cassandra", "datacenters").keySet().stream())
                .distinct()
                .filter(name -> !planned.contains(name))
                .forEach(name -> addBlocker(
                        "datacenter " + name,
                        "target.access.kubernetes or its template has settings for it, but the new datacenters are "
                                + String.join(", ", planned) + ".",
                        "Correct the name; it is case-sensitive."));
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
