package io.convoy.engine.k8ssandra.planning;

import io.convoy.common.base.Plurals;
import io.convoy.engine.k8ssandra.model.InstalledOperator;
import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.SecretMask;
import io.convoy.engine.k8ssandra.planning.KubernetesSnapshot.DatacenterSnapshot;
import io.convoy.inventory.model.Provisioning;
import io.convoy.migration.plan.model.KubernetesStep.ApplyCluster;
import io.convoy.migration.plan.model.KubernetesStep.CheckKubernetes;
import io.convoy.migration.plan.model.KubernetesStep.ClearCluster;
import io.convoy.migration.plan.model.KubernetesStep.DatacenterLocation;
import io.convoy.migration.plan.model.KubernetesStep.DeleteCluster;
import io.convoy.migration.plan.model.KubernetesStep.DetachCluster;
import io.convoy.migration.plan.model.KubernetesStep.KeepVolumes;
import io.convoy.migration.plan.model.KubernetesStep.Operator;
import io.convoy.migration.plan.model.KubernetesStep.PauseOperators;
import io.convoy.migration.plan.model.KubernetesStep.ResumeOperators;
import io.convoy.migration.plan.model.KubernetesStep.RetireCluster;
import io.convoy.migration.plan.model.PlatformPhases;
import io.convoy.migration.plan.model.StepDraft;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Builds the Kubernetes steps of a K8ssandra migration plan, without I/O. Three constraints determine their order:
 *
 * <ol>
 * <li>The old control plane's k8ssandra-operator is paused before any change that it would revert, and each old
 * cass-operator only before its datacenter's first decommission. They resume after a complete rollback, or once the old
 * cluster is marked for deletion.
 * <li>The new K8ssandraCluster joins the same ring. Its operator never rebuilds the first datacenter of a
 * K8ssandraCluster, so Convoy does that.
 * <li>The source datacenters are removed from the new K8ssandraCluster's {@code externalDatacenters} before they are
 * removed from the keyspaces' replication. Otherwise the new operator would restore their replicas.
 * </ol>
 */
final class KubernetesPhases {

    private static final String SAFETY = "safety";
    static final String PROVISION = "provision";
    private static final String RETIREMENT = "retirement";
    private static final String AFTER_POINT_OF_NO_RETURN = "This step comes after the point of no return.";

    static final Duration SHORT_STEP_DURATION = Duration.ofSeconds(10);
    private static final Duration DURATION_PER_POD = Duration.ofMinutes(3);

    private final KubernetesMigration migration;

    private KubernetesPhases(KubernetesMigration migration) {
        this.migration = migration;
    }

    static PlatformPhases of(KubernetesMigration migration) {
        KubernetesPhases phases = new KubernetesPhases(migration);
        return new PlatformPhases(
                KubernetesMigration.STRATEGY,
                phases.summarize()
                        + migration
                                .manifest()
                                .map(manifest -> " " + new K8ssandraCluster(manifest).describeServices())
                                .orElse(""),
                KubernetesFindings.of(migration),
                KubernetesFacts.of(migration),
                migration.knownDatacenters(),
                phases.preparationSteps(),
                phases.provisioningSteps(),
                migration
                        .manifest()
                        .map(K8ssandraCluster::new)
                        .filter(K8ssandraCluster::isAuthenticationEnabled)
                        .isPresent(),
                List.of(phases.detachStep()),
                phases.cassOperatorPauses(),
                migration.isFromMachines() ? List.of() : phases.retirementSteps(),
                AftercareSteps.of(migration),
                migration.targetAccess().standardRebuild()
                        ? Optional.of(new StandardRebuild(migration))
                        : Optional.empty());
    }

    private String summarize() {
        if (migration.isFromMachines()) {
            return "The cluster moves from machines to " + migration.targetAccess()
                    + " on Kubernetes. The old nodes' settings serve as the old spec, from which the new one is derived. The provisioner retires the machines.";
        }
        return "The cluster moves from " + migration.sourceAccess() + " to " + migration.targetAccess()
                + " on Kubernetes. "
                + (controlPlaneOperators().isEmpty() ? "" : "While it does, the old k8ssandra-operator is paused. ")
                + "The old cass-operator keeps replacing lost pods until the old nodes leave.";
    }

    private List<Operator> controlPlaneOperators() {
        return migration
                .snapshot()
                .map(snapshot -> snapshot.source().listOperatorsToPause())
                .orElse(List.of());
    }

    /**
     * Maps each old datacenter's name to the step that pauses its cass-operators. A datacenter has no entry if the
     * steps of earlier datacenters already pause all of them.
     */
    private Map<String, List<StepDraft>> cassOperatorPauses() {
        Map<String, List<StepDraft>> steps = new HashMap<>();
        Set<Operator> paused = new HashSet<>();
        for (String name : migration.sourceDatacenterNames()) {
            List<Operator> operators = listCassOperators(migration.sourceDatacenters().stream()
                    .filter(datacenter -> datacenter.spec().cassandraName().equals(name)));
            if (paused.addAll(operators)) {
                steps.put(
                        name,
                        List.of(StepDraft.of(
                                        RETIREMENT,
                                        "pause-cass-operator-" + name,
                                        "Pause the cass-operator of " + name,
                                        new PauseOperators(operators),
                                        SHORT_STEP_DURATION.multipliedBy(3))
                                .withReason(
                                        "It would delete the pod of a node that has left the ring, and try to start the node again.")
                                .notUndone(AFTER_POINT_OF_NO_RETURN)));
            }
        }
        return steps;
    }

    private static List<Operator> listCassOperators(Stream<DatacenterSnapshot> datacenters) {
        return datacenters
                .flatMap(datacenter -> datacenter.cassOperators().stream())
                .map(InstalledOperator::operator)
                .distinct()
                .toList();
    }

    private List<StepDraft> preparationSteps() {
        List<StepDraft> steps = new ArrayList<>();
        steps.add(StepDraft.of(
                        "preflight",
                        "check-kubernetes",
                        migration.isFromMachines()
                                ? "Check the new Kubernetes cluster"
                                : "Check both Kubernetes clusters",
                        new CheckKubernetes(migration.isFromMachines() ? Optional.of(true) : Optional.empty()),
                        SHORT_STEP_DURATION)
                .withReason("A permission, an operator or a storage class that is missing would stop the run halfway.")
                .notUndone("This step changes nothing."));
        List<Operator> operators = controlPlaneOperators();
        if (!operators.isEmpty()) {
            steps.add(StepDraft.of(
                            SAFETY,
                            "pause-operators",
                            "Pause the old k8ssandra-operator",
                            new PauseOperators(operators),
                            SHORT_STEP_DURATION.multipliedBy(3))
                    .withReason(
                            "The old operator knows only its own datacenters, and takes every other one out of system_auth."
                                    + "  No role could log in to the new nodes.")
                    .undoneBy(
                            new ResumeOperators(operators),
                            "It runs as before; by then nothing is left that it would change."));
        }
        // The step that protects the volumes sets an annotation on each CassandraDatacenter. It must follow the pause,
        // because k8ssandra-operator drops annotations that it did not set when it updates a datacenter.
        List<DatacenterLocation> unprotected = migration.sourceDatacenters().stream()
                .filter(datacenter -> datacenter.canKeepVolumes() && !datacenter.keepsVolumes())
                .map(DatacenterSnapshot::location)
                .toList();
        if (!unprotected.isEmpty()) {
            KeepVolumes keepVolumes = KeepVolumes.of(unprotected, true);
            steps.add(StepDraft.of(
                            SAFETY,
                            "keep-volumes",
                            "Protect the volumes of " + String.join(", ", keepVolumes.datacenters()),
                            keepVolumes,
                            SHORT_STEP_DURATION)
                    .withReason(
                            "By default the data goes with the resource: one 'kubectl delete' by mistake, and the way"
                                    + " back is lost.")
                    .undoneBy(KeepVolumes.of(unprotected, false), "The annotation is removed again."));
        }
        return steps;
    }

    private List<StepDraft> provisioningSteps() {
        String name = migration.targetAccess().cluster();
        int nodeCount = migration.targetDatacenters().stream()
                .mapToInt(target -> target.datacenter().nodeCount())
                .sum();
        List<DatacenterLocation> locations = migration.snapshot().stream()
                .flatMap(snapshot -> snapshot.target().datacenters().stream())
                .map(DatacenterSnapshot::location)
                .toList();
        List<StepDraft> steps = new ArrayList<>(PrerequisiteSteps.of(migration));
        steps.add(StepDraft.of(
                        PROVISION,
                        "apply-" + name,
                        "Create the K8ssandraCluster " + name + " with " + Plurals.format(nodeCount, "node"),
                        new ApplyCluster(
                                migration
                                        .manifest()
                                        .map(SecretMask::mask)
                                        .map(Resource::tree)
                                        .orElse(java.util.Map.of()),
                                migration.manifestChanges()),
                        DURATION_PER_POD.multipliedBy(nodeCount))
                .withReason("Its nodes find the old ones by additionalSeeds and join their ring. It names the old"
                        + " datacenters in externalDatacenters, so that its operator leaves them their replicas"
                        + " of system_auth. The operator fills no datacenter that is the first of its cluster;"
                        + " Convoy does that later.")
                .undoneBy(
                        new DeleteCluster(name, Optional.of(locations)),
                        "Its operator stops the nodes and deletes their volumes. A later attempt begins" + " empty."));
        return steps;
    }

    private StepDraft detachStep() {
        String name = migration.targetAccess().cluster();
        return StepDraft.of(
                        RETIREMENT,
                        "detach-" + name,
                        "Remove the old datacenters from " + name,
                        new DetachCluster(name),
                        SHORT_STEP_DURATION)
                .withReason("As long as externalDatacenters names "
                        + String.join(" and ", migration.sourceDatacenterNames())
                        + ", the new operator gives "
                        + (migration.sourceDatacenterNames().size() == 1 ? "it" : "them") + " back "
                        + (migration.sourceDatacenterNames().size() == 1 ? "its" : "their")
                        + " replicas of system_auth after every change.")
                .notUndone(AFTER_POINT_OF_NO_RETURN);
    }

    private List<StepDraft> retirementSteps() {
        String name = migration.sourceAccess().cluster();
        List<DatacenterLocation> locations = migration.sourceDatacenters().stream()
                .map(DatacenterSnapshot::location)
                .toList();
        List<String> datacenters = migration.sourceDatacenters().stream()
                .filter(datacenter -> !datacenter.keepsVolumes())
                .map(datacenter -> datacenter.location().name())
                .toList();
        List<Operator> operators = Stream.concat(
                        controlPlaneOperators().stream(),
                        listCassOperators(migration.sourceDatacenters().stream()).stream())
                .toList();
        String version = migration.sourceCluster().stream()
                .flatMap(source -> source.datacenters().stream())
                .flatMap(datacenter -> datacenter.version().stream())
                .findFirst()
                .orElse(migration.cluster().version());
        Optional<Duration> keepData = Provisioning.of(migration.cluster()).keepOldData();
        List<StepDraft> steps = new ArrayList<>();
        if (keepData.isPresent()) {
            steps.add(StepDraft.of(
                            RETIREMENT,
                            "keep-old-volumes",
                            "Protect the volumes of " + name + " again",
                            KeepVolumes.of(locations, true),
                            SHORT_STEP_DURATION)
                    .withReason(
                            "If the annotation was removed during the move, the next step would delete the data that is to be kept.")
                    .notUndone(AFTER_POINT_OF_NO_RETURN));
        }
        Collections.addAll(
                steps,
                StepDraft.of(
                                RETIREMENT,
                                "retire-" + name,
                                "Mark the old cluster " + name + " for deletion",
                                new RetireCluster(
                                        name, version, migration.sourceNodesByDatacenter(), Optional.of(locations)),
                                SHORT_STEP_DURATION)
                        .withReason(
                                "Its operators are still paused, so the deletion waits for them. When they run again,"
                                        + " it is the first thing that they see; otherwise they would start the nodes"
                                        + " anew, with outdated rows.")
                        .notUndone(AFTER_POINT_OF_NO_RETURN),
                StepDraft.of(
                                RETIREMENT,
                                "resume-operators",
                                "Let the operators of the old side run again",
                                new ResumeOperators(operators),
                                SHORT_STEP_DURATION.multipliedBy(3))
                        .withReason("Only they can remove what they have made: a deletion waits for their finalizers.")
                        .notUndone(AFTER_POINT_OF_NO_RETURN),
                StepDraft.of(
                                RETIREMENT,
                                "clear-" + name,
                                (keepData.isPresent()
                                                ? "Wait until only the volumes are left of "
                                                : "Wait until nothing is left of ")
                                        + name,
                                new ClearCluster(name, datacenters, Optional.of(locations), keepData),
                                DURATION_PER_POD)
                        .withReason(
                                keepData.isPresent()
                                        ? "Without their resources, the old nodes cannot start again."
                                        : "The data of the old volumes is outdated now, and costs money.")
                        .notUndone(AFTER_POINT_OF_NO_RETURN)
                        .withTimeLimit(Duration.ofDays(7)));
        return steps;
    }
}
