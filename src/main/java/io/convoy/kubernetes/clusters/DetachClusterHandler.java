package io.convoy.kubernetes.clusters;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.kubernetes.client.KubernetesClusters;
import io.convoy.kubernetes.client.PatientLook;
import io.convoy.kubernetes.client.Sides;
import io.convoy.kubernetes.model.Resource;
import io.convoy.kubernetes.model.ResourceKind;
import io.convoy.plan.model.KubernetesStep.DetachCluster;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Removes the old datacenters and their seeds from the new K8ssandraCluster, and waits until its operator has observed
 * the change.
 */
@Singleton
final class DetachClusterHandler implements StatelessHandler<DetachCluster> {

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);
    private static final String OUTSIDE = "externalDatacenters";
    private static final String SEEDS = "additionalSeeds";

    private final KubernetesClusters clusters;

    DetachClusterHandler(KubernetesClusters clusters) {
        this.clusters = clusters;
    }

    @Override
    public Class<DetachCluster> stepType() {
        return DetachCluster.class;
    }

    @Override
    public Outcome advance(DetachCluster step, StepContext context) {
        return PatientLook.patiently(() -> {
            Sides.Side side = Sides.of(context.cluster(), clusters).fresh();
            Optional<Resource> found = side.find(ResourceKind.K8SSANDRA_CLUSTER, step.name());
            if (found.isEmpty()) {
                return Outcome.giveUp("There is no K8ssandraCluster " + step.name() + " on the new side any more");
            }
            Resource cluster = found.get();
            List<String> outside = cluster.texts("spec", OUTSIDE);
            if (!outside.isEmpty() || !cluster.texts("spec", "cassandra", SEEDS).isEmpty()) {
                side.api().patch(ResourceKind.K8SSANDRA_CLUSTER, side.at().namespace(), step.name(), nothingOutside());
                return Outcome.waiting("Took " + String.join(", ", outside) + " out of " + step.name(), LOOK_AGAIN);
            }
            int wanted = cluster.number("metadata", "generation").orElse(0);
            int seen = cluster.number("status", "observedGeneration").orElse(wanted);
            return seen < wanted
                    ? Outcome.waiting(
                            "k8ssandra-operator has not seen the change of " + step.name() + " yet", LOOK_AGAIN)
                    : Outcome.done(step.name() + " names no datacenter and no seed outside of itself");
        });
    }

    private static Map<String, Object> nothingOutside() {
        Map<String, Object> cassandra = new HashMap<>();
        cassandra.put(SEEDS, null);
        Map<String, Object> spec = new HashMap<>();
        spec.put(OUTSIDE, null);
        spec.put("cassandra", cassandra);
        return Map.of("spec", spec);
    }
}
