package io.convoy.api.program;

import io.convoy.api.http.CallerRights;
import io.convoy.base.ClusterName;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.wave.people.Explanation;
import io.convoy.wave.people.ClusterExplainer;
import jakarta.enterprise.context.ApplicationScoped;

/**
 * Explains why a cluster is or is not being migrated, without details that the caller may not see. The API and the
 * console share it.
 */
@ApplicationScoped
public class SeenExplanations {

    private final ClusterExplainer explanations;
    private final InventoryStore inventory;
    private final CallerRights rights;

    SeenExplanations(ClusterExplainer explanations, InventoryStore inventory, CallerRights rights) {
        this.explanations = explanations;
        this.inventory = inventory;
        this.rights = rights;
    }

    public Explanation of(ClusterName name) {
        inventory.get(name);
        Explanation why = explanations.explain(name);
        return rights.seeAll() ? why : Discretion.discreet(why, rights::told);
    }
}
