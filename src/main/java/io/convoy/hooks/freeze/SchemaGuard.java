package io.convoy.hooks.freeze;

import io.convoy.inventory.model.Cluster;
import java.util.List;

/**
 * Makes a cluster's nodes refuse table drops and truncations. {@link #enforce} and {@link #restore} read before they
 * write, are idempotent, and return the resulting state of every node.
 */
public interface SchemaGuard {

    /** Returns whether this guard can freeze clusters of this kind. */
    boolean guards(Cluster cluster);

    /** Makes every reachable node in every datacenter refuse drops. */
    List<NodeGuard> enforce(Cluster cluster);

    /** Applies the settings in {@code originals} to every reachable node. */
    List<NodeGuard> restore(Cluster cluster, List<NodeGuard.Setting> originals);

    /** Returns the current guardrails of every node, without changing them. */
    List<NodeGuard> look(Cluster cluster);
}
