package io.convoy.engine.k8ssandra.aftercare;

import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.convoy.common.base.Deletable;
import io.convoy.common.base.Json;
import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesSide;
import io.convoy.engine.k8ssandra.model.ClusterManifestBuilder;
import io.convoy.engine.k8ssandra.model.FieldManagers;
import io.convoy.engine.k8ssandra.model.PlainTextSecretFinder;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.inventory.model.Access;
import io.convoy.migration.aftercare.AftercareCheck;
import io.convoy.migration.aftercare.CheckResult;
import io.convoy.migration.aftercare.ItemContext;
import io.convoy.migration.aftercare.ItemDefinition;
import io.convoy.migration.aftercare.MovedCluster;
import io.convoy.migration.plan.model.KubernetesStep;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The aftercare item that exports the final K8ssandraCluster as its evidence, until Helm or a GitOps tool applies it. */
@Singleton
final class HandoverCheck implements AftercareCheck {

    static final String ITEM = "handover";

    private static final Duration DUE_AFTER = Duration.ofDays(14);
    private static final Optional<Duration> INTERVAL = Optional.of(Duration.ofHours(1));
    private static final YAMLMapper YAML =
            YAMLMapper.builder().disable(YAMLGenerator.Feature.SPLIT_LINES).build();

    private final KubernetesClients kubernetesClients;

    HandoverCheck(KubernetesClients kubernetesClients) {
        this.kubernetesClients = kubernetesClients;
    }

    @Override
    public String name() {
        return ITEM;
    }

    @Override
    public List<ItemDefinition> defineItems(MovedCluster cluster) {
        return cluster.listSteps(KubernetesStep.HandOverCluster.class)
                .map(step -> new ItemDefinition(
                        ITEM,
                        "Handover of the K8ssandraCluster to Helm or a GitOps tool",
                        "The evidence is the final resource " + step.name()
                                + " as YAML. Put it into your chart or repository, and apply it. Do not use the plan's manifest, which names the old nodes. Convoy sees only a server-side apply; otherwise confirm this item.",
                        DUE_AFTER,
                        ItemDefinition.Start.AUTOMATIC))
                .toList();
    }

    @Override
    public CheckResult poll(ItemContext context) {
        return context.cluster()
                .after()
                .access()
                .flatMap(Access::kubernetes)
                .flatMap(access -> new KubernetesSide(Deletable.Side.TARGET, access, kubernetesClients).findCluster())
                .map(cluster -> export(cluster.resource()))
                .orElseGet(() -> new CheckResult.Failed(
                        "The inventory's access.kubernetes names no existing K8ssandraCluster", List.of(), INTERVAL));
    }

    static CheckResult export(Resource cluster) {
        Resource manifest = ClusterManifestBuilder.toManifest(
                cluster.name(), cluster.namespace(), cluster, cluster.childAt("spec"));
        List<String> secrets = PlainTextSecretFinder.findSuspectPaths(manifest);
        List<String> lines =
                secrets.isEmpty() ? Json.write(YAML, manifest.tree()).lines().toList() : List.of();
        return FieldManagers.of(cluster)
                .findNewOwner()
                .<CheckResult>map(owner -> new CheckResult.Done(cluster.name() + " is applied by " + owner, lines))
                .orElseGet(() -> new CheckResult.Open(
                        secrets.isEmpty()
                                ? "Convoy sees no other tool that applies " + cluster.name()
                                : "Export " + cluster.name() + " with kubectl, because it has secrets in plain text: "
                                        + String.join(", ", secrets),
                        lines,
                        INTERVAL));
    }
}
