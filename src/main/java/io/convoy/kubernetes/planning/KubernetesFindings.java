package io.convoy.kubernetes.planning;

import io.convoy.inventory.model.Plurals;
import io.convoy.kubernetes.model.CassandraDatacenter;
import io.convoy.kubernetes.model.GitOps;
import io.convoy.kubernetes.model.K8ssandraCluster;
import io.convoy.kubernetes.model.K8ssandraDatacenter;
import io.convoy.kubernetes.model.OperatorFound;
import io.convoy.kubernetes.model.Resource;
import io.convoy.kubernetes.planning.KubernetesView.SideView;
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
 */
final class KubernetesFindings {

    /** The smallest datacenter in which logins work: a quorum of the three {@code system_auth} replicas. */
    private static final int FEWEST_NODES = 2;

    private static final int REPLICAS = 3;

    private final KubernetesMove move;
    private final List<Finding> findings = new ArrayList<>();

    private KubernetesFindings(KubernetesMove move) {
        this.move = move;
    }

    static List<Finding> of(KubernetesMove move) {
        KubernetesFindings all = new KubernetesFindings(move);
        move.view().ifPresent(view -> {
            all.side(view.old(), move.oldPlace() + "");
            all.side(view.fresh(), move.newPlace() + "");
            all.operators(view);
            all.oldCluster();
            all.newSide(view);
        });
        return List.copyOf(all.findings);
    }

    private void side(SideView side, String place) {
        if (!side.missing().isEmpty()) {
            blocker(
                    "permissions",
                    "For " + place + " Convoy may not: " + String.join(", ", side.missing()) + ".",
                    "Bind the role of k8s/rbac to Convoy's user there.");
        }
    }

    private void operators(KubernetesView view) {
        if (view.old().operators().isEmpty()) {
            blocker(
                    "operators",
                    "Convoy sees no operator of K8ssandra on the old side, so it cannot pause it. It would undo the"
                            + " changes of this plan.",
                    "Let Convoy list Deployments in the operators' namespace (k8s/rbac), or in all.");
        }
        if (view.fresh().operators().stream()
                .noneMatch(found -> found.software().equals(OperatorFound.K8SSANDRA) && found.replicas() > 0)) {
            blocker(
                    "operators",
                    "Convoy sees no running k8ssandra-operator on the new side.",
                    "Install k8ssandra-operator there, with cass-operator, or let Convoy list Deployments in its"
                            + " namespace.");
        }
        String keepers = view.old().operators().stream()
                .flatMap(found -> found.keeper().stream())
                .map(GitOps::toString)
                .distinct()
                .collect(Collectors.joining(" and "));
        if (!keepers.isEmpty()) {
            warning(
                    "operators",
                    keepers + " may scale the old operators up again while they are paused. They would undo changes of"
                            + " this run until Convoy pauses them anew.",
                    "Switch its automatic sync off, or have it ignore their replicas, until the run has ended.");
        }
        if (!view.old().neighbours().isEmpty()) {
            warning(
                    "operators",
                    "The old operators also look after "
                            + String.join(", ", view.old().neighbours())
                            + ". While they are paused, nobody restarts failed nodes of these clusters, and changes of"
                            + " their resources are refused.",
                    "Move clusters that share operators in one wave, one after the other, so that the time is short.");
        }
    }

    private void oldCluster() {
        Optional<K8ssandraCluster> old = move.old();
        if (old.isEmpty()) {
            blocker(
                    "cluster " + move.oldPlace(),
                    "There is no such K8ssandraCluster.",
                    "Correct access.kubernetes in the inventory.");
            return;
        }
        K8ssandraCluster cluster = old.get();
        for (String source : move.sources()) {
            if (cluster.datacenter(source).isPresent()) {
                continue;
            }
            blocker(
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
                .filter(name -> !move.sources().contains(name))
                .forEach(name -> blocker(
                        "datacenter " + name,
                        "The plan leaves it where it is, so the old K8ssandraCluster could not be deleted afterwards.",
                        "Name a datacenter in the target that replaces it, and plan again."));
        GitOps.of(cluster.resource())
                .ifPresent(keeper -> warning(
                        "cluster " + cluster.name(),
                        keeper + " creates the old K8ssandraCluster anew after this run has deleted it, and takes back"
                                + " other changes of it.",
                        "Remove it from that repository, without pruning, before the run passes its point of no"
                                + " return. Add the new one, which stands in this plan."));
        cluster.error()
                .ifPresent(error -> blocker(
                        "cluster " + cluster.name(),
                        "Its operator reports: " + error,
                        "Solve that first: paused, the operator will not."));
        cluster.datacenters().forEach(this::datacenter);
        move.datacenters().forEach(this::ready);
        carried(cluster);
    }

    private void datacenter(K8ssandraDatacenter datacenter) {
        String subject = "datacenter " + datacenter.cassandraName();
        datacenter
                .context()
                .ifPresent(context -> blocker(
                        subject,
                        "It is on another Kubernetes cluster, context '" + context + "' of its operator.",
                        "Convoy does not reach datacenters of several Kubernetes clusters in one plan yet."));
        if (datacenter.isStopped()) {
            blocker(subject, "It is stopped.", "Start it, or remove it from the K8ssandraCluster.");
        }
        if (datacenter.size() < FEWEST_NODES) {
            blocker(
                    subject,
                    "It has " + Plurals.format(datacenter.size(), "node") + ". The new operator sets three replicas of"
                            + " system_auth for it whatever its size, and a login needs two of them.",
                    "Scale it to " + REPLICAS + " nodes, and plan again.");
        } else if (datacenter.size() < REPLICAS) {
            warning(
                    subject,
                    "It has " + Plurals.format(datacenter.size(), "node")
                            + ". The new operator sets three replicas of system_auth for it whatever its size, so that"
                            + " nobody can log in there while a node is down.",
                    "Scale it to " + REPLICAS + " nodes, or accept this by approving the plan.");
        }
        if (datacenter.own().has("perNodeConfigMapRef")) {
            warning(
                    subject,
                    "Its nodes have settings of their own (perNodeConfigMapRef), such as initial_token. The new nodes"
                            + " do not get them.",
                    "Name a ConfigMap for the new nodes in the template of target.access.kubernetes, if they need"
                            + " one.");
        }
    }

    private void ready(CassandraDatacenter datacenter) {
        datacenter
                .missing()
                .ifPresent(why -> blocker(
                        "datacenter " + datacenter.cassandraName(),
                        "It is not ready: " + why + ".",
                        "Wait until its operator is done, or correct what holds it up."));
        if (datacenter.nodes().isEmpty()) {
            blocker(
                    "datacenter " + datacenter.cassandraName(),
                    "cass-operator names no address of its nodes.",
                    "Check status.nodeStatuses of the CassandraDatacenter.");
        }
    }

    /**
     * Checks the features that are copied to the new cluster (Medusa, Reaper, Stargate, inline secrets) and reports
     * their limitations.
     */
    private void carried(K8ssandraCluster cluster) {
        Resource spec = cluster.resource().at("spec");
        if (cluster.hasMedusa()) {
            warning(
                    "backups",
                    "Medusa comes along. Backups of " + String.join(" and ", move.sources())
                            + " cannot be restored under another datacenter" + " name.",
                    "Keep the old ones until this run has made its backup on the new side, at its end. To restore"
                            + " one later, create a datacenter with the old datacenterName.");
        }
        if (spec.has("reaper")) {
            warning(
                    "repairs",
                    "Reaper comes along with its schedules, if it keeps them in Cassandra. The new one may begin a"
                            + " repair while data is copied.",
                    "Name the old one in access.reaper and the new one in target.access.reaper: Convoy then pauses the"
                            + " schedules, and resumes them on the new side.");
        }
        spec.text("reaper", "keyspace")
                .filter(name -> !name.equals("reaper_db"))
                .ifPresent(
                        name -> blocker(
                                "repairs",
                                "Reaper keeps its data in " + name
                                        + ". The new operator would change the replicas of that keyspace,"
                                        + " which Convoy plans for only in reaper_db.",
                                "Take spec.reaper out for the move, and put it back on the new side; its keyspace moves along."));
        if (spec.has("stargate")
                || cluster.datacenters().stream().anyMatch(each -> each.own().has("stargate"))) {
            warning(
                    "stargate",
                    "The cluster has Stargate, which K8ssandra no longer develops. It comes along as it is.",
                    "Move its clients to a CQL driver, or accept this by approving the plan.");
        }
        List<String> plain = PlainSecrets.in(spec);
        if (!plain.isEmpty()) {
            blocker(
                    "secrets",
                    "The K8ssandraCluster has secrets in plain text: " + String.join(", ", plain)
                            + ". They would stand in this plan.",
                    "Move them to Kubernetes secrets, or leave them out with the template of target.access.kubernetes"
                            + " and set them yourself.");
        }
    }

    private void newSide(KubernetesView view) {
        view.fresh()
                .cluster()
                .ifPresent(there -> blocker(
                        "cluster " + move.newPlace(),
                        "There is already a K8ssandraCluster of this name.",
                        "Roll back the run that created it, delete it, or choose another name in"
                                + " target.access.kubernetes."));
        move.manifest().ifPresent(manifest -> {
            storage(view, manifest);
            findings.addAll(RingFindings.of(move, move.old().orElseThrow(), new K8ssandraCluster(manifest)));
            if (move.newPlace().hasSameNamespaceAndContext(move.oldPlace())) {
                blocker(
                        "cluster " + move.newPlace(),
                        "Old and new cluster are in the same namespace of the same Kubernetes cluster, and share their"
                                + " operators.",
                        "Name another context or namespace in target.access.kubernetes.");
            }
        });
        if (move.newPlace().standardRebuild()) {
            warning(
                    "rebuild",
                    "A standard rebuild reads each range from one replica, and can miss rows that only a quorum has."
                            + " The comparison then stops the run. The new nodes get -Dcassandra.reset_bootstrap_progress=false,"
                            + " so that a failed rebuild can go on; remove it after the move.",
                    "Repair the cluster before, or remove 'rebuild: standard' from target.access.kubernetes.");
        }
        note(
                "network",
                "Convoy cannot see whether the new pods reach the old ones on the storage port (7000, or 7001 with"
                        + " encryption), and the other way round.",
                "Try it from a pod of the new side before you approve: nc -vz "
                        + move.seeds().stream().findFirst().orElse("ADDRESS") + " 7000");
    }

    private void storage(KubernetesView view, Resource manifest) {
        Resource cassandra = manifest.at("spec", "cassandra");
        cassandra.list("datacenters").stream()
                .flatMap(datacenter -> new K8ssandraDatacenter(datacenter, cassandra, "").storageClass().stream())
                .distinct()
                .filter(name -> !view.storageClasses().isEmpty()
                        && !view.storageClasses().contains(name))
                .forEach(name -> blocker(
                        "storage",
                        "The new side has no storage class '" + name + "', but "
                                + String.join(
                                        ", ",
                                        view.storageClasses().stream().sorted().toList()) + ".",
                        "Name one of them in a template: target.access.kubernetes.template with"
                                + " spec.cassandra.storageConfig.cassandraDataVolumeClaimSpec.storageClassName."));
    }

    private void blocker(String subject, String message, String remedy) {
        findings.add(new Finding(Severity.BLOCKER, subject, message, remedy));
    }

    private void warning(String subject, String message, String remedy) {
        findings.add(new Finding(Severity.WARNING, subject, message, remedy));
    }

    private void note(String subject, String message, String remedy) {
        findings.add(new Finding(Severity.NOTE, subject, message, remedy));
    }

    /** Joins all blocking findings into one text, which is empty if there are none. */
    static String blockers(List<Finding> findings) {
        return String.join(
                " ",
                findings.stream()
                        .filter(finding -> finding.severity() == Severity.BLOCKER)
                        .flatMap(finding ->
                                Stream.of(finding.subject() + ": " + finding.message() + " " + finding.remedy()))
                        .toList());
    }
}
