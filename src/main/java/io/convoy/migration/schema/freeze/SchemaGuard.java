package io.convoy.migration.schema.freeze;

import io.convoy.inventory.model.Cluster;
import java.util.List;

/**
 * Makes a cluster's nodes refuse table drops and truncations. {@link #enforce} and {@link #restore} read before they
 * write, are idempotent, and return the resulting state of every node.
 */
public interface SchemaGuard {

    /** Returns whether this guard can freeze clusters of this kind. */
    boolean supportsCluster(Cluster cluster);

    /** Makes every reachable node in every datacenter refuse drops. */
    List<NodeGuardrails> enforce(Cluster cluster);

    /** Applies the settings in {@code originals} to every reachable node. */
    List<NodeGuardrails> restore(Cluster cluster, List<NodeGuardrails.GuardrailSetting> originals);

    /** Returns the current guardrails of every node, without changing them. */
    List<NodeGuardrails> readGuardrails(Cluster cluster);

    /** Asks the nodes whether they stream. A cluster that cannot be read is {@link StreamActivity#UNKNOWN}. */
    default StreamActivity readStreamActivity(Cluster cluster) {
        return StreamActivity.UNKNOWN;
    }

    /** Returns the permissions that a freeze must revoke because the cluster has no guardrails; otherwise none. */
    default List<DropGrant> listDropGrants(Cluster cluster) {
        return List.of();
    }

    /** Revokes exactly these permissions. The nodes may use cached ones until {@link #enforce} is called. */
    default void revoke(Cluster cluster, List<DropGrant> grants) {}

    /**
     * Grants revoked permissions again, and returns those that were not obsolete. It throws unless all of them have been
     * granted.
     */
    default List<DropGrant> grantAgain(Cluster cluster, List<DropGrant> grants) {
        return List.of();
    }
}
