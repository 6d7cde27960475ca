package io.convoy.inventory.store;

import io.convoy.inventory.model.Cluster;
import java.util.List;

/** Applies one version of the rules to clusters. The rules are in the area {@code program}, because they need its selectors and prices. */
public interface ClusterResolver {

    /**
     * Fills the gaps in a cluster's own entry, or throws a {@code Refusal} if the result is invalid.
     *
     * @param hasMoved whether the cluster has been migrated, so that it must not get new datacenters again
     */
    ResolvedCluster resolve(Cluster own, boolean hasMoved);

    /** Provides the resolver of the stored rules. */
    interface Source {
        ClusterResolver loadResolver();

        /** Returns a token that changes with the rules, and with the approvals that they respect. */
        String readRevision();
    }

    /** Returns the rules that this resolver applies. */
    List<RuleSource> sources();
}
