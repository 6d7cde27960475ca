package io.convoy.engine.k8ssandra.operators;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.NeedsNoProof;
import io.convoy.common.base.RunId;
import io.convoy.engine.k8ssandra.client.KubernetesApi;
import io.convoy.engine.k8ssandra.client.RbacPermission;
import io.convoy.engine.k8ssandra.model.InstalledOperator;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.migration.plan.model.KubernetesStep.Operator;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Pauses a Kubernetes operator while any run needs that, and restores its original state when the last such run ends
 * its pause. There are two ways to pause ({@link PauseMethod}): scaling the Deployment to zero, or switching
 * k8ssandra-operator to data-plane mode, in which it keeps running but reconciles no K8ssandraCluster.
 *
 * <p>Every call reads the current state first. Any Convoy instance may repeat it, even after a crash in the middle of
 * it.
 */
@Singleton
public class OperatorPauseManager {

    private final PauseLedger ledger;

    public OperatorPauseManager(PauseLedger ledger) {
        this.ledger = ledger;
    }

    /**
     * The result of a request to pause or resume a Kubernetes operator.
     *
     * @param isComplete whether the operator has reached the requested state
     * @param description the text for the step's progress or for the run's report
     */
    public record ScalingStatus(boolean isComplete, String description) {}

    /** Records the pause and applies it. The caller repeats the call until the status is complete. */
    public ScalingStatus pauseOperator(KubernetesApi api, Operator operator, RunId run, ClusterName cluster) {
        Optional<Resource> deployment = findDeployment(api, operator);
        if (deployment.isEmpty()) {
            return new ScalingStatus(true, operator + " does not exist, so it cannot interfere");
        }
        String uid = uidOf(deployment.get());
        return ledger.tryWithLock(uid, () -> pauseLocked(api, operator, uid, run, cluster))
                .orElseGet(() -> new ScalingStatus(false, "Another run is scaling " + operator));
    }

    private ScalingStatus pauseLocked(
            KubernetesApi api, Operator operator, String uid, RunId run, ClusterName cluster) {
        Resource deployment = findDeployment(api, operator).orElse(Resource.EMPTY);
        List<OperatorPause> pauses = findPausesLike(operator, uid);
        if (operator.keepsRunning() && pauses.isEmpty() && PauseMethod.isInDataPlaneMode(deployment)) {
            // The operator was in data-plane mode before any run paused it. No pause is recorded, because ending the
            // pause would wrongly switch it to control-plane mode.
            return new ScalingStatus(true, operator + " runs in data-plane mode anyway");
        }
        int originalReplicas = pauses.stream()
                .findFirst()
                .map(OperatorPause::originalReplicas)
                .orElseGet(() -> PauseMethod.desiredReplicas(deployment));
        ledger.save(new OperatorPause(run, uid, cluster, operator, originalReplicas));
        PauseMethod method = PauseMethod.of(operator);
        boolean wasPaused = method.findViolation(deployment).isEmpty();
        if (!wasPaused) {
            patchDeployment(api, operator, method.buildPausePatch(deployment));
        }
        if (!wasPaused || !method.hasTakenEffect(deployment)) {
            return new ScalingStatus(
                    false,
                    operator
                            + (operator.keepsRunning()
                                    ? " is restarting in data-plane mode"
                                    : " is scaling down from " + originalReplicas));
        }
        return new ScalingStatus(
                true,
                operator
                        + (operator.keepsRunning()
                                ? " runs in data-plane mode"
                                : " is at zero replicas; before it had " + originalReplicas));
    }

    /**
     * Returns the Deployment's recorded pauses that use the same {@link PauseMethod} as {@code operator}. Scaling to
     * zero and data-plane mode change different fields of the Deployment, so each is undone independently of the other.
     */
    private List<OperatorPause> findPausesLike(Operator operator, String uid) {
        return ledger.findPauses(uid).stream()
                .filter(pause -> pause.operator().keepsRunning() == operator.keepsRunning())
                .toList();
    }

    /**
     * Pauses the operator again if another tool has ended a pause that a run still needs. Returns a description if that
     * happened.
     */
    public Optional<String> enforcePause(KubernetesApi api, OperatorPause pause) {
        return ledger.tryWithLock(pause.deploymentUid(), () -> enforcePauseLocked(api, pause))
                .flatMap(description -> description);
    }

    private Optional<String> enforcePauseLocked(KubernetesApi api, OperatorPause pause) {
        PauseMethod method = PauseMethod.of(pause.operator());
        Optional<Resource> deployment = findDeployment(api, pause.operator())
                .filter(found -> uidOf(found).equals(pause.deploymentUid()));
        Optional<String> violation = deployment.flatMap(method::findViolation);
        // The pause is read again under the lock, because the run may have ended it since the caller loaded it.
        if (violation.isEmpty() || !ledger.findPauses(pause.deploymentUid()).contains(pause)) {
            return Optional.empty();
        }
        patchDeployment(api, pause.operator(), method.buildPausePatch(deployment.orElseThrow()));
        return Optional.of(pause.operator() + " had been " + violation.get());
    }

    /**
     * Records that this run no longer needs the Kubernetes operator paused. If no other run needs that either, restores
     * its original state.
     */
    public ScalingStatus resumeOperator(KubernetesApi api, Operator operator, RunId run) {
        Optional<Resource> deployment = findDeployment(api, operator);
        if (deployment.isEmpty()) {
            return new ScalingStatus(true, operator + " does not exist any more");
        }
        String uid = uidOf(deployment.get());
        return ledger.tryWithLock(uid, () -> resumeLocked(api, operator, uid, run))
                .orElseGet(() -> new ScalingStatus(false, "Another run is scaling " + operator));
    }

    private ScalingStatus resumeLocked(KubernetesApi api, Operator operator, String uid, RunId run) {
        List<OperatorPause> pauses = findPausesLike(operator, uid);
        Optional<OperatorPause> ownPause =
                pauses.stream().filter(pause -> pause.run().equals(run)).findFirst();
        String otherClusters = pauses.stream()
                .filter(pause -> !pause.run().equals(run))
                .map(pause -> pause.cluster().value())
                .distinct()
                .collect(Collectors.joining(", "));
        if (ownPause.isEmpty()) {
            return new ScalingStatus(true, operator + " was not paused by this run");
        }
        if (!otherClusters.isEmpty()) {
            ledger.deletePause(run, uid);
            return new ScalingStatus(true, operator + " stays paused for " + otherClusters);
        }
        int originalReplicas = ownPause.get().originalReplicas();
        findDeployment(api, operator)
                .flatMap(deployment -> PauseMethod.of(operator).buildResumePatch(deployment, originalReplicas))
                .ifPresent(patch -> patchDeployment(api, operator, patch));
        ledger.deletePause(run, uid);
        return new ScalingStatus(
                true,
                operator
                        + (operator.keepsRunning()
                                ? " is a control plane again"
                                : " has " + originalReplicas + " replicas again"));
    }

    /**
     * Lists the clusters whose migrations currently keep an operator paused. Only operators in this Kubernetes cluster
     * that run {@code software} and watch {@code namespace} count.
     */
    public List<String> listClustersThatPause(KubernetesApi api, String software, String namespace) {
        return ledger.listAllPauses().stream()
                .filter(pause -> api.isAllowed(new RbacPermission(
                        "get",
                        ResourceKind.DEPLOYMENT,
                        pause.operator().namespace(),
                        pause.operator().deployment())))
                .filter(pause -> findDeployment(api, pause.operator())
                        .filter(deployment -> uidOf(deployment).equals(pause.deploymentUid()))
                        .flatMap(deployment -> InstalledOperator.detect(deployment, Optional.empty()))
                        .filter(operator -> operator.software().equals(software) && operator.watches(namespace))
                        .isPresent())
                .map(pause -> pause.cluster().value())
                .distinct()
                .toList();
    }

    /** Returns whether the operator is paused although no run has recorded that, so that none would resume it. */
    boolean isPausedWithoutRecord(KubernetesApi api, Operator operator) {
        return findDeployment(api, operator)
                .filter(deployment ->
                        PauseMethod.of(operator).findViolation(deployment).isEmpty()
                                && findPausesLike(operator, uidOf(deployment)).isEmpty())
                .isPresent();
    }

    private static Optional<Resource> findDeployment(KubernetesApi api, Operator operator) {
        return api.find(ResourceKind.DEPLOYMENT, operator.namespace(), operator.deployment());
    }

    @NeedsNoProof("An operator's pods hold no data.")
    private static void patchDeployment(KubernetesApi api, Operator operator, Map<String, Object> patch) {
        api.patch(ResourceKind.DEPLOYMENT, operator.namespace(), operator.deployment(), patch);
    }

    private static String uidOf(Resource deployment) {
        return deployment.textAt("metadata", "uid").orElse(deployment.namespace() + "/" + deployment.name());
    }
}
