package io.convoy.kubernetes.operators;

import io.convoy.base.ClusterName;
import io.convoy.base.RunId;
import io.convoy.inventory.model.Plurals;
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
public class OperatorPauses {

    private final PauseLedger ledger;

    public OperatorPauses(PauseLedger ledger) {
        this.ledger = ledger;
    }

    /**
     * The state of an operator after a call.
     *
     * @param isComplete whether the operator has reached the requested state
     * @param description the text for the step's progress or evidence
     */
    public record Standing(boolean reached, String words) {}

    /** Records the pause and scales the operator to zero. The caller repeats the call until the status is complete. */
    public Standing pause(KubernetesApi api, Operator operator, RunId run, ClusterName cluster) {
        Optional<Resource> deployment = find(api, operator);
        if (deployment.isEmpty()) {
            return new Standing(true, operator + " does not exist, so it cannot interfere");
        }
        String uid = uid(deployment.get());
        return ledger.alone(uid, () -> pauseAlone(api, operator, uid, run, cluster))
                .orElseGet(() -> new Standing(false, "Another run is scaling " + operator));
    }

    private Standing pauseAlone(KubernetesApi api, Operator operator, String uid, RunId run, ClusterName cluster) {
        Resource deployment = find(api, operator).orElse(Resource.EMPTY);
        int before =
                ledger.of(uid).stream().findFirst().map(OperatorPause::replicas).orElseGet(() -> wanted(deployment));
        ledger.keep(new OperatorPause(run, uid, cluster, operator, before));
        if (wanted(deployment) != 0) {
            scale(api, operator, 0);
        }
        int running = deployment.number("status", "replicas").orElse(0);
        return wanted(deployment) == 0 && running == 0
                ? new Standing(true, operator + " is at zero replicas; before it had " + before)
                : new Standing(false, operator + " is scaling down from " + Math.max(running, wanted(deployment)));
    }

    /**
     * Scales the operator down again if it was scaled up while a run needs it paused. Returns a description if that
     * happened.
     */
    public Optional<String> hold(KubernetesApi api, OperatorPause pause) {
        return ledger.alone(pause.deployment(), () -> holdAlone(api, pause)).flatMap(words -> words);
    }

    private Optional<String> holdAlone(KubernetesApi api, OperatorPause pause) {
        Optional<Resource> running = find(api, pause.operator())
                .filter(deployment -> uid(deployment).equals(pause.deployment()))
                .filter(deployment -> wanted(deployment) != 0);
        // The run may have ended the pause since it was listed.
        if (running.isEmpty() || !ledger.of(pause.deployment()).contains(pause)) {
            return Optional.empty();
        }
        scale(api, pause.operator(), 0);
        return Optional.of(pause.operator() + " had been scaled to " + Plurals.format(wanted(running.get()), "replica"));
    }

    /** Ends this run's pause of the operator. The last run to do so scales the operator up. */
    public Standing resume(KubernetesApi api, Operator operator, RunId run) {
        Optional<Resource> deployment = find(api, operator);
        if (deployment.isEmpty()) {
            return new Standing(true, operator + " does not exist any more");
        }
        String uid = uid(deployment.get());
        return ledger.alone(uid, () -> resumeAlone(api, operator, uid, run))
                .orElseGet(() -> new Standing(false, "Another run is scaling " + operator));
    }

    private Standing resumeAlone(KubernetesApi api, Operator operator, String uid, RunId run) {
        List<OperatorPause> pauses = ledger.of(uid);
        Optional<OperatorPause> own =
                pauses.stream().filter(pause -> pause.run().equals(run)).findFirst();
        String others = pauses.stream()
                .filter(pause -> !pause.run().equals(run))
                .map(pause -> pause.cluster().value())
                .distinct()
                .collect(Collectors.joining(", "));
        if (own.isEmpty()) {
            return new Standing(true, operator + " was not paused by this run");
        }
        if (!others.isEmpty()) {
            ledger.forget(run, uid);
            return new Standing(true, operator + " stays paused for " + others);
        }
        int before = own.get().replicas();
        if (wanted(find(api, operator).orElse(Resource.EMPTY)) < before) {
            scale(api, operator, before);
        }
        ledger.forget(run, uid);
        return new Standing(true, operator + " has " + before + " replicas again");
    }

    /** Lists the clusters for whose migrations operators are paused. */
    public List<String> clustersWithPauses() {
        return ledger.all().stream()
                .map(pause -> pause.cluster().value())
                .distinct()
                .toList();
    }

    private static Optional<Resource> find(KubernetesApi api, Operator operator) {
        return api.find(ResourceKind.DEPLOYMENT, operator.namespace(), operator.deployment());
    }

    private static void scale(KubernetesApi api, Operator operator, int replicas) {
        api.patch(
                ResourceKind.DEPLOYMENT,
                operator.namespace(),
                operator.deployment(),
                Map.of("spec", Map.of("replicas", replicas)));
    }

    /** Returns the Deployment's {@code spec.replicas}, which defaults to one. */
    static int wanted(Resource deployment) {
        return deployment.number("spec", "replicas").orElse(1);
    }

    private static String uid(Resource deployment) {
        return deployment.text("metadata", "uid").orElse(deployment.namespace() + "/" + deployment.name());
    }
}
