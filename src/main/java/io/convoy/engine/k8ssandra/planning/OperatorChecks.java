package io.convoy.engine.k8ssandra.planning;

import io.convoy.engine.k8ssandra.model.InstalledOperator;
import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.planning.KubernetesSnapshot.DatacenterSnapshot;
import io.convoy.engine.k8ssandra.planning.KubernetesSnapshot.SideSnapshot;
import io.convoy.inventory.model.Provisioning;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import io.convoy.migration.plan.model.KubernetesStep.Place;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks that the migration's source and target have the Kubernetes operators that the plan needs, and warns about the
 * side effects of pausing the source's operators. This class performs no I/O.
 */
final class OperatorChecks {

    private static final String SUBJECT = "operators";
    private static final String LIST_DEPLOYMENTS = "let Convoy list Deployments in the operators' namespace (k8s/rbac)";

    private final KubernetesMigration migration;
    private final SideSnapshot source;
    private final SideSnapshot target;
    private final Set<Finding> findings = new LinkedHashSet<>();

    private OperatorChecks(KubernetesMigration migration, KubernetesSnapshot snapshot) {
        this.migration = migration;
        this.source = snapshot.source();
        this.target = snapshot.target();
    }

    static List<Finding> findProblems(KubernetesMigration migration, KubernetesSnapshot snapshot) {
        OperatorChecks checks = new OperatorChecks(migration, snapshot);
        checks.checkControlPlanes();
        snapshot.source().datacenters().forEach(checks::checkOldDataPlane);
        snapshot.target().datacenters().forEach(checks::checkNewDataPlane);
        checks.checkEffectsOfPause();
        return List.copyOf(checks.findings);
    }

    private void checkControlPlanes() {
        if (source.operators().isEmpty()
                && source.cluster().filter(K8ssandraCluster::existsAsResource).isPresent()) {
            add(
                    Severity.BLOCKER,
                    "Convoy sees no k8ssandra-operator that watches the old namespace, so it cannot pause it. It would undo the changes of this plan.",
                    "Check its WATCH_NAMESPACE, and " + LIST_DEPLOYMENTS + ".");
        }
        if (target.operators().stream().noneMatch(InstalledOperator::isRunning)) {
            add(
                    Severity.BLOCKER,
                    "Convoy sees no running k8ssandra-operator on the new side that is a control plane and watches the namespace "
                            + migration.targetAccess().namespace() + ".",
                    "Install one, check its K8SSANDRA_CONTROL_PLANE and WATCH_NAMESPACE, and " + LIST_DEPLOYMENTS
                            + ".");
        }
        source.operators().stream()
                .filter(operator -> target.operators().stream().anyMatch(operator::isSameDeployment))
                .forEach(
                        operator -> add(
                                Severity.BLOCKER,
                                operator.operator()
                                        + " manages both the old and the new namespace. It must be paused for the old cluster, and run for the new one.",
                                "Move to another control plane, or give each namespace its own operator with WATCH_NAMESPACE."));
    }

    private void checkOldDataPlane(DatacenterSnapshot datacenter) {
        if (datacenter.cassOperators().isEmpty()) {
            add(
                    Severity.BLOCKER,
                    "Convoy sees no cass-operator that watches the old "
                            + datacenter.location().place() + ", so it cannot pause it while the nodes leave.",
                    "Check its WATCH_NAMESPACE, and " + LIST_DEPLOYMENTS + ".");
        }
        if (!datacenter.canKeepVolumes()) {
            boolean mustKeep =
                    Provisioning.of(migration.cluster()).keepOldData().isPresent();
            findings.add(
                    new Finding(
                            mustKeep ? Severity.BLOCKER : Severity.WARNING,
                            "datacenter " + datacenter.spec().cassandraName(),
                            "Convoy cannot protect its volumes: cass-operator before 1.25 deletes the claims with the resource, whatever its annotations say.",
                            (mustKeep ? "Remove target.keepOldData. " : "")
                                    + "Set persistentVolumeReclaimPolicy: Retain on their PersistentVolumes, and delete these yourself after the move. Or upgrade the operator."));
        }
    }

    private void checkNewDataPlane(DatacenterSnapshot datacenter) {
        Place place = datacenter.location().place();
        if (datacenter.cassOperators().stream().noneMatch(InstalledOperator::isRunning)) {
            add(
                    Severity.BLOCKER,
                    "Convoy sees no running cass-operator that watches the new " + place + ".",
                    "Install one, check its WATCH_NAMESPACE, and " + LIST_DEPLOYMENTS + ".");
        }
        source.datacenters().stream()
                .filter(old -> old.location().place().namespace().equals(place.namespace()))
                .filter(old -> old.cassOperators().stream().anyMatch(operator -> datacenter.cassOperators().stream()
                        .anyMatch(operator::isSameDeployment)))
                .forEach(
                        old -> findings.add(
                                new Finding(
                                        Severity.BLOCKER,
                                        "datacenter " + datacenter.spec().cassandraName(),
                                        "It would run in the same Kubernetes cluster and namespace as "
                                                + old.spec().cassandraName()
                                                + ", and share the services and secrets that are deleted with the old cluster.",
                                        "Correct target.access.kubernetes.contexts, or give it another namespace in target.access.kubernetes.datacenters.")));
    }

    private void checkEffectsOfPause() {

        if (!source.otherClusters().isEmpty()) {
            add(
                    Severity.WARNING,
                    "The old operators also look after "
                            + source.otherClusters().stream()
                                    .map(other -> other.resource().namespace() + "/" + other.name())
                                    .collect(Collectors.joining(", "))
                            + ". While k8ssandra-operator is paused, changes of these K8ssandraClusters are refused. While cass-operator is paused for the decommissions, their restarted pods do not start Cassandra. It runs again whenever the run is held or waits for a person.",
                    "Move clusters that share operators in one wave, so that the time is short.");
        }
        source.listOperatorsToPause().stream()
                .filter(operator -> source.hostsDatacenters() && !operator.keepsRunning())
                .forEach(
                        operator -> add(
                                Severity.WARNING,
                                operator
                                        + " is scaled to zero, because its Deployment has no literal value for K8SSANDRA_CONTROL_PLANE. Without its pod webhook, a lost pod of that Kubernetes cluster cannot be replaced during the move.",
                                "Set the variable to \"true\" in the Deployment and plan again: Convoy then only switches it to data-plane mode."));
    }

    private void add(Severity severity, String message, String remedy) {
        findings.add(new Finding(severity, SUBJECT, message, remedy));
    }
}
