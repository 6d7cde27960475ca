package io.convoy.kubernetes.model;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The GitOps tool, Argo CD or Flux, that keeps a resource in sync with a repository and reverts other changes.
 *
 * @param application the application or release to which the resource belongs in that tool
 */
public record GitOps(String tool, String application) {

    private static final String ARGO = "Argo CD";
    private static final String FLUX = "Flux";

    /** Detects the tool from the labels and annotations that it puts on its resources; empty if there are none. */
    public static Optional<GitOps> of(Resource resource) {
        return Stream.of(
                        resource.annotation("argocd.argoproj.io/tracking-id")
                                .map(tracking -> new GitOps(ARGO, tracking.replaceFirst(":.*", ""))),
                        resource.label("argocd.argoproj.io/instance").map(name -> new GitOps(ARGO, name)),
                        resource.label("kustomize.toolkit.fluxcd.io/name").map(name -> new GitOps(FLUX, name)),
                        resource.label("helm.toolkit.fluxcd.io/name").map(name -> new GitOps(FLUX, name)))
                .flatMap(Optional::stream)
                .findFirst();
    }

    @Override
    public String toString() {
        return tool + " (" + application + ")";
    }
}
