package io.convoy.engine.k8ssandra.planning;

import io.convoy.common.base.Digest;
import io.convoy.engine.k8ssandra.model.ClusterManifestBuilder;
import io.convoy.engine.k8ssandra.model.InstalledOperator;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.KubernetesAccess;
import io.convoy.migration.plan.model.Fact;
import io.convoy.migration.plan.model.Fact.Weight;
import io.convoy.migration.plan.model.KubernetesStep.ApplyCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What a K8ssandra plan records about both Kubernetes clusters. */
final class KubernetesFacts {

    private KubernetesFacts() {}

    /**
     * Returns the observed values (facts) that the plan relies on. A change to a {@code BINDING} fact requires a new
     * plan, whereas a change to an {@code INFORMATIVE} one does not.
     */
    static List<Fact> of(KubernetesMigration migration) {
        List<Fact> facts = new ArrayList<>();
        Optional<KubernetesAccess> source = migration.cluster().access().flatMap(Access::kubernetes);
        facts.add(new Fact(
                "kubernetes.old", source.map(KubernetesAccess::toString).orElse("none"), Weight.BINDING));
        facts.add(new Fact("kubernetes.new", migration.targetAccess().toString(), Weight.BINDING));
        source.ifPresent(access -> addContextsFact("kubernetes.old.contexts", access, facts));
        addContextsFact("kubernetes.new.contexts", migration.targetAccess(), facts);
        migration.snapshot().filter(snapshot -> source.isPresent()).ifPresent(snapshot -> {
            facts.add(new Fact(
                    "kubernetes.operators",
                    String.join(
                            ", ",
                            snapshot.source().allOperators().stream()
                                    .map(operator -> operator.operator().toString())
                                    .toList()),
                    Weight.BINDING));
            facts.add(new Fact("kubernetes.old.software", describeSoftware(snapshot.source()), Weight.INFORMATIVE));
        });
        migration
                .snapshot()
                .ifPresent(snapshot -> facts.add(
                        new Fact("kubernetes.new.software", describeSoftware(snapshot.target()), Weight.INFORMATIVE)));
        migration
                .manifest()
                .ifPresent(manifest -> facts.add(new Fact(
                        "kubernetes.manifest",
                        Digest.of(new ApplyCluster(
                                                ClusterManifestBuilder.toDigestForm(manifest)
                                                        .tree(),
                                                List.of())
                                        .toString())
                                .toString(),
                        Weight.BINDING)));
        return facts;
    }

    private static String describeSoftware(KubernetesSnapshot.SideSnapshot side) {
        return "Kubernetes " + side.version() + ", "
                + String.join(
                        ", ",
                        side.allOperators().stream()
                                .map(InstalledOperator::toString)
                                .distinct()
                                .sorted()
                                .toList());
    }

    private static void addContextsFact(String name, KubernetesAccess access, List<Fact> facts) {
        if (!access.contexts().isEmpty()) {
            facts.add(new Fact(name, access.contexts().toString(), Weight.BINDING));
        }
    }
}
