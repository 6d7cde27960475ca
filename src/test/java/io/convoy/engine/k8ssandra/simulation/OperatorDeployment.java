package io.convoy.engine.k8ssandra.simulation;

import static io.convoy.engine.k8ssandra.model.ResourceKind.DEPLOYMENT;

import io.convoy.engine.k8ssandra.model.InstalledOperator;
import io.convoy.engine.k8ssandra.model.Resource;
import java.util.Map;
import java.util.Objects;

/** The Deployment of an operator. Its pod keeps the earlier settings until the next rollout. */
final class OperatorDeployment {
    final String name;
    final Outage outage = new Outage();

    /** Whether a GitOps tool has ended a pause, and the operator has run ever since. */
    boolean wasResumedByOwner;

    private final ApiServer api;
    private final Map<String, Object> installed;
    private int generation;
    private int replicas;
    private boolean isControlPlane;

    OperatorDeployment(ApiServer api, String name, boolean isControlPlane) {
        this.api = api;
        this.name = name;
        this.installed = Manifests.buildDeployment(name, isControlPlane);
        api.apply(DEPLOYMENT, name, installed);
        rollOut();
    }

    void rollOut() {
        Resource deployment = read();
        if (generation != ApiServer.generationOf(deployment)) {
            generation = ApiServer.generationOf(deployment);
            replicas = deployment.intAt("spec", "replicas").orElseThrow();
            isControlPlane =
                    InstalledOperator.findControlPlaneSetting(deployment).orElseThrow();
            wasResumedByOwner &= !isPaused();
            api.set(
                    DEPLOYMENT,
                    name,
                    Map.of("observedGeneration", generation, "replicas", replicas, "updatedReplicas", replicas),
                    "status");
        }
    }

    void reinstall() {
        wasResumedByOwner |= isPaused();
        api.apply(DEPLOYMENT, name, installed);
    }

    /** Returns whether the specification differs from the installed one. */
    boolean isPaused() {
        return !Objects.equals(installed.get("spec"), read().tree().get("spec"));
    }

    /** Returns whether its pod is up, and so serves its webhooks. */
    boolean isRunning() {
        return replicas > 0 && outage.isOver() && api.outage.isOver();
    }

    boolean isReconciling() {
        return isRunning() && isControlPlane;
    }

    boolean hasPods() {
        return replicas > 0;
    }

    private Resource read() {
        return api.find(DEPLOYMENT, name).orElseThrow();
    }
}
