package io.convoy.engine.k8ssandra.clusters;

import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.k8ssandra.client.ApiErrorPolicy;
import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesSide;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.engine.k8ssandra.model.DatacenterSpecBuilder;
import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KubernetesStep.DetachCluster;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Removes the old datacenters and their seeds from the new K8ssandraCluster.
 *
 * <p>The handler does not wait for {@code status.observedGeneration}, because k8ssandra-operator sets it only after it
 * has reconciled without an error. After this change, every reconciliation tries to remove the old datacenters from the
 * replication of {@code system_auth}, which Cassandra 4.1 and later refuse until the old nodes have left the ring.
 */
@Singleton
final class DetachClusterHandler implements StatelessHandler<DetachCluster> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    static final String EXTERNAL_DATACENTERS = "externalDatacenters";
    private static final String ADDITIONAL_SEEDS = "additionalSeeds";

    private final KubernetesClients kubernetesClients;

    DetachClusterHandler(KubernetesClients kubernetesClients) {
        this.kubernetesClients = kubernetesClients;
    }

    @Override
    @NeedsNoProof("The operator then withdraws only its own keyspaces. Their files stay until the nodes are deleted.")
    public Outcome advance(DetachCluster step, StepContext context) {
        return ApiErrorPolicy.runPoll(() -> {
            KubernetesSide side =
                    KubernetesSides.of(context.cluster(), kubernetesClients).target();
            Optional<Resource> existing = side.find(ResourceKind.K8SSANDRA_CLUSTER, step.name());
            if (existing.isEmpty()) {
                return Outcome.giveUp("There is no K8ssandraCluster " + step.name() + " on the new side any more");
            }
            Resource cluster = existing.get();
            List<Resource> datacenters = cluster.listAt("spec", "cassandra", "datacenters");
            // Earlier Convoy releases put an annotation into the manifest that permanently stops cass-operator from
            // creating Cassandra roles. The patch below removes that annotation too.
            List<Map<String, Object>> withUserCreation = datacenters.stream()
                    .map(DatacenterSpecBuilder::withUserCreation)
                    .toList();
            boolean skipsUsers = !withUserCreation.equals(
                    datacenters.stream().map(Resource::tree).toList());
            List<String> external = cluster.textsAt("spec", EXTERNAL_DATACENTERS);
            List<String> staying = external.stream()
                    .filter(name -> context.cluster().replacedDatacenters().stream()
                            .noneMatch(replaced -> replaced.name().equals(name)))
                    .toList();
            if (!skipsUsers
                    && external.equals(staying)
                    && cluster.textsAt("spec", "cassandra", ADDITIONAL_SEEDS).isEmpty()) {
                return new Outcome.Done(Stream.concat(
                                Stream.of(step.name()
                                        + (staying.isEmpty()
                                                ? " names no datacenter and no seed outside of itself"
                                                : " names no old datacenter or seed; " + String.join(", ", staying)
                                                        + " stays external")),
                                new K8ssandraCluster(cluster)
                                                .error()
                                                .map(error ->
                                                        "k8ssandra-operator reports an error, as it does until the old nodes have left: "
                                                                + error)
                                                .stream())
                        .toList());
            }
            Map<String, Object> cassandra = new HashMap<>();
            cassandra.put(ADDITIONAL_SEEDS, null);
            if (skipsUsers) {
                cassandra.put("datacenters", withUserCreation);
            }
            Map<String, Object> spec = new HashMap<>();
            spec.put(EXTERNAL_DATACENTERS, staying.isEmpty() ? null : staying);
            spec.put("cassandra", cassandra);
            Map<String, Object> patch = Map.of("spec", spec);
            side.api()
                    .patch(
                            ResourceKind.K8SSANDRA_CLUSTER,
                            side.location().namespace(),
                            step.name(),
                            skipsUsers ? cluster.lockVersion(patch) : patch);
            return Outcome.waiting("Took the old datacenters out of " + step.name(), POLL_INTERVAL);
        });
    }
}
