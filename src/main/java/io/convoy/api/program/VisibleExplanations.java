package io.convoy.api.program;

import io.convoy.api.http.CallerPermissions;
import io.convoy.base.ClusterName;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.wave.service.ClusterExplainer;
import io.convoy.wave.service.Explanation;
import jakarta.enterprise.context.ApplicationScoped;

/**
 * Explains why a cluster is or is not being migrated, without details that the caller may not see. The API and the
 * console share it.
 */
@ApplicationScoped
public class VisibleExplanations {

    private final ClusterExplainer explainer;
    private final InventoryStore inventory;
    private final CallerPermissions permissions;

    VisibleExplanations(ClusterExplainer explainer, InventoryStore inventory, CallerPermissions permissions) {
        this.explainer = explainer;
        this.inventory = inventory;
        this.permissions = permissions;
    }

    /**
     * Explains why the cluster is or is not migrating. The explanation is redacted unless the caller may see the whole
     * fleet. The inventory lookup serves only to reject an unknown cluster.
     */
    public Explanation explainCluster(ClusterName name) {
        inventory.get(name);
        Explanation explanation = explainer.explain(name);
        return permissions.canSeeAllClusters()
                ? explanation
                : TenantRedactor.redactExplanation(explanation, permissions::redactReason);
    }
}
