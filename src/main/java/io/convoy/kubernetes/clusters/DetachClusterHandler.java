package io.convoy.kubernetes.clusters;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.kubernetes.client.ApiErrorPolicy;
import io.convoy.kubernetes.client.KubernetesClients;
import io.convoy.kubernetes.client.KubernetesSides;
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

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final String EXTERNAL_DATACENTERS = "externalDatacenters";
    private static final String ADDITIONAL_SEEDS = "additionalSeeds";

    private final KubernetesClients kubernetesClients;

    DetachClusterHandler(KubernetesClients kubernetesClients) {
        this.kubernetesClients = kubernetesClients;
    }

    @Override
    public Class<DetachCluster> stepType() {
        return DetachCluster.class;
    }

    @Override
    public Outcome advance(DetachCluster step, StepContext context) {
        return ApiErrorPolicy.runPoll(() -> {
            KubernetesSides.KubernetesSide side =
                    KubernetesSides.of(context.cluster(), kubernetesClients).target();
            Optional<Resource> existing = side.find(ResourceKind.K8SSANDRA_CLUSTER, step.name());
            if (existing.isEmpty()) {
                return Outcome.giveUp("There is no K8ssandraCluster " + step.name() + " on the new side any more");
            }
            Resource cluster = existing.get();
            List<String> externalDatacenters = cluster.textsAt("spec", EXTERNAL_DATACENTERS);
            if (!externalDatacenters.isEmpty()
                    || !cluster.textsAt("spec", "cassandra", ADDITIONAL_SEEDS).isEmpty()) {
                side.api()
                        .patch(
                                ResourceKind.K8SSANDRA_CLUSTER,
                                side.location().namespace(),
                                step.name(),
                                buildDetachPatch());
                return Outcome.waiting(
                        "Took " + String.join(", ", externalDatacenters) + " out of " + step.name(), POLL_INTERVAL);
            }
            int generation = cluster.intAt("metadata", "generation").orElse(0);
            int observedGeneration =
                    cluster.intAt("status", "observedGeneration").orElse(generation);
            return observedGeneration < generation
                    ? Outcome.waiting(
                            "k8ssandra-operator has not seen the change of " + step.name() + " yet", POLL_INTERVAL)
                    : Outcome.done(step.name() + " names no datacenter and no seed outside of itself");
        });
    }

    private static Map<String, Object> buildDetachPatch() {
        Map<String, Object> cassandra = new HashMap<>();
        cassandra.put(ADDITIONAL_SEEDS, null);
        Map<String, Object> spec = new HashMap<>();
        spec.put(EXTERNAL_DATACENTERS, null);
        spec.put("cassandra", cassandra);
        return Map.of("spec", spec);
    }
}
