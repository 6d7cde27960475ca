package io.convoy.kubernetes.aftercare;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.kubernetes.client.KubernetesApi;
import io.convoy.kubernetes.client.KubernetesClusters;
import io.convoy.kubernetes.client.PatientLook;
import io.convoy.kubernetes.client.Permission;
import io.convoy.kubernetes.client.Sides;
import io.convoy.kubernetes.model.ResourceKind;
import io.convoy.plan.model.KubernetesStep.Release;
import io.convoy.plan.model.KubernetesStep.ReportReleases;
import jakarta.inject.Singleton;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reports which Helm releases remain in the old Kubernetes cluster. Helm stores its releases in secrets; if Convoy may
 * not list those, as with the roles in {@code k8s/rbac}, it checks Deployments instead.
 */
@Singleton
final class ReportReleasesHandler implements StatelessHandler<ReportReleases> {

    /**
     * The revision statuses that {@code helm uninstall --keep-history} leaves. A failed or pending release still has
     * its resources.
     */
    private static final Set<String> HISTORY = Set.of("superseded", "uninstalled");

    private final KubernetesClusters clusters;

    ReportReleasesHandler(KubernetesClusters clusters) {
        this.clusters = clusters;
    }

    @Override
    public Class<ReportReleases> stepType() {
        return ReportReleases.class;
    }

    @Override
    public Outcome advance(ReportReleases step, StepContext context) {
        return PatientLook.patiently(() -> {
            KubernetesApi old = Sides.of(context.cluster(), clusters).old().api();
            return new Outcome.Done(step.releases().stream()
                    .map(release -> "The Helm release " + release + " " + standing(old, release))
                    .toList());
        });
    }

    private static String standing(KubernetesApi api, Release release) {
        String namespace = release.namespace();
        String words = release.name() + " --namespace " + namespace;
        String left = "is left. When no other cluster needs it: helm uninstall " + words;
        if (api.may(new Permission("list", ResourceKind.SECRET, namespace))) {
            Map<String, String> labels = Map.of("owner", "helm", "name", release.name());
            return api.list(ResourceKind.SECRET, namespace, labels).stream()
                            .allMatch(revision -> revision.label("status")
                                    .filter(HISTORY::contains)
                                    .isPresent())
                    ? "is gone"
                    : left;
        }
        boolean runs = api.may(new Permission("list", ResourceKind.DEPLOYMENT, namespace))
                && api.list(ResourceKind.DEPLOYMENT, namespace).stream()
                        .anyMatch(deployment -> deployment.release().equals(Optional.of(release)));
        return runs ? left : "may be left; Convoy may not read Helm's records. Look with: helm status " + words;
    }
}
