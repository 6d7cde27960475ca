package io.convoy.api.inventory;

import io.convoy.base.ClusterName;
import io.convoy.base.Refusal;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.inventory.store.StoredCluster;
import jakarta.enterprise.context.ApplicationScoped;

/** Looks up the cluster that a request path names, and rejects the request with 404 if there is none. */
@ApplicationScoped
public class Clusters {

    private final InventoryStore inventory;

    Clusters(InventoryStore inventory) {
        this.inventory = inventory;
    }

    public StoredCluster named(String text) {
        return inventory.get(name(text));
    }

    static ClusterName name(String text) {
        if (!ClusterName.isValid(text)) {
            throw Refusal.notFound("There is no cluster of that name: a cluster's name is a DNS label");
        }
        return new ClusterName(text);
    }
}
