package io.convoy.engine.k8ssandra.planning;

import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.migration.plan.model.KubernetesStep.CopyResources;
import io.convoy.migration.plan.model.KubernetesStep.CopySecrets;
import io.convoy.migration.plan.model.KubernetesStep.DeleteCopies;
import io.convoy.migration.plan.model.KubernetesStep.DeleteSecrets;
import io.convoy.migration.plan.model.KubernetesStep.Place;
import io.convoy.migration.plan.model.KubernetesStep.ResourceCopy;
import io.convoy.migration.plan.model.StepDraft;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Plans the copies of the resources to which the new K8ssandraCluster refers. */
final class PrerequisiteSteps {

    private static final String ONLY_UNSHARED_COPIES =
            "Only copies that Convoy made, and that no other cluster uses, are deleted.";

    private PrerequisiteSteps() {}

    /**
     * Returns up to two steps that copy what the new cluster needs. The first copies the Secrets of the old
     * K8ssandraCluster's namespace to the new one's, provided that the superuser's is among them. The second copies all
     * remaining resources.
     */
    static List<StepDraft> of(KubernetesMigration migration) {
        List<ResourceCopy> copies = migration
                .snapshot()
                .map(snapshot -> snapshot.prerequisites().copies())
                .orElse(List.of());
        Optional<String> superuser =
                migration.manifest().map(manifest -> new K8ssandraCluster(manifest).superuserSecret());
        List<ResourceCopy> homeSecrets = copies.stream()
                .filter(copy -> copy.kind().equals(ResourceKind.SECRET.kindName())
                        && copy.from()
                                .equals(new Place(
                                        Optional.empty(),
                                        migration.sourceAccess().namespace()))
                        && copy.to()
                                .equals(new Place(
                                        Optional.empty(),
                                        migration.targetAccess().namespace())))
                .toList();
        List<String> otherSecrets = homeSecrets.stream()
                .map(ResourceCopy::name)
                .filter(name -> !superuser.equals(Optional.of(name)))
                .sorted()
                .toList();
        List<ResourceCopy> remaining = new ArrayList<>(copies);
        List<StepDraft> steps = new ArrayList<>();
        if (otherSecrets.size() < homeSecrets.size()) {
            CopySecrets secrets = new CopySecrets(superuser.orElseThrow(), otherSecrets);
            remaining.removeAll(homeSecrets);
            steps.add(StepDraft.of(
                            KubernetesPhases.PROVISION,
                            "copy-secrets",
                            "Copy the secrets that the cluster uses",
                            secrets,
                            KubernetesPhases.SHORT_STEP_DURATION)
                    .withReason(
                            "Both sides share one table of roles. With other secrets the new operator would change the roles of the running cluster.")
                    .undoneBy(new DeleteSecrets(secrets.all()), ONLY_UNSHARED_COPIES));
        }
        if (!remaining.isEmpty()) {
            steps.add(StepDraft.of(
                            KubernetesPhases.PROVISION,
                            "copy-resources",
                            "Copy what the new pods and Medusa need",
                            new CopyResources(remaining),
                            KubernetesPhases.SHORT_STEP_DURATION)
                    .withReason(
                            "The new K8ssandraCluster refers to these resources, and its operator does not bring them along.")
                    .undoneBy(new DeleteCopies(remaining), ONLY_UNSHARED_COPIES));
        }
        return steps;
    }
}
