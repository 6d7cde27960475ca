package io.convoy.engine.k8ssandra.planning;

import io.convoy.engine.k8ssandra.client.KubernetesSide;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.SecretMask;
import io.convoy.inventory.model.Cluster;
import java.util.Optional;

/** Reads the secrets that a plan masks from where planning found them: the old resource and the user's template. */
public final class ManifestSecrets {

    private ManifestSecrets() {}

    /** Returns the planned manifest with its secrets. A secret that is no longer in its place stays masked. */
    public static Resource resolve(Resource planned, Cluster cluster, KubernetesSide source) {
        if (SecretMask.listMaskedPaths(planned).isEmpty()) {
            return planned;
        }
        KubernetesMigration migration =
                new KubernetesMigration(cluster, Optional.empty(), K8ssandraPlanner.loadTemplate(cluster));
        return source.findClusterOrPlainDatacenters()
                .flatMap(migration::deriveManifest)
                .map(current -> SecretMask.unmask(planned, current))
                .orElse(planned);
    }
}
