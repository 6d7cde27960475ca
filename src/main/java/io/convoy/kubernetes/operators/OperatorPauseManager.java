package io.convoy.kubernetes.operators;

import io.convoy.base.ClusterName;
import io.convoy.base.Plurals;
import io.convoy.base.RunId;
import io.convoy.kubernetes.client.KubernetesApi;
import io.convoy.kubernetes.model.Resource;
import io.convoy.kubernetes.model.ResourceKind;
import io.convoy.plan.model.KubernetesStep.Operator;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Scales Kubernetes operators to zero while any run needs them paused, and restores the replica count that they had
 * before the first of these runs.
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
     * The result of a request to scale a Kubernetes operator down or up.
     *
     * @param isComplete whether the operator has reached the requested state
     * @param description the text for the step's progress or for the run's report
     */
    public record ScalingStatus(boolean isComplete, String description) {}

    /** Records the pause and scales the operator to zero. The caller repeats the call until the status is complete. */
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
        int originalReplicas = ledger.findPauses(uid).stream()
                .findFirst()
                .map(OperatorPause::originalReplicas)
                .orElseGet(() -> desiredReplicas(deployment));
        ledger.save(new OperatorPause(run, uid, cluster, operator, originalReplicas));
        if (desiredReplicas(deployment) != 0) {
            scaleDeployment(api, operator, 0);
        }
        int runningReplicas = deployment.intAt("status", "replicas").orElse(0);
        return desiredReplicas(deployment) == 0 && runningReplicas == 0
                ? new ScalingStatus(true, operator + " is at zero replicas; before it had " + originalReplicas)
                : new ScalingStatus(
                        false,
                        operator + " is scaling down from " + Math.max(runningReplicas, desiredReplicas(deployment)));
    }

    /**
     * Scales the operator down again if it was scaled up while a run needs it paused. Returns a description if that
     * happened.
     */
    public Optional<String> enforcePause(KubernetesApi api, OperatorPause pause) {
        return ledger.tryWithLock(pause.deploymentUid(), () -> enforcePauseLocked(api, pause))
                .flatMap(description -> description);
    }

    private Optional<String> enforcePauseLocked(KubernetesApi api, OperatorPause pause) {
        Optional<Resource> scaledUpDeployment = findDeployment(api, pause.operator())
                .filter(deployment -> uidOf(deployment).equals(pause.deploymentUid()))
                .filter(deployment -> desiredReplicas(deployment) != 0);
        // The pause is read again under the lock, because the run may have ended it since the caller loaded it.
        if (scaledUpDeployment.isEmpty()
                || !ledger.findPauses(pause.deploymentUid()).contains(pause)) {
            return Optional.empty();
        }
        scaleDeployment(api, pause.operator(), 0);
        return Optional.of(pause.operator() + " had been scaled to "
                + Plurals.format(desiredReplicas(scaledUpDeployment.get()), "replica"));
    }

    /**
     * Records that this run no longer needs the Kubernetes operator scaled to zero. If no other run needs that either,
     * restores its original replica count.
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
        List<OperatorPause> pauses = ledger.findPauses(uid);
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
        if (desiredReplicas(findDeployment(api, operator).orElse(Resource.EMPTY)) < originalReplicas) {
            scaleDeployment(api, operator, originalReplicas);
        }
        ledger.deletePause(run, uid);
        return new ScalingStatus(true, operator + " has " + originalReplicas + " replicas again");
    }

    /** Lists the clusters whose migration has paused a Kubernetes operator. */
    public List<String> clustersWithPauses() {
        return ledger.listAllPauses().stream()
                .map(pause -> pause.cluster().value())
                .distinct()
                .toList();
    }

    private static Optional<Resource> findDeployment(KubernetesApi api, Operator operator) {
        return api.find(ResourceKind.DEPLOYMENT, operator.namespace(), operator.deployment());
    }

    private static void scaleDeployment(KubernetesApi api, Operator operator, int replicas) {
        api.patch(
                ResourceKind.DEPLOYMENT,
                operator.namespace(),
                operator.deployment(),
                Map.of("spec", Map.of("replicas", replicas)));
    }

    /** Returns the Deployment's {@code spec.replicas}, which defaults to one. */
    static int desiredReplicas(Resource deployment) {
        return deployment.intAt("spec", "replicas").orElse(1);
    }

    private static String uidOf(Resource deployment) {
        return deployment.textAt("metadata", "uid").orElse(deployment.namespace() + "/" + deployment.name());
    }
}
